"""QS_PROVIDER chooses the gateway, and wrong settings for Stripe stop the start."""

import os
import subprocess
import sys

import pytest

from chassis.runtime import SettingsError
from payment.handlers import payments
from payment.settings import Settings
from simulator.testing import environment

KEY = "sk_live_0123456789"
COMMON = {
    "QS_HTTP_PORT": "1",
    "QS_INTERNAL_PORT": "2",
    "QS_DATABASE_HOSTS": "127.0.0.1:1",
    "QS_DATABASE_PASSWORD": "x",
    "QS_BROKER_HOST": "127.0.0.1",
    "QS_BROKER_PASSWORD": "x",
    "QS_REDIS_HOST": "127.0.0.1",
    "QS_REDIS_PASSWORD": "x",
    "QS_TOKEN_ISSUER": "https://127.0.0.1:1",  # instead of a key file
    "QS_TOKEN_AUDIENCE": "app",
}
STRIPE = {"QS_PROVIDER": "stripe", "QS_STRIPE_API_KEY": KEY, "QS_EFFECT_TIMEOUT_SECONDS": "8"}


@pytest.mark.parametrize(
    ("variables", "printed"),
    [({"QS_PROVIDER_URL": "http://127.0.0.1:1"}, "Provider False"), (STRIPE, "StripeGateway True")],
)
@pytest.mark.slow
def test_stripes_library_is_imported_only_if_it_is_chosen(variables, printed):
    code = "import sys; from payment.app import payments, settings; gateway = payments.gateway(settings);"
    code += "print(type(gateway).__name__, 'stripe' in sys.modules)"
    done = subprocess.run(
        [sys.executable, "-c", code], env=environment(COMMON | variables), capture_output=True, text=True, check=False
    )

    assert done.stdout.strip() == printed, done.stderr


@pytest.mark.parametrize(
    ("variables", "message"),
    [
        ({"QS_PROVIDER": "strip"}, "QS_PROVIDER is 'strip': choose from simulator, stripe"),
        ({"QS_PROVIDER": "simulator"}, "QS_PROVIDER_URL is not set"),
        ({"QS_STRIPE_API_KEY": ""}, "set the secret 'stripe_api_key'"),
        ({"QS_STRIPE_API_KEY": f"p{KEY[1:]}"}, "begins with sk_ or rk_"),
        ({"QS_STRIPE_API_BASE": "http://127.0.0.1:1"}, "live key, which HTTP would expose"),
        ({"QS_STRIPE_RETURN_URL": "example.com"}, "QS_STRIPE_RETURN_URL"),
        ({"QS_EFFECT_TIMEOUT_SECONDS": "2"}, "set QS_EFFECT_TIMEOUT_SECONDS=10"),
    ],
)
def test_a_wrong_setting_is_named_without_the_key(monkeypatch, variables, message):
    monkeypatch.setattr(os, "environ", environment(COMMON | STRIPE | variables))

    with pytest.raises(SettingsError, match=message) as raised:
        payments.parts(Settings.load())
    assert KEY[-6:] not in str(raised.value)
