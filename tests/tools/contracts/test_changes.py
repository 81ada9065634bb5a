"""`generate` and `up` stop a change that breaks the contracts, and let its safe steps pass."""

import os
import re
import subprocess
from contextlib import suppress
from dataclasses import replace
from decimal import Decimal
from typing import Annotated, Literal

import pytest
from pydantic import AliasChoices, Field, PlainSerializer, create_model

from chassis import describing
from chassis.contracts.snapshot import ACCEPT, FILE, Snapshot
from chassis.effects import Effect
from chassis.messaging import Contract, Event
from chassis.timers import Timer
from quicksand.base.errors import StackError
from quicksand.base.services import SERVICES
from quicksand.contracts import committed, deployed, examples
from quicksand.contracts.describing import describe
from quicksand.dev.scaffold import trial
from quicksand.stack import Component, Stack
from quicksand.stack.rollout import Rollout

TYPE = "ride.ended.v1"
OPTIONAL = (int, 0)
STRICT = {"__config__": {"extra": "forbid"}}
EITHER = (int, Field(0, validation_alias=AliasChoices("bonus", "tip")))


def events(writes, reads):
    """`ride` publishes these fields, and `wallet` reads those. `None`: it does not have the event."""
    published, consumed = (
        () if fields is None else (create_model("Ended", __base__=Event, __cls_kwargs__={"type": TYPE}, **fields),)
        for fields in (writes, reads)
    )
    wallet = Contract("wallet", "wallets", (), {"rides": consumed})
    return describe([Contract("ride", "rides", published, {}), wallet], {})


def both(**fields):
    return events(fields, fields)


def stored(base, kind="pay", **fields):
    model = create_model("Pay", __base__=base, __cls_kwargs__={"kind": kind}, **fields)
    return describe([Contract("ride", "rides", (), {})], {"ride": [model]})


def sidecar(**fields):
    """`ride` is a sidecar, and its application emits these fields."""
    event = create_model("Ended", __base__=Event, __cls_kwargs__={"type": TYPE}, **fields)
    return describe([Contract("ride", "rides", (event,), {})], {}, sidecars={"ride"})


def legs(**fields):
    return {"legs": list[create_model("Leg", **fields)]}


def external(**writes):
    snapshot = events(writes, {})
    return replace(snapshot, payloads={TYPE: replace(snapshot.payloads[TYPE], readers={"wallet": None})})


def from_external(**reads):
    snapshot = events({}, reads)
    return replace(snapshot, payloads={TYPE: replace(snapshot.payloads[TYPE], writes=None)})


def with_v2(reads):
    return replace(both(), payloads={**both().payloads, "ride.ended.v2": events({}, reads).payloads[TYPE]})


class Repository:
    def __init__(self, root):
        self.root, self.file = root, root / FILE
        self.git("init", "--initial-branch=main")
        self.git("commit", "--allow-empty", "--message", "first")

    def git(self, *words, status=0):
        command = ["git", "-c", "user.name=test", "-c", "user.email=test@quicksand.example", *words]
        assert subprocess.run(command, cwd=self.root, capture_output=True, check=False).returncode == status

    def generate(self, code, *accept):
        snapshot, warnings = committed.check(code, accept, self.root)
        self.file.parent.mkdir(exist_ok=True)
        self.file.write_text(snapshot.dump())
        return warnings

    def commit(self, code, *accept):
        """Also asserts that `generate --check` passes before the commit, and after it."""
        warnings = self.generate(code, *accept)
        for command in (["add", "--all"], ["commit", "--allow-empty", "--message", "next"]):
            self.git(*command)
            assert committed.check(code, (), self.root)[0].dump() == self.file.read_text()
        return warnings

    def rejects(self, code, message):
        with pytest.raises(StackError, match=message) as caught:
            self.generate(code)
        return str(caught.value)


@pytest.fixture
def repository(tmp_path):
    return Repository(tmp_path)


