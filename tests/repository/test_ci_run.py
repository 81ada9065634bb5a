"""`.ci/run` in a small repository whose parts only record that they ran."""

import os
import shutil
import signal
import subprocess

import pytest

from outside.privileges import require_root
from quicksand.base.checkout import CHECKOUT
from quicksand.base.waiting import until

MAKEFILE = """
first last:
\t@echo $@ >> ran
middle:
\t@echo $@ >> ran; test ! -e broken
\t@if [ -e hanging ]; then echo hanging >> ran; exec sleep 600; fi
"""
AS_USER = """
first middle:
last:
\t@{ id -un; echo "$$PATH"; locale decimal_point; cat *.txt "$$PIP_CERT"; git status --short; } > "$$TEST_REPORTS/seen"
\t@if [ "$$TEST_HANGS" ]; then echo hanging; exec sleep 600; fi; test ! -e new.txt
"""
PARTS = ("first", "middle", "last")


@pytest.fixture
def repository(tmp_path):
    shutil.copytree(CHECKOUT / ".ci", tmp_path / ".ci")
    (tmp_path / "Makefile").write_text(MAKEFILE)
    (tmp_path / ".gitignore").write_text(".reports\nran\nbroken\nhanging\n")
    (tmp_path / "ran").touch()
    commit(tmp_path)
    return tmp_path


def commit(repository):
    git = ["git", "-c", "user.name=test", "-c", "user.email=test@quicksand.example", "-c", "commit.gpgsign=false"]
    for words in (["init", "--quiet"], ["add", "."], ["commit", "--quiet", "--allow-empty", "--message=parts"]):
        subprocess.run([*git, *words], cwd=repository, check=True)


def start(repository, *options):
    (repository / "ran").write_text("")
    variables = {name: value for name, value in os.environ.items() if not name.startswith("MAKE")}
    command = ["env", "--default-signal", repository / ".ci" / "run", *options, *PARTS]
    return subprocess.Popen(command, env=variables, stdout=subprocess.PIPE, text=True, start_new_session=True)


def outcome(repository, process):
    """The exit status, the parts that ran, and each part's result in the final table."""
    rows = process.communicate()[0].rpartition("result\n")[2].splitlines()[:-1]
    results = [row.split(maxsplit=4)[4].partition(":")[0] for row in rows]
    return process.returncode, (repository / "ran").read_text().split(), results


def run(repository, *options):
    return outcome(repository, start(repository, *options))


def test_a_change_stops_at_the_first_failure(repository):
    (repository / "broken").touch()
    assert run(repository) == (1, ["first", "middle"], ["passed", "failed", "not run"])


def test_all_continues_after_a_failure_and_then_runs_only_what_failed(repository):
    (repository / "broken").touch()
    assert run(repository, "--all") == (1, [*PARTS], ["passed", "failed", "passed"])
    (repository / "broken").unlink()
    assert run(repository, "--all") == (0, ["middle"], ["passed earlier", "passed", "passed earlier"])
    assert run(repository, "--all") == (0, [], ["passed earlier"] * 3)


@pytest.mark.parametrize("file", ["Makefile", "new.py"])
def test_a_result_of_other_files_does_not_count(repository, file):
    (repository / "broken").touch()
    run(repository, "--all")
    with (repository / file).open("a") as changed:
        changed.write("# changed\n")
    assert run(repository, "--all")[1] == [*PARTS]


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM, signal.SIGKILL])
def test_all_resumes_after_an_interruption(repository, number):
    (repository / "hanging").touch()
    process = start(repository, "--all")
    assert until(lambda: "hanging" in (repository / "ran").read_text(), 60)
    os.killpg(process.pid, number)
    status, _, results = outcome(repository, process)
    assert status != 0
    assert number == signal.SIGKILL or results == ["passed", "interrupted", "not run"]

    (repository / "hanging").unlink()
    assert run(repository, "--all") == (0, ["middle", "last"], ["passed earlier", "passed", "passed"])


