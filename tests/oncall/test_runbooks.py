"""The runbooks' commands work on a stack that is well, too."""

from faults.system import System
from oncall import typed
from outside.waiting import eventually

# The containers' own forms need containers. A policy or a limit can only be cleared where there is one.
COMMANDS = [each for each in typed.commands() if not each.startswith("docker") and " clear_" not in each]
DISTURBING = ("quicksand restart", "quicksand stop")  # last, because `status` and `doctor` would see what they do


async def test_every_command_works(system: System) -> None:
    stack, (order,) = system.stack, (await system.placed(1)).accepted
    placeholders = {"ORDER": str(order), "PID": "0", "COMPONENT": "notification", "STANDBY": stack.nodes[1]}
    placeholders |= {"OPTIONS": "", "STATEMENT": "CREATE INDEX IF NOT EXISTS parked_subject ON parked (subject)"}
    await eventually(lambda: typed.run(stack, "quicksand doctor"), lambda done: done.status == 0, poll_seconds=2.0)

    failed = {}
    for command in sorted(COMMANDS, key=lambda command: any(words in command for words in DISTURBING)):
        if (done := await typed.run(stack, command, placeholders)).status != 0:
            failed[command] = done.said

    assert failed == {}
    await system.verified()