TIP = events({"tip": int}, {"tip": OPTIONAL})
BONUS = events({"bonus": int}, {"tip": OPTIONAL})
RENAME = [TIP, events({"tip": int}, {"bonus": EITHER}), events({"bonus": int}, {"bonus": EITHER})]
# Versions, of which the last one is rejected with this message.
BREAKING = {
    "left on v1": (both(), with_v2(None), "it does not consume ride.ended.v2"),
    "renamed by the publisher": (TIP, BONUS, "wallet would silently use a default: tip is no longer written"),
    "renamed by the consumer": (TIP, events({"tip": int}, {"bonus": OPTIONAL}), "bonus is not read from tip"),
    "renamed by both": (TIP, both(bonus=OPTIONAL), "bonus is not read from tip"),
    "renamed in one step": (TIP, RENAME[-1], "previous version of wallet .*: tip is not written"),
    "added under two names": (both(), events({"tip": int}, {"tips": OPTIONAL}), "tips is not read from tip"),
    "replaced in one step": (TIP, events({"tip": int, "km": int}, {"km": OPTIONAL}), "unrelated, .* one by one"),
    "alias dropped": (*RENAME, both(bonus=OPTIONAL), "bonus is not read from tip"),
    "nested rename": (both(**legs(tip=OPTIONAL)), events(legs(bonus=int), legs(tip=OPTIONAL)), r"legs\[\].tip is no"),
    "retyped": (TIP, events({"tip": str}, {"tip": int}), "ride writes: tip can be string, but is read as integer"),
    "retyped by both": (TIP, both(tip=str), "wrote before: tip can be integer"),
    "nullable": (TIP, both(tip=int | None), "during the rollout: tip can be null"),
    "enum member": (both(by=Literal["a"]), both(by=Literal["a", "b"]), 'during the rollout: by can be "b"'),
    "required by both": (both(), both(tip=int), "wrote before: tip is required"),
    "required later": (both(), TIP, both(tip=int), "wrote before: tip is required"),
    "required by a new subscriber": (events({}, None), both(tip=int), "wrote before: tip is required"),
    "removed by both": (both(tip=int), both(), "during the rollout: tip is required"),
    "unsubscribed": (both(), events({}, None), "wallet no longer has it"),
    "unpublished": (events({}, None), events(None, None), "ride no longer has it"),
    "external consumer": (external(tip=int), external(), "wallet cannot read .*: tip is required"),
    "sidecar's new field": (sidecar(), sidecar(tip=int), "ride would block .*: tip is required"),
    "sidecar's field required later": (sidecar(tip=OPTIONAL), sidecar(tip=int), "would block .*: tip is required"),
    "sidecar's field narrowed": (sidecar(tip=int | None), sidecar(tip=int), "would block .*: tip can be null"),
    "sidecar of 1.3": (replace(sidecar(), intake={}), sidecar(tip=int), "would block .*: tip is required"),
    "effect's new field": (
        stored(Effect),
        stored(Effect, tip=int),
        "ride.effect.pay: .* wrote before: tip is required",
    ),
    "effect's rename": (stored(Effect, tip=OPTIONAL), stored(Effect, bonus=EITHER), "rollout: tip is not written"),
    "timer's rename": (stored(Timer, tip=OPTIONAL), stored(Timer, bonus=OPTIONAL), "bonus is not read from tip"),
    "timer's kind": (stored(Timer), stored(Timer, "settle"), "ride.timer.pay: .* would never run"),
}
SAFE = {
    "added, and rolled back": [both(), TIP, both()],
    "removed": [both(tip=int), events({"tip": int}, {}), both()],
    "nullable": [TIP, events({"tip": int}, {"tip": int | None}), both(tip=int | None)],
    "renamed": RENAME,
    "read by no service": [events({"tip": int}, {}), events({"tip": str}, {})],
    "external consumer": [external(), external(tip=int)],
    "strict publisher": [external(**legs(**STRICT)), external(**legs(tip=int, **STRICT))],
    "replaced": [TIP, events({"tip": int}, {}), events({"tip": int, "km": int}, {"km": OPTIONAL})],
    "serialized by str": [both(tip=Annotated[Decimal, PlainSerializer(str, return_type=str)])],
    "both versions": [both(), with_v2({})],
    "timer": [stored(Timer), stored(Timer, tip=OPTIONAL), stored(Timer)],
}
WARNED = {
    "external publisher": (from_external(), from_external(tip=int), "tip is required"),
    "never written": (both(), events({}, {"tip": OPTIONAL}), "wallet always uses a default: tip"),
    "only in a backfill": (events({}, None), events({"tip": int}, None), both(tip=int), "wrote before: tip"),
    "effect widened": (stored(Effect, tip=int), stored(Effect, tip=int | None), "retries it until the new version"),
}


