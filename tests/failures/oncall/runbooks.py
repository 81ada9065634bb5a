"""Runs every command of every runbook that is meant for a stack's runtime."""

from collections.abc import Mapping
from datetime import UTC, datetime
from functools import partial
from uuid import UUID

from oncall import typed
from outside.waiting import eventually
from quicksand.stack import Stack

OTHER_RUNTIME = {"native": "docker ", "compose": "(eval "}  # what its commands begin with
# A policy or a limit can only be cleared where there is one. These are too wide to hinder anybody.
BEFORE = {
    "clear_operator_policy": """set_operator_policy --vhost orders POLICY '^payment' '{"max-length": 1000000}'""",
    "clear_vhost_limits": """set_vhost_limits --vhost orders '{"max-connections": 1000}'""",
}
# A healthy stack has no rejected event, so this must end with its error. test_symptoms.py drops a real one.
ERRORS = {"quicksand outbox drop SERVICE ID": "no event that the broker has rejected matches"}
# Last, because `status` and `doctor` would see what they do.
DISTURBING = ("quicksand restart", "quicksand stop", "quicksand up", " clear_")
VOLUME = "STACK_STANDBY"  # a volume is named after its project
WELL_SECONDS = 300.0


async def failures(stack: Stack, order: UUID, environment: Mapping[str, str] | None = None) -> dict[str, typed.Done]:
    """The commands that fail on a stack that is well. It is well again afterwards."""
    standby = stack.nodes[1]
    placeholders = {
        VOLUME: f"{stack.name}_{standby}",
        "STACK": stack.name,
        "STANDBY": standby,
        "ID": str(order),
        "PID": "0",
        "TIME": datetime.now(UTC).isoformat(),
        "COMPONENT": "notification",
        "POLICY": "wide",
        "OPTIONS": "",
        "STATEMENT": "CREATE INDEX IF NOT EXISTS parked_subject ON parked (subject)",
    }
    run = partial(typed.run, stack, placeholders=placeholders, environment=environment)

    async def well() -> None:
        doctor = partial(run, "quicksand doctor")
        await eventually(doctor, lambda done: done.status == 0, seconds=WELL_SECONDS, poll_seconds=2.0)

    commands = [each for each in typed.commands() if not each.startswith(OTHER_RUNTIME[stack.runtime])]
    results = {}
    await well()
    for command in sorted(commands, key=lambda command: any(words in command for words in DISTURBING)):
        before = "".join(f"quicksand admin rabbitmq {made}; " for words, made in BEFORE.items() if words in command)
        results[command] = await run(before + command)
    await well()
    return {command: done for command, done in results.items() if not _is_expected(command, done)}


def _is_expected(command: str, done: typed.Done) -> bool:
    if command in ERRORS:
        return done.status == 1 and ERRORS[command] in done.said
    return done.status == 0
