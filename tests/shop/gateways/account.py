"""A model of a Stripe account, which stands in for the library's client. It shares no code with the gateway.

It assumes what Stripe documents:

- A charge is refunded in any number of parts, and never beyond its amount: https://docs.stripe.com/api/refunds/create
- A refund may be pending, and may fail after it has succeeded: https://docs.stripe.com/refunds#failed-refunds
- A dispute has its own amount, and says whether refunds remain possible: https://docs.stripe.com/api/disputes/object
- A charge in EUR is at least 0.50: https://docs.stripe.com/currencies#minimum-and-maximum-charge-amounts
- An idempotency key replays its first response: https://docs.stripe.com/api/idempotent_requests
- A hold is captured once, up to its amount, and is cancelled at `capture_before`:
  https://docs.stripe.com/payments/place-a-hold-on-a-payment-method
- An update adds to an intent's metadata, of at most 50 short keys: https://docs.stripe.com/metadata
- A method that is no card, here `pm_link`, is saved only with a mandate. The error's words are our assumption.
- A SetupIntent saves a card for its Customer: https://docs.stripe.com/api/setup_intents
"""

import time
from collections import Counter
from copy import deepcopy
from types import SimpleNamespace

import stripe

PART = "quicksand_refund_id"
MINIMUM = 50
HOLD_SECONDS = 120
OPEN = ("requires_confirmation", "requires_action", "requires_capture")


class Page:
    def __init__(self, data):
        self.data = data

    async def auto_paging_iter(self):
        for each in self.data:
            yield each