@pytest.mark.parametrize("case", BREAKING)
def test_a_breaking_change_is_stopped_until_it_is_accepted(repository, case):
    *versions, last, message = BREAKING[case]
    for version in versions:
        repository.commit(version)
    said = repository.rejects(last, message)
    assert re.search(r"safe: \w", said)
    assert repository.commit(last, *re.findall(r"--accept (\S+)", said)) == []


@pytest.mark.parametrize("case", SAFE)
def test_safe_steps_pass(repository, case):
    assert [warning for version in SAFE[case] for warning in repository.commit(version)] == []


@pytest.mark.parametrize("case", WARNED)
def test_a_change_that_may_be_safe_is_only_warned_about(repository, case):
    *versions, message = WARNED[case]
    [warning] = [warning for version in versions for warning in repository.commit(version)]
    assert message in warning


@pytest.fixture
def example(repository):
    """The code of `ride`, which `new-service` has just written."""
    file = repository.root / "services/ride/ride/events.py"
    file.parent.mkdir(parents=True)
    file.write_text("# an example\n")
    examples.mark(file.parents[1])
    return file


@pytest.mark.parametrize("replacement", [stored(Effect, kind="book"), stored(Effect, tip=int)])
def test_a_committed_example_is_replaced_without_an_acceptance(repository, example, replacement):
    repository.commit(stored(Effect))
    example.write_text("# mine\n")
    assert repository.commit(replacement) == []
    assert all(each.earlier == [] for each in committed.generated(repository.root).payloads.values())
    repository.rejects(stored(Effect, kind="other"), "no longer has it")


def test_an_example_that_was_edited_before_its_commit_is_history(repository, example):
    example.write_text("# mine\n")
    repository.commit(stored(Effect))
    repository.rejects(stored(Effect, kind="book"), "no longer has it")


def test_an_examples_event_is_history_for_a_service_that_is_none(repository, example):
    repository.commit(both(tip=int))
    repository.rejects(both(tip=str), "wallet cannot read what ride wrote before")


def test_an_existing_problem_stays_a_warning_and_hides_no_new_one(repository):
    for writes in ({"tip": int | None}, {"tip": int | None, "fare": int}, {"tip": int}):
        [warning] = repository.commit(events(writes, {"tip": int}))
        assert "tip can be null" in warning
    repository.rejects(events({"tip": str}, {"tip": int}), "tip can be string")


def test_an_existing_problem_that_loses_events_is_stopped(repository):
    repository.generate(with_v2(None))
    repository.rejects(with_v2(None), "it does not consume ride.ended.v2")


def test_an_acceptance_covers_no_later_change(repository):
    repository.commit(both())
    repository.commit(both(tip=int), TYPE)
    repository.rejects(both(tip=int, fare=int), "fare is required")
    repository.commit(events({"tip": int}, None), TYPE)
    repository.commit(TIP)
    repository.rejects(events({"tip": int}, None), "wallet no longer has it")


@pytest.mark.parametrize("step", [Repository.generate, Repository.commit])
def test_an_acceptance_expires_when_its_change_is_reverted(repository, step):
    repository.commit(TIP)
    step(repository, BONUS, TYPE)
    step(repository, TIP)
    repository.rejects(BONUS, "tip is no longer written")


def test_a_reverted_draft_keeps_the_committed_acceptances(repository):
    repository.commit(TIP)
    repository.commit(BONUS, TYPE)
    repository.generate(TIP)
    assert repository.generate(BONUS) == []


