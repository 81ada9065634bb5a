"""The fake of the mail server, for the in-process system (`quicksand.system`)."""

from quicksand_email.fakes import FakeMailer

__all__ = ["UNKNOWN_RECIPIENT", "FakeMailer"]

UNKNOWN_RECIPIENT = "nobody@shop.example"  # `FakeMailer` rejects this address
