"""What `new-sidecar` takes from an application's URL, and what a sidecar's manifest must have."""

import pytest

from quicksand.base import services
from quicksand.base.errors import DeclarationError, StackError
from quicksand.dev.scaffold.sidecar import server
from quicksand.ops.sidecar_sql import refuse_public_password

MANIFEST = """
vhost = "site"
database = "postgres"
sidecar = true
paths = []
port_offset = 60
depends_on = []
replicas = 1
memory = "256m"
cpus = 1
[environment]
"""


@pytest.mark.parametrize(
    ("url", "hosts", "tls"),
    [
        ("postgres://web:secret@localhost/app", "{host}:5432", False),
        ("postgresql+psycopg://web@db.example:6432/app?sslmode=require", "db.example:6432", True),
    ],
)
def test_the_url_gives_everything_but_the_password(url, hosts, tls):
    assert server("site", url) == {"hosts": hosts, "database": "app", "role": "web", "tls": tls}


@pytest.mark.parametrize(
    "url", ["", "mysql://web:secret@db/app", "postgres://db/app", "postgres://web@db", "postgres://web:secret@db:x/app"]
)
def test_an_incomplete_url_is_rejected_without_being_printed(url):
    with pytest.raises(StackError, match=r"^--database must be the application's URL, as in \S+$"):
        server("site", url)


def test_the_applications_role_is_none_of_the_sidecars():
    with pytest.raises(StackError, match="needs the name site_app for itself"):
        server("site", "postgres://site_app@db/app")


def test_the_manifest_names_the_server(tmp_path):
    file = tmp_path / "site" / "service.toml"
    file.parent.mkdir()
    file.write_text(MANIFEST)
    with pytest.raises(DeclarationError, match="a sidecar needs its server"):
        services.read(tmp_path)

    file.write_text(MANIFEST + 'QS_DATABASE_HOSTS = "{host}:5432"\nQS_LOG_LEVEL = "info"')
    assert services.read(tmp_path)["site"].database_variables("native") == {"QS_DATABASE_HOSTS": "127.0.0.1:5432"}


def test_only_a_local_server_gets_the_public_passwords():
    refuse_public_password("dev-only-postgres-site-app", "host.docker.internal:5432")
    refuse_public_password("generated", "db.example:5432")
    with pytest.raises(StackError, match="public passwords"):
        refuse_public_password("dev-only-postgres-site-app", "db.example:5432")