def test_a_trial_compares_with_the_commit_and_shows_the_findings(repository, monkeypatch):
    repository.commit(TIP)
    repository.file.write_text(BONUS.dump())
    for folder in (".venv", "infra", "services"):
        (repository.root / folder).symlink_to(trial.CHECKOUT / folder)
    for name, path in {"CHECKOUT": "", "PACKAGE": "infra/quicksand", "CHASSIS": "services/chassis"}.items():
        monkeypatch.setattr(trial, name, repository.root / path)
    program = (
        "from quicksand.contracts.committed import *\n"
        "try: check(generated(Path()), root=Path())\n"
        "except StackError as error: raise SystemExit(error)"
    )
    with trial.Trial.begin() as copy, pytest.raises(StackError, match="tip is no longer written"):
        copy.python("-c", program)


def test_an_uncommitted_draft_leaves_no_trace(repository):
    repository.commit(both())
    repository.generate(TIP)
    assert repository.commit(both(bonus=OPTIONAL)) == []
    assert "tip" not in repository.file.read_text()


def test_deleting_the_file_does_not_skip_the_check(repository):
    repository.commit(TIP)
    repository.file.unlink()
    repository.rejects(BONUS, "tip is no longer written")
    repository.git("commit", "--all", "--message", "delete")
    repository.rejects(BONUS, "tip is no longer written")


def test_a_repository_that_git_cannot_read_does_not_skip_the_check(repository):
    repository.commit(TIP)
    repository.file.unlink()
    (repository.root / ".git" / "config").write_text("[damaged")
    repository.rejects(BONUS, "git cannot read the committed .*bad config")


def test_a_repository_without_a_commit_has_no_baseline(repository):
    repository.git("checkout", "--orphan", "new")
    assert committed.baselines(repository.root) == []


def test_a_merge_keeps_the_history_of_both_branches(repository):
    repository.commit(TIP)
    repository.git("branch", "other")
    for version in RENAME:
        repository.commit(version)
    repository.git("checkout", "other")
    repository.commit(events({"tip": int, "fare": int}, {"tip": OPTIONAL}))
    repository.git("merge", "main", status=1)
    assert repository.commit(events({"bonus": int, "fare": int}, {"bonus": EITHER})) == []
    assert len(committed.generated(repository.root).payloads[TYPE].earlier) == 3


def test_two_safe_branches_that_break_each_other_are_stopped(repository):
    repository.commit(events({"tip": int}, {}))
    repository.git("branch", "other")
    repository.commit(TIP)
    repository.git("checkout", "other")
    repository.commit(events({"bonus": int}, {}))
    repository.git("merge", "main")
    repository.rejects(BONUS, "tip is no longer written")


@pytest.mark.parametrize("option", ["--commit", "--no-commit"])
def test_a_clone_that_merges_its_first_file_is_only_warned(repository, option):
    repository.git("branch", "mine")
    repository.commit(TIP)
    repository.git("checkout", "mine")
    repository.git("merge", "--no-ff", option, "main")
    assert repository.commit(both(tip=str))
    repository.rejects(both(tip=bool), "tip can be string")


def test_bad_input_is_named(repository):
    with pytest.raises(StackError, match=f"is called ride.ended: choose from {TYPE}"):
        repository.generate(TIP, "ride.ended")
    repository.generate(TIP)
    repository.file.write_text("[]")
    repository.rejects(TIP, "restore it from git")


def test_a_file_with_a_byte_order_mark_is_the_baseline(repository):
    repository.commit(both())
    repository.file.write_text(TIP.dump(), encoding="utf-8-sig", newline="\r\n")
    assert committed.generated(repository.root) == Snapshot.parse(TIP.dump())
    repository.git("commit", "--all", "--message", "saved on Windows")
    repository.rejects(BONUS, "tip is no longer written")


