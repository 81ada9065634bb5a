"""The rental of 1.5.0, with both copies, upgrades and then moves to the engines, while three things are in flight."""

import json
import re
from dataclasses import replace
from uuid import uuid4

import pytest

from templates.conftest import Native, collected, follow, project, release, released_page, section, shell, until

pytestmark = [pytest.mark.long, pytest.mark.timeout(3600)]

HOLDS = "every invariant holds"
CANCEL_AFTER_PAYING = """```diff
--- services/rental/rental/models.py
-            RideCancelled: {"pending": "cancelled", "held": "cancelled"},
+            RideCancelled: {"pending": "cancelled", "held": "cancelled", "paid": "cancelled"},
```
"""
OWN_TABLE = '''```python
# services/billing/billing/notes.py
"""A table of the user's, beside those of the copy."""

from uuid import UUID

from sqlalchemy import ForeignKey
from sqlalchemy.orm import Mapped, mapped_column

from billing.models import Payment
from chassis.data import Base


class Note(Base):
    __tablename__ = "notes"

    payment_id: Mapped[UUID] = mapped_column(ForeignKey(Payment.id), primary_key=True)
```

```sh
quicksand new-migration billing notes
```
'''
WAITING_EMAIL = "kind = 'mail' AND done_at IS NULL"


class Bikes(Native):
    """The stack, with one customer who has saved a card. A payment with it has three failed refunds."""

    def begin(self):
        self._token = self.types("token", "ann").strip()
        self._card = self.post("/rides/cards", {"payment_token": "tok_refund_fails_thrice"})["id"]
        self.awaits("rides", "SELECT count(payment_token) FROM cards", "1")

    def as_ann(self, method, path, body=None):
        headers = {"Authorization": f"Bearer {self._token}", "Idempotency-Key": str(uuid4())}
        return self.request("edge", method, path, body, **headers)

    def post(self, path, body=None):
        return self.as_ann("POST", path, body)

    def awaits(self, database, statement, value):
        until(lambda: self.sql(database, statement), value.__eq__)

    def shows(self, service, ride, status):
        until(lambda: json.dumps(self.as_ann("GET", f"/{service}?ride_id={ride}")), lambda body: f'"{status}"' in body)

    def held(self):
        ride = self.post("/rides", {"card": self._card, "email": "ann@example.com"})["id"]
        self.awaits("rides", f"SELECT status FROM rides WHERE id = '{ride}'", "held")  # noqa: S608  an id
        return ride

    def paid(self, ride, *, email):
        self.post(f"/rides/{ride}/end")
        self.shows("billing", ride, "captured")
        self.shows("mail", ride, email)
        return ride


@pytest.fixture(scope="module")
def founder(user, tmp_path_factory):
    """Types the `quicksand ..` of 1.5.0, in its rental."""
    page = section(released_page("1.5.0", "how-to/templates.md"), "A rental with a deposit")
    released = release("1.5.0", user, tmp_path_factory.mktemp("release"))
    return project(released, "cycles", page + CANCEL_AFTER_PAYING + OWN_TABLE, "--empty")


def commit(reader):
    shell(reader).types("git add --all && git commit --message Change")


def test_a_hold_a_parked_refund_and_a_deferred_email_finish_after_the_move(founder, installed):
    today = replace(installed, directory=founder.directory)
    with Bikes.running(founder) as bikes:
        bikes.begin()
        held, refunded = bikes.held(), bikes.paid(bikes.held(), email="sent")
        bikes.post(f"/rides/{refunded}/cancel")
        bikes.awaits("billing", "SELECT count(*) FROM parked", "1")
        bikes.request("mailsink", "PUT", "/api/v1/chaos", {"Recipient": {"ErrorCode": 451, "Probability": 100}})
        deferred = bikes.paid(bikes.held(), email="waiting")
        bikes.awaits("mail", f"SELECT attempt > 1 FROM effects WHERE {WAITING_EMAIL}", "t")  # noqa: S608  a constant
        # The mail server forgets its fault when it restarts. So the email gets the long backoff of an old one.
        bikes.types("stop", "mail")
        bikes.sql("mail", f"UPDATE effects SET due_at = now() + '1 day' WHERE {WAITING_EMAIL}")  # noqa: S608  likewise

        said = today.types("upgrade")
        commit(today)
        bikes.types("up")
        bikes.paid(bikes.held(), email="sent")

        assert "services/billing is a copy of payment" in said
        assert "corrects faults about money" in said
        contracts = json.loads((today.directory / "docs/contracts.json").read_text())
        mapping = (today.directory / "services/billing/billing/mapping.py").read_text().partition("\nEVENTS")[2]
        steps = re.findall(r"^ {7}(\S.*)", said, re.MULTILINE)
        assert [step.split()[1] for step in steps] == ["diff", "new-service"] * 2
        for step in steps:
            shell(today).types(step)
            if "--replace-copy" in step:
                commit(today)
        bikes.types("up")

        assert "is a copy" not in today.types("upgrade")
        assert (today.directory / "services/billing/billing/mapping.py").read_text().endswith(mapping)
        assert json.loads((today.directory / "docs/contracts.json").read_text())["accepted"] == contracts["accepted"]
        bikes.paid(held, email="sent")
        bikes.types("resolve-refund", refunded, "1600", "retry")
        bikes.shows("billing", refunded, "refunded")
        bikes.shows("mail", deferred, "waiting")
        bikes.sql("mail", f"UPDATE effects SET due_at = now() WHERE {WAITING_EMAIL}")  # noqa: S608  a constant
        bikes.shows("mail", deferred, "sent")
        assert HOLDS in bikes.types("verify", "--wait", "120")

    follow(today, "```sh\nquicksand generate --check\nquicksand test\n.venv/bin/python -m ruff check\n```")
    for service in ("billing", "mail"):
        assert f"services/{service}/tests/test_{service}_mapping.py" in collected(today)
        assert today.types("new-migration", service, "again") == "no migration is needed\n"
