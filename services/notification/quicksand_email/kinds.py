"""A service's kinds of email, and what follows from them: their templates, and the form in which an email is stored."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import KW_ONLY, dataclass
from pathlib import Path
from typing import Any, Literal
from uuid import UUID

from pydantic import create_model

from chassis.effects import Effect
from chassis.messaging import Event
from quicksand_email.inputs import MailRequested
from quicksand_email.message import Attach

BUILT_IN_VARIABLES = frozenset({"email", "money", "subject", "self"})  # the engine or Jinja sets them


@dataclass
class Kind[EventT: Event]:
    """A kind of email. Its text is `mails/NAME.txt`, and each `event` requests it through `to_request`.

    `to_request` returns `None` if that event needs no email. Several kinds may have the same event. A kind without an
    event is only a further text, for the `template` of a request. Raises `ValueError` if only one of the two is given.

    The service renders the text with each of `samples` before it starts, and so finds a broken template. `attachments`
    gets the variables at each attempt to send, and returns a list of `Attachment`s. `resend` skips this kind if its
    subject has an email of the kind `superseded_by`.

    ```python
    def receipt(event: RidePaid) -> MailRequested:
        return MailRequested(customer=event.customer, email=event.email, variables={"cents": event.amount_cents})

    KINDS = (Kind("ride_paid", RidePaid, receipt, samples=[{"cents": 1600}]),)
    ```
    """

    name: str
    event: type[EventT] | None = None
    to_request: Callable[[EventT], MailRequested | None] | None = None
    _: KW_ONLY
    samples: Sequence[Mapping[str, Any]] = ()
    attachments: Attach | None = None
    superseded_by: str | None = None

    def __post_init__(self) -> None:
        if (self.event is None) != (self.to_request is None):
            raise ValueError(f"the email {self.name} needs both an event and a function that turns it into a request")


class SendMail(Effect, kind="mail"):
    """The stored request to send one email. An empty `mail_from` or `reply_to` stands for the service's setting.

    A service's subclass, `Emails.effect`, also has the subject's id, and the variables of its requests.
    """

    template: str
    email: str
    mail_from: str = ""
    reply_to: str = ""
    ordering_key: str = ""  # the recipient, so that one full mailbox holds up no other


class Catalog:
    """The kinds of one service, with their texts in `directory`. Raises `ValueError` for an unknown `superseded_by`."""

    def __init__(
        self, kinds: Sequence[Kind[Any]], directory: Path, noun: str, request: type[MailRequested] = MailRequested
    ) -> None:
        self.directory = directory
        self.request = request
        self.subject_field = f"{noun}_id"
        self.built_in_variables = BUILT_IN_VARIABLES | {self.subject_field}
        self.reserved = self.built_in_variables | request.content_fields().keys() - {"variables"}
        self.by_event: dict[str, list[Kind[Any]]] = {}
        self.samples: dict[str, list[Mapping[str, Any]]] = {}
        for kind in kinds:
            self.samples.setdefault(kind.name, []).extend(kind.samples)
            if kind.event:
                self.by_event.setdefault(kind.event.type, []).append(kind)
        self.names = tuple(self.samples)
        self.attachments = {kind.name: kind.attachments for kind in kinds if kind.attachments}
        self.superseded_by = {kind.name: kind.superseded_by for kind in kinds if kind.superseded_by}
        if unknown := sorted({*self.superseded_by.values()} - {*self.names}):
            raise ValueError(f"`superseded_by` names the email {unknown[0]}: choose from {', '.join(self.names)}")

        self.name_type: Any = Literal[self.names]
        fields: dict[str, Any] = {name: (field.annotation, field) for name, field in request.content_fields().items()}
        fields |= {"template": self.name_type, self.subject_field: UUID}
        self.effect = create_model("SendMail", __base__=SendMail, __cls_kwargs__={"kind": SendMail.kind}, **fields)

    def effect_of(self, wanted: MailRequested, kind: str, subject: UUID) -> SendMail:
        fields = wanted.model_dump(exclude={"customer", "key", "sender", "template"})
        fields[self.subject_field] = subject
        return self.effect(
            template=wanted.template or kind, mail_from=wanted.sender, ordering_key=wanted.email.lower(), **fields
        )