@pytest.mark.parametrize(
    ("content", "damage"),
    [("<<<<<<< HEAD\n{}\n=======\n[]\n>>>>>>> other\n", "has conflict markers"), ("", "is unreadable")],
)
def test_a_damaged_baseline_stops_every_change_until_it_is_repaired(repository, content, damage):
    repository.commit(both())
    repository.git("branch", "other")
    repository.file.write_text(content)
    repository.git("commit", "--all", "--message", "damage")
    repository.rejects(BONUS, f"contracts.json {damage} in commit [0-9a-f]+: repair it")
    repository.git("checkout", "other")
    repository.git("merge", "--no-ff", "--no-commit", "main")
    repository.rejects(BONUS, damage)
    repository.git("commit", "--message", "merge")
    repository.file.write_text(TIP.dump())
    repository.git("commit", "--all", "--message", "repair")
    repository.git("checkout", "main")
    repository.git("merge", "--no-ff", "other")  # this is not the branch's first such file
    repository.rejects(BONUS, "tip is no longer written")
    assert repository.commit(TIP) == []


class Database:
    """What the check needs of a stack, on a real Postgres."""

    running = has_data = True
    name, runtime, places, started = "rides", "native", (), 1
    sql = Stack.sql

    def __init__(self, address):
        self.address = address

    def components(self):
        return [Component("order", "ready", 0, self.started, ())]

    def execute(self, program, *arguments, stdin=""):
        command = [program, *arguments, "-d", f"{self.address}/postgres"]
        done = subprocess.run(command, input=stdin, capture_output=True, text=True, check=False)
        if done.returncode:
            raise StackError(done.stderr)
        return done.stdout


@pytest.fixture
def up(repository, database_address, monkeypatch):
    stack = Database(database_address)
    stack.sql("DROP TABLE IF EXISTS deployed_contracts")

    def deploy(code, *accept, fails=False, replaces=True, stopped=False):
        monkeypatch.setenv(ACCEPT, "")
        monkeypatch.setattr(deployed, "_describe_code", lambda _: code)
        stack.running = not stopped
        with suppress(InterruptedError), deployed.checked(stack, accept, print, repository.root):
            stack.running = True
            stack.started += replaces
            if fails:
                raise InterruptedError
        return stack.rollout.readers

    deploy.stack = stack
    return deploy


def test_up_replaces_the_reader_of_a_new_field_first(up):
    up(both())
    assert up(events({"km": int}, {})) == {}
    assert up(events({"km": int}, {"km": OPTIONAL})) == {}
    with_tip = events({"km": int, **legs(tip=int)}, {"km": OPTIONAL, "legs": (legs(tip=int)["legs"], [])})
    for _ in range(2):
        assert up(with_tip, fails=True) == {"ride": {"wallet"}}


def test_up_replaces_a_publisher_after_its_first_or_last_subscriber(up, monkeypatch):
    monkeypatch.setattr(deployed, "SERVICES", ["ride", "wallet"])
    up(events({}, None))
    assert up(both()) == {"ride": {"wallet"}}
    assert up(both()) == {}
    assert up(events({}, None), TYPE) == {"ride": {"wallet"}}


def test_in_a_cycle_the_reader_that_follows_its_publisher_is_told_first():
    chain = Rollout({"notification": {"order"}, "order": {"payment"}})
    assert (chain.services, chain.late) == (["payment", "order", "notification"], [])
    cycle = Rollout({"order": {"payment"}, "payment": {"order"}})
    first, second = (name for name in cycle.services if name != "notification")
    assert (cycle.late, cycle.before(first), cycle.before(second)) == ([second], set(), {first})


def test_a_migration_job_and_the_tools_find_the_same_contracts():
    for service in SERVICES:
        assert describing.of_service(service).own(service) == committed.generated().own(service)


def test_a_sidecars_field_becomes_required_once_that_is_accepted(repository, up):
    for version in (replace(sidecar(km=int), intake={}), sidecar(km=int), sidecar(km=int, tip=OPTIONAL)):
        assert repository.commit(version) == []
        up(version)
    required = sidecar(km=int, tip=int)
    with pytest.raises(StackError, match="ride would block what its application emits"):
        up(required)
    repository.commit(required, TYPE)
    up(required)


