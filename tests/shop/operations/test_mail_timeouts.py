"""Only the simulator gets short timeouts, with which a real mail server would deliver duplicates."""

import pytest

from notification.settings import Settings
from quicksand.base.services import ADDRESSES, SERVICES

REQUIRED = {
    "HTTP_PORT": "1",
    "INTERNAL_PORT": "2",
    "DATABASE_HOSTS": "db:1",
    "BROKER_HOST": "mq",
    "REDIS_HOST": "cache",
}
REQUIRED |= dict.fromkeys(("DATABASE_PASSWORD", "BROKER_PASSWORD", "REDIS_PASSWORD"), "own")


@pytest.mark.parametrize(
    ("given", "seconds"),
    [
        ({}, [10, 10]),
        ({"QS_MAIL_ANSWER_SECONDS": "600"}, [600, 10]),
        ({"QS_SMTP_HOST": "smtp.example.com"}, [600, 1800]),
    ],
)
def test_the_timeouts_follow_the_mail_server(monkeypatch, given, seconds):
    manifest = SERVICES["notification"].variables("kubernetes", **ADDRESSES)
    for name, value in ({f"QS_{name}": value for name, value in REQUIRED.items()} | manifest | given).items():
        monkeypatch.setenv(name, value)
    assert [*map(Settings.load().mail_seconds, ("mail_answer_seconds", "mail_retry_seconds"))] == seconds
