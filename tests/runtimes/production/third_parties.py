"""Containers in the stack's networks that stand in for the checklist's real systems. None publishes a port."""

import json
import os
import time
from importlib.util import find_spec
from pathlib import Path

import jwt

from outside import conda
from production.host import NAME
from quicksand.base import certificates, keys
from quicksand.base.checkout import CHECKOUT
from quicksand.base.tokens import ALGORITHM
from restore.bucket import VERSION

ISSUER, AUDIENCE = "https://outside/realms/main", "https://api.example"
CA = "/stand-ins/ca.pem"
STRIPE, STRIPE_KEY = "http://stripe:8080", "sk_test_checklist"
S3_SECRET = "secret-of-the-bucket"
PACKAGES = ("aiosmtpd", "public", "localstripe", "dateutil")
POST = """import sys, urllib.request as http
url, body, key = sys.argv[1:]
request = http.Request(url, body.encode() or None, {"Authorization": "Bearer " + key}, method="POST")
print(http.urlopen(request).read().decode())
"""


class ThirdParties:
    def __init__(self, host):
        self._host, self._key = host, keys.new_key()
        place = host.home / "stand-ins"
        key, certificate = certificates.new_pair("outside", ["outside", "bucket"])
        credentials = [{"accessKey": S3_SECRET, "secretKey": S3_SECRET}]
        discovery = {"issuer": ISSUER, "jwks_uri": f"{ISSUER}/keys.json"}
        for name, text in {
            "key.pem": key,
            "ca.pem": certificate,
            "issuer/realms/main/.well-known/openid-configuration": json.dumps(discovery),
            "issuer/realms/main/keys.json": json.dumps(keys.jwks(self._key)),
            "s3.json": json.dumps({"identities": [{"name": "shop", "credentials": credentials, "actions": ["Admin"]}]}),
            "outside.py": Path(__file__).with_name("stand_ins.py").read_text(),
            "pay.py": (CHECKOUT / "tests/shop/gateways/serve_localstripe.py")
            .read_text()
            .replace('"127.0.0.1"', "None"),
            "post.py": POST,
        }.items():
            host.save(place / name, text)
        (objects := host.home / "bucket").mkdir()
        mount = f"{place}:/stand-ins:ro"
        trusting = ("order", "payment", "notification", "postgres-1", "postgres-2")
        host.override({"services": {name: {"volumes": [mount]} for name in trusting} | _containers(mount, objects)})

    def start(self, name):
        self._host.shell(f"docker compose up --detach {name}")

    def received(self):
        return self._host.shell("docker compose logs outside")

    def token(self, subject, scope=""):
        now = int(time.time())
        claims = {"iss": ISSUER, "aud": AUDIENCE, "sub": subject, "scope": scope, "iat": now, "exp": now + 600}
        return jwt.encode(claims, jwt.PyJWK(self._key), ALGORITHM, {"kid": self._key["kid"]})

    def card(self):
        form = "type=card&card[number]=4242424242424242&card[exp_month]=12&card[exp_year]=2090&card[cvc]=123"
        return json.loads(self._post("stripe", f"{STRIPE}/v1/payment_methods", form))["id"]

    def create_bucket(self, name):
        """Whether it exists now. A bucket is a directory of SeaweedFS' filer."""
        said = self._post("bucket", f"http://bucket:8888/buckets/{name}/", "")
        return "Traceback" not in said or "HTTP Error 409" in said

    def _post(self, container, url, body):
        command = f"docker compose exec -T {container} python /stand-ins/post.py {url} '{body}' {STRIPE_KEY}"
        return self._host.shell(command, status=None)


def _containers(mount, objects):
    """They run in payment's image, with the pure Python packages that it lacks mounted. The bucket outlives a stack."""
    packages = [f"{Path(find_spec(name).origin).parent}:/more/{name}:ro" for name in PACKAGES]
    weed = conda.program("seaweedfs", VERSION).with_name("weed")
    options = "-dir=/objects -ip=bucket -master.telemetry=false -master.volumeSizeLimitMB=256 -volume.max=20 -s3"
    options += f" -s3.port=443 -s3.config=/stand-ins/s3.json -s3.key.file=/stand-ins/key.pem -s3.cert.file={CA}"
    common = {
        "image": f"{NAME}-payment",
        "pull_policy": "never",
        "profiles": ["stand-ins"],
        "user": "0",
        "env_file": "infra/compose/no-proxy.env",
        "environment": {"PYTHONPATH": "/more", "PYTHONUNBUFFERED": "1", "PYTHONWARNINGS": "ignore"},
        "healthcheck": {"disable": True},
        "stop_signal": "SIGKILL",
        "volumes": [mount, *packages],
    }
    bucket = {"user": str(os.getuid()), "volumes": [mount, f"{weed}:/weed:ro", f"{objects}:/objects"]}
    return {
        "outside": common | {"entrypoint": "python /stand-ins/outside.py", "networks": ["data", "monitoring"]},
        "stripe": common | {"entrypoint": "python /stand-ins/pay.py 8080", "networks": ["data"]},
        "bucket": common | bucket | {"entrypoint": f"/weed server {options}", "networks": ["data"]},
    }
