"""What `new-sidecar` takes from an application's URL, and what a sidecar's manifest must have."""

import pytest

from outside.certificates import Authority
from quicksand.base import services
from quicksand.base.errors import DeclarationError, StackError
from quicksand.dev.scaffold.sidecar import server, tls
from quicksand.ops.sidecar_sql import reject_public_password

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


@pytest.mark.parametrize(
    "query", ["sslmode=verify-ca", "ssl=require", "ssl=true", "ssl=1", "requiressl=1", "sslrootcert=system&pool=5"]
)
def test_each_way_to_demand_tls_is_followed(query):
    assert server("site", f"postgres://web@db/app?{query}")["tls"] is True


@pytest.mark.parametrize("query", ["sslmode=disable", "ssl=false", "sslmode=prefer", "application_name=web"])
def test_a_url_may_allow_plain_text(query):
    assert tls(f"postgres://web@db/app?{query}") == (False, "")


def test_the_named_ca_is_taken_without_a_private_key(tmp_path, monkeypatch):
    authority = Authority(tmp_path)
    issued = authority.issue()
    assert tls(f"postgres://web@db/app?sslrootcert={issued.both}") == (True, issued.certificate.read_text())
    with pytest.raises(StackError, match="which has no certificate"):
        tls(f"postgres://web@db/app?sslrootcert={issued.key}")

    monkeypatch.setenv("PGSSLMODE", "require")
    assert tls("postgres://web@db/app") == (True, "")
    monkeypatch.setenv("PGSSLROOTCERT", str(authority.file))
    assert tls("postgres://web@db/app") == (True, authority.file.read_text())
    assert tls("postgres://web@db/app?sslmode=disable") == (False, "")


@pytest.mark.parametrize(
    ("query", "message"),
    [
        ("sslmode=require&channel_binding=require", "the parameter channel_binding"),
        ("host=other", "the parameter host"),
        ("password=secret", "the parameter password, which a sidecar cannot apply: remove it$"),
        ("sslcert=a&sslkey=b", "has sslcert.*QS_DATABASE_CERTIFICATE_FILE"),
        ("sslmode=no-verify", "has no sslmode=no-verify"),
        ("ssl=true&sslmode=disable", "sslmode turns it off"),
        ("sslrootcert=/nowhere.pem", "/nowhere.pem, which cannot be read"),
    ],
)
def test_a_parameter_that_would_be_lost_is_rejected_by_name(query, message):
    with pytest.raises(StackError, match=message):
        server("site", f"postgres://web@db/app?{query}")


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


def test_an_environment_overrides_only_its_own_sidecars_database():
    given = {"SITE_QS_DATABASE_NAME": "staging", "SITE_QS_DATABASE_CA_FILE": "", "QS_DATABASE_USER": "other"}
    overridden = services.Service(name="site", vhost="site", sidecar=True).overridden(given)

    assert overridden == {"QS_DATABASE_NAME": "staging", "QS_DATABASE_CA_FILE": ""}
    assert services.Service(name="site", vhost="site").overridden(given) == {}


def test_only_a_local_server_gets_the_public_passwords():
    reject_public_password("dev-only-postgres-site-app", "host.docker.internal:5432")
    reject_public_password("generated", "db.example:5432")
    with pytest.raises(StackError, match="public passwords"):
        reject_public_password("dev-only-postgres-site-app", "db.example:5432")