def test_up_stops_two_committed_steps_in_one_deployment(repository, up):
    up(TIP)
    for version in RENAME:
        repository.commit(version)
    with pytest.raises(StackError, match=r"deployed contracts:\n.* during the rollout"):
        up(RENAME[-1])
    for version in RENAME:
        up(version)


def test_up_remembers_what_a_failed_rollout_may_have_written(up, capsys):
    up(both())
    up(TIP, fails=True)
    with pytest.raises(StackError, match="wrote before: tip can be integer"):
        up(both(tip=(str, "")))
    up(both(tip=(str, "")), TYPE)
    for _ in range(2):
        up(both(tip=(str, "")))
    assert capsys.readouterr().out == ""


def test_up_forgets_a_deployment_that_replaced_no_instance(up):
    up(both())
    up(TIP, fails=True, replaces=False)
    up(both(tip=(str, "")))


def test_up_passes_its_acceptances_to_the_migration_jobs(up):
    up(stored(Timer))
    up(stored(Timer, "settle"), "ride.timer.pay", stopped=True)
    assert os.environ[ACCEPT] == "ride.timer.pay"


def test_a_stopped_stack_takes_two_steps_at_once(up):
    up(TIP)
    up(RENAME[-1], stopped=True)


def test_up_says_when_it_cannot_store_the_contracts(repository, up, monkeypatch, capsys):
    repository.commit(TIP)
    monkeypatch.setenv("PGOPTIONS", "-c default_transaction_read_only=on")
    up(TIP)
    assert "checks only uncommitted changes" in capsys.readouterr().out


def test_up_honours_a_committed_acceptance_except_that_of_a_removal(repository, up):
    for version in (both(), both(tip=int)):
        repository.commit(version, TYPE)
        up(version)
    repository.commit(events(None, None), TYPE)
    with pytest.raises(StackError, match=f"quicksand up --accept {TYPE}"):
        up(events(None, None))
    up(events(None, None), TYPE)


def test_up_compares_with_the_last_commit_if_the_stack_has_no_record(repository, up):
    repository.commit(TIP)
    with pytest.raises(StackError, match="committed contracts"):
        up(BONUS)


def test_up_takes_no_unreadable_contracts_for_missing_ones(repository, up, database_address):
    repository.generate(TIP)
    up(TIP)
    repository.file.write_text("{")
    with pytest.raises(StackError, match="restore it from git"):
        up(None)  # the services cannot be imported
    repository.file.unlink()
    Database(database_address).sql("UPDATE deployed_contracts SET snapshot = '{}'")
    with pytest.raises(StackError, match=r"unreadable: .* 'TRUNCATE deployed_contracts'"):
        up(BONUS)
    Database(database_address).sql("TRUNCATE deployed_contracts")
    up(BONUS)


def test_up_finds_the_services_events_effects_and_timers():
    code = deployed._describe_code(pytest.fail)
    assert code.payloads.keys() == committed.generated().payloads.keys()
    assert {each.kind for each in code.payloads.values()} == {"event", "effect", "timer"}


def test_removing_the_service_that_is_the_last_subscriber_must_be_accepted_once(repository, up):
    alone = replace(events({}, None), services=["ride"])
    repository.commit(both())
    up(both())
    repository.rejects(alone, "its last subscriber, wallet, is gone")
    with pytest.raises(StackError, match=f"quicksand up --accept {TYPE}"):
        up(alone)
    repository.commit(alone, TYPE)
    up(alone)


def test_a_renamed_subscriber_needs_no_acceptance(repository):
    repository.commit(old := both())
    payload = replace(old.payloads[TYPE], readers={"purse": old.payloads[TYPE].readers["wallet"]})
    assert repository.commit(replace(old, services=["purse", "ride"], payloads={TYPE: payload})) == []


def test_a_renamed_publisher_is_a_warning_and_no_removal(repository):
    repository.commit(TIP)
    renamed = replace(TIP, services=["trip", "wallet"], payloads={TYPE: replace(TIP.payloads[TYPE], writer="trip")})
    assert repository.commit(renamed) == [
        f"warning: {TYPE}: wallet now accepts it only from trip: one that ride has queued would be dead-lettered"
    ]
