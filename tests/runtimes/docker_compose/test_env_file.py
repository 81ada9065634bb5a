"""Our commands read `.env` and `servers.env` exactly as Compose does."""

import json
from pathlib import Path

import pytest

from quicksand.base import env_file, own_servers
from quicksand.base.errors import StackError
from quicksand.runtimes.docker import containers, preflight

from .conftest import compose_config

SHELL = {"SET": "shell", "EMPTY": ""}
# Each `@` becomes a name of its own, so that one call of Compose reads all of them.
LINES = [
    *("@=plain", "@=", "@= ", " \t@ = a b ", "@: yaml", "export @=1", "export\t@=1", "export@=1", "@-a.b[0]=1", "@=ä€"),
    *("@=a # note", "@=a#b", "@=a\t#b", "@= # b", "@=a=b", "@=a\\nb", "@=a\xa0", "@=1\n@=2", "  # @=1", "@=it's"),
    *('@="a" # note', '@="a # b"', '@=""', '@="a\nb"', '@="a"@_2=1', r'@="a\"b\\c\n\t\$SET\q\0101\x41\a"', '@="\\\\"'),
    *("@='a' # note", "@='$SET ${SET}'", r"@='a\'b\\c\n'", r"@='a\\'", "@='a\nb'", "@='\"'", "@=\"'$SET'\""),
    *("@=$SET/${SET}", "@=pa$$word", "@=pa$word", "@=$ $1 $", "@=a\\$SET", "@=1\n@_2=$@\n@=2", "SET=own\n@=$SET"),
    *("@=${NO:-a${SET}}b", "@=${NO-a}${EMPTY-b}${EMPTY:-c}", "@=${NO+a}${EMPTY+b}${EMPTY:+c}${SET:+d}", "@=${EMPTY?a}"),
    *("@=${NO:-{a}}b}", "@=${NO:-a}b}", "@=${NO:-$$}", "@=${NO:-a-b?c}", "EMPTY", "@"),
]
REJECTED = ['A="open', "A= 'open", "A B=1", "A!=1", "A=${", "A=${1}", "A=${SET:x}", "A=${NO?why}", "A=${EMPTY:?why}"]


def of_compose(directory: Path, *options: str, service: str) -> dict[str, str] | None:
    """The environment of this service; None if Compose rejects a file."""
    (directory / "compose.yml").write_text(f"services:\n  one: {{image: none, {service}}}\n")
    done = compose_config(*options, directory=directory, **SHELL)
    if done.returncode:
        return None
    found = json.loads(done.stdout)["services"]["one"]["environment"]
    return {name: value.replace("$$", "$") for name, value in found.items()}


@pytest.mark.parametrize(("start", "line_end"), [("", "\n"), ("\ufeff", "\r\n")])
def test_servers_env_has_the_values_that_containers_get(tmp_path, start, line_end):
    content = "".join(f"{line}\n".replace("@", f"V{number}") for number, line in enumerate(LINES))
    (tmp_path / "servers.env").write_text(start + content, newline=line_end)
    ours = own_servers.variables(given={"OWN_SERVERS": str(tmp_path), **SHELL})
    assert ours == {"OWN_SERVERS": str(tmp_path)} | of_compose(tmp_path, service="env_file: servers.env")


def test_a_later_file_sees_an_earlier_one(tmp_path):
    files = tmp_path / "first.env", tmp_path / "second.env"
    files[0].write_text("A=1\nB=$A\nC=first")
    files[1].write_text("D=$A\nC=second\nE=$C")
    options = [word for file in files for word in ("--env-file", str(file))]
    theirs = of_compose(tmp_path, *options, service="environment: [A, B, C, D, E]")
    assert env_file.read(*files, shell=SHELL) == theirs


@pytest.mark.parametrize("line", REJECTED)
def test_what_compose_rejects_is_rejected_with_its_line(tmp_path, line):
    (tmp_path / "a.env").write_text(f"# first\nGOOD=1\n{line}\n")
    assert of_compose(tmp_path, service="env_file: a.env") is None
    with pytest.raises(StackError, match=r"a\.env, line 3: "):
        env_file.read(tmp_path / "a.env", shell=SHELL)


def test_utf_16_is_rejected_by_both(tmp_path):
    (tmp_path / "a.env").write_text("A=1\n", encoding="utf-16")
    assert of_compose(tmp_path, service="env_file: a.env") is None
    with pytest.raises(StackError, match=r"a\.env is UTF-16, .*: save it as UTF-8"):
        env_file.read(tmp_path / "a.env")


@pytest.fixture
def dot_env(tmp_path, monkeypatch):
    """The `.env` of a project that is down: no container says that it is in production."""
    monkeypatch.setattr(env_file, "FILE", tmp_path / ".env")
    monkeypatch.setattr(containers, "in_production", lambda _: False)
    for name in ("ENVIRONMENT", "SECRETS"):
        monkeypatch.delenv(name, raising=False)
    return tmp_path / ".env"


@pytest.mark.parametrize("shell", [None, "another-programs"])
@pytest.mark.parametrize(
    "line",
    [
        *('ENVIRONMENT="production"', "ENVIRONMENT=production # note", "export ENVIRONMENT=production"),
        *("ENVIRONMENT = production ", "\ufeffENVIRONMENT=production\r", "ENVIRONMENT=${STAGE:-production}"),
        *("ENVIRONMENT=Production", "ENVIRONMENT=prod", "# ENVIRONMENT=production"),
    ],
)
def test_only_developments_data_is_deleted_without_confirmation(dot_env, monkeypatch, line, shell):
    if shell:
        monkeypatch.setenv("ENVIRONMENT", shell)
    dot_env.write_text('ENVIRONMENT="development" # note\n')
    preflight.confirm_deletion("shop", "")
    dot_env.write_text(f"{line}\n")
    with pytest.raises(StackError, match="--confirm shop"):
        preflight.confirm_deletion("shop", "")
    preflight.confirm_deletion("shop", "shop")


@pytest.mark.parametrize("value", ["~/s", "~other/s", "$HOME/s", '"/a b/s" # note'])
def test_the_secrets_are_where_compose_mounts_them_from(dot_env, value):
    dot_env.write_text(f"SECRETS={value}\n")
    project = "services: {one: {image: none, secrets: [a]}}\nsecrets: {a: {file: '${SECRETS}/a'}}\n"
    dot_env.with_name("compose.yml").write_text(project)
    theirs = json.loads(compose_config(directory=dot_env.parent).stdout)["secrets"]["a"]["file"]
    assert preflight.secrets_directory() / "a" == Path(theirs)