def test_a_change_always_runs_its_suites_and_a_failure_replaces_a_pass(repository):
    assert run(repository, "--results") == (1, [], ["not run"] * 3)
    run(repository)
    assert run(repository, "--results")[:2] == (0, [])
    (repository / "broken").touch()
    assert run(repository)[:2] == (1, ["first", "middle"])
    assert run(repository, "--results") == (1, [], ["passed earlier", "failed", "passed earlier"])


def test_a_pass_on_an_earlier_commit_counts_only_on_request(repository):
    run(repository)
    commit(repository)
    assert run(repository, "--results", "--since=HEAD") == (1, [], ["passed on other files"] * 3)
    assert run(repository, "--release", "--since=HEAD~1")[:2] == (0, [])
    assert run(repository, "--release")[:2] == (0, [*PARTS])


def test_a_pass_does_not_count_if_the_files_changed_meanwhile(repository):
    (repository / "Makefile").write_text("first middle:\nlast:\n\t@touch new.py\n")
    commit(repository)
    assert run(repository)[0] == 0
    (repository / "new.py").unlink()
    assert run(repository, "--results", "--since=HEAD")[2] == [*["passed earlier"] * 2, "passed on other files"]


def test_a_length_is_passed_to_make_and_has_a_result_of_its_own(repository):
    (repository / "Makefile").write_text("first middle last:\n\t@echo $@$(LENGTH) >> ran\n")
    run(repository)
    assert run(repository, "--all", "first.full")[:2] == (0, ["firstfull"])


def test_a_suite_over_its_budget_passes(repository):
    script = repository / ".ci" / "run"
    script.write_text(script.read_text().replace("budget=(", "budget=([middle]=-1 "))
    assert run(repository) == (0, [*PARTS], ["passed", "passed (over budget)", "passed"])


@pytest.mark.parametrize("word", ["--relase", "--since=nothing", "--since=HEAD", "../tests", ""])
def test_a_wrong_argument_runs_nothing(repository, word):
    assert run(repository, word) == (2, [], [])


@pytest.fixture
def closed(repository, monkeypatch):
    """The part `last` runs as the ordinary user, who can read neither the repository nor root's CA certificate."""
    require_root("creates an account", "true")
    repository.chmod(0o700)
    for name, old, new in (("run", "as_user=(", "as_user=(last "), ("as-user", "$home/quicksand", "$home/small")):
        (script := repository / ".ci" / name).write_text(script.read_text().replace(old, new))
    (repository / "infra" / "native").mkdir(parents=True)
    for name in ("bootstrap", "install-packages"):
        (repository / "infra" / "native" / name).symlink_to("/bin/true")
    for name, text in {"Makefile": AS_USER, "old.txt": "old\n", "ca.pem": "certificate\n"}.items():
        (repository / name).write_text(text)
    monkeypatch.setenv("PIP_CERT", str(repository / "ca.pem"))
    monkeypatch.delenv("TEST_COVERAGE", raising=False)
    commit(repository)
    return repository


@pytest.mark.slow
def test_the_ordinary_user_tests_the_files_as_they_are_now(closed):
    seen = closed / ".reports" / "last" / "seen"
    assert run(closed)[0] == 0
    user, path, decimal_point, *texts = seen.read_text().splitlines()
    assert (user, "sbin" in path, decimal_point, texts) == ("qs-test", False, ",", ["old", "certificate"])

    (closed / "old.txt").unlink()
    (closed / "new.txt").write_text("new\n")
    assert run(closed) == (1, [], ["passed", "passed", "failed"])
    assert seen.read_text().splitlines()[3:] == ["new", "certificate", " D old.txt", "?? new.txt"]


@pytest.mark.slow
@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM])
def test_an_interruption_reaches_the_ordinary_user_and_keeps_the_reports(closed, monkeypatch, number):
    monkeypatch.setenv("TEST_HANGS", "1")
    process = start(closed)
    assert "hanging\n" in process.stdout
    os.killpg(process.pid, number)
    assert outcome(closed, process) == (128 + number, [], ["passed", "passed", "interrupted"])
    assert (closed / ".reports" / "last" / "seen").exists()