class Account:
    """The account of one subject. `statuses` has the first statuses of the coming refunds; by default they succeed."""

    def __init__(self):
        self.intents, self.refunds, self.statuses = {}, [], []
        self.setups, self.wants_confirmation = {}, False
        self.is_readable, self.responses_to_lose = True, 0
        self.disputes, self.may_read_disputes = [], True
        self.repaid = 0  # what an operator has paid by bank transfer, and has reported
        self.excesses = []  # the refunds through the API that have exceeded what the customer lacked
        self.requests = Counter()
        self.held_until, self.expiry_reason = None, "expired"
        self._responses = {}
        intents = {"create": self._create, "retrieve": self._retrieve, "confirm": self._confirm}
        intents |= {"capture": self._capture, "update": self._update_intent}
        setups = {"create": self._create_setup, "retrieve": self._retrieve_setup, "confirm": self._confirm_setup}
        self.v1 = SimpleNamespace(
            payment_intents=self._service(
                "payment_intents", **intents, search=self._search, cancel=self._cancel, list=lambda _: Page([])
            ),
            refunds=self._service("refunds", create=self._refund, list=self._list, update=self._update),
            setup_intents=self._service("setup_intents", **setups),
            customers=self._service("customers", create=self._create_customer),
            disputes=self._service("disputes", list=self._list_disputes),
        )

    @property
    def intent(self):
        [intent] = self.intents.values()
        if intent["status"] == "requires_capture" and time.time() >= self.held_until:
            intent |= {"status": "canceled", "cancellation_reason": self.expiry_reason}
        return intent

    @property
    def left(self):
        return self.intent["amount_received"] - self.total("pending", "succeeded")

    @property
    def charged_back(self):
        return sum(each["amount"] for each in self.disputes if each["status"] == "lost")

    @property
    def is_refundable(self):
        return all(each["is_charge_refundable"] for each in self.disputes)

    def dispute(self, status, amount=None):
        """What the customer's bank does: it opens the charge's one dispute, or advances it."""
        amount = self.disputes[0]["amount"] if self.disputes else amount or self.intent["amount_received"]
        dispute = {"id": "dp_0", "amount": amount, "currency": "eur", "status": status, "balance_transactions": []}
        dispute["created"] = 0
        self.disputes = [dispute | {"is_charge_refundable": status not in ("needs_response", "lost")}]

    def approve(self):
        """What the bank does, at once or after the customer's confirmation."""
        if self.intent.get("capture_method") == "manual":
            self.intent["status"], self.held_until = "requires_capture", int(time.time()) + HOLD_SECONDS
        else:
            self.intent.update(status="succeeded", amount_received=self.intent["amount"])

    def capture(self, amount):
        """What a person does in the Dashboard, and the API does. So is `cancel`."""
        self._require("requires_capture")
        if not MINIMUM <= amount <= self.intent["amount"]:
            raise stripe.InvalidRequestError("the amount cannot be captured", "amount_to_capture", http_status=400)
        self.intent.update(status="succeeded", amount_received=amount)
        return self.intent

    def cancel(self):
        self._require(*OPEN)
        self.intent["status"] = "canceled"
        return self.intent

    def total(self, *statuses):
        return sum(each["amount"] for each in self.refunds if each["status"] in statuses)

    def attempts(self, part):
        return [each for each in self.refunds if each["metadata"].get(PART) == str(part)]

    def refund(self, amount=None, metadata=None):
        """What a person does in the Dashboard, and the API does."""
        if not self.is_refundable:
            raise stripe.InvalidRequestError("the charge has been charged back", None, http_status=400)
        if not 0 < (amount := amount or self.left) <= self.left:
            raise stripe.InvalidRequestError("greater than the unrefunded amount", "amount", http_status=400)
        status = self.statuses.pop(0) if self.statuses else "succeeded"
        refund = {"id": f"re_{len(self.refunds)}", "amount": amount, "currency": "eur", "status": status}
        self.refunds.append(refund | {"metadata": metadata or {}, "created": int(time.time())})
        return self.refunds[-1]

    def expanded(self):
        """The intent with its refunds, as `verify` requests it."""
        return self.intent | {"latest_charge": {"refunds": {"data": self.refunds}}, "disputes": self.disputes}

    def _service(self, resource, **methods):
        def endpoint(name, method):
            async def call(*arguments):
                self.requests[f"{resource}.{name}"] += 1
                return method(*arguments)

            return call

        return SimpleNamespace(**{f"{name}_async": endpoint(name, method) for name, method in methods.items()})

    def _once(self, options, kind, act):
        key = options.get("idempotency_key") or object()
        if key not in self._responses:
            self._responses[key] = deepcopy(act())
        if self.responses_to_lose:
            self.responses_to_lose -= 1
            raise stripe.APIConnectionError("the response is lost")
        return kind.construct_from(self._responses[key], "key")

    def _create(self, params, options):
        def create():
            if params["amount"] < MINIMUM:
                raise stripe.InvalidRequestError("the amount is too small", "amount", http_status=400)
            id_ = f"pi_{len(self.intents)}"
            self.intents[id_] = dict(params, id=id_, status="requires_confirmation", last_payment_error=None)
            self.intents[id_] |= {"created": int(time.time()), "amount_received": 0}
            self.intents[id_] |= {"next_action": None, "client_secret": "secret"}
            return self.intents[id_]

        return self._once(options, stripe.PaymentIntent, create)

    def _retrieve(self, id_, params=None):
        if not self.is_readable:
            raise stripe.InvalidRequestError("No such payment_intent", "id", http_status=404)
        assert id_ == self.intent["id"]
        expanded = params and {
            "latest_charge": {"payment_method_details": {"card": {"capture_before": self.held_until}}}
        }
        return stripe.PaymentIntent.construct_from(self.intent | (expanded or {}), "key")

    def _update_intent(self, id_, params):
        def update():
            metadata = self.intent["metadata"] | params["metadata"]
            if len(metadata) > 50 or any(len(key) > 40 or len(value) > 500 for key, value in metadata.items()):
                raise stripe.InvalidRequestError("too much metadata", "metadata", http_status=400)
            self.intent["metadata"] = metadata
            return self.intent

        return self._once({}, stripe.PaymentIntent, update)

    def _search(self, params):
        return Page([stripe.PaymentIntent.construct_from(each, "key") for each in self.intents.values()])

    def _confirm(self, id_, params, options):
        def confirm():
            self._require("requires_confirmation")
            usage = params.get("setup_future_usage", self.intent.get("setup_future_usage")) or None
            if usage and self.intent["payment_method"] == "pm_link":
                raise stripe.InvalidRequestError("`mandate_data` is required", "mandate_data", http_status=400)
            self.intent["setup_future_usage"] = usage
            if self.wants_confirmation:
                self.intent["status"] = "requires_action"
            else:
                self.approve()
            return self.intent

        return self._once(options, stripe.PaymentIntent, confirm)

    def _capture(self, id_, params, options):
        return self._once(options, stripe.PaymentIntent, lambda: self.capture(params["amount_to_capture"]))

    def _cancel(self, id_):
        return self._once({}, stripe.PaymentIntent, self.cancel)

    def _require(self, *statuses):
        if self.intent["status"] not in statuses:
            raise stripe.InvalidRequestError("unexpected state", None, http_status=400)

    def _create_customer(self, params, options):
        return self._once(options, stripe.Customer, lambda: {"id": f"cus_{len(self._responses)}"})

    def _create_setup(self, params, options):
        def create():
            id_ = f"seti_{len(self.setups)}"
            return self.setups.setdefault(id_, dict(params, id=id_, status="requires_payment_method"))

        return self._once(options, stripe.SetupIntent, create)

    def _retrieve_setup(self, id_):
        return stripe.SetupIntent.construct_from(self.setups[id_], "key")

    def _confirm_setup(self, id_, params, options):
        def confirm():
            self.setups[id_].update(params, status="succeeded")
            return self.setups[id_]

        return self._once(options, stripe.SetupIntent, confirm)

    def _refund(self, params, options):
        def refund():
            lacking = self.left - self.repaid - self.charged_back
            made = self.refund(params.get("amount"), params["metadata"])
            if made["amount"] > lacking:
                self.excesses.append(made)
            return made

        return self._once(options, stripe.Refund, refund)

    def _list(self, params):
        created = params.get("created", {"gte": 0, "lt": time.time() + 1})
        intent = {"payment_intent": self.intent | {"object": "payment_intent"}} if "expand" in params else {}
        found = [each | intent for each in self.refunds if created["gte"] <= each.get("created", 0) < created["lt"]]
        return Page([stripe.Refund.construct_from(each, "key") for each in reversed(found)])

    def _list_disputes(self, params):
        if not self.may_read_disputes:
            raise stripe.PermissionError("the key lacks the permission", http_status=403)
        return Page([stripe.Dispute.construct_from(each, "key") for each in self.disputes])

    def _update(self, id_, params):
        [found] = [each for each in self.refunds if each["id"] == id_]
        found["metadata"] = found["metadata"] | params["metadata"]
        return stripe.Refund.construct_from(found, "key")
