"""`drill without`: injects a drill's fault twice under one load, with its resilience pattern on and then off."""

import asyncio
import time

from quicksand.clients.history import record_fault
from quicksand.clients.prometheus import Prometheus
from quicksand.drill.declared import Drill, Switch
from quicksand.drill.extension import extension
from quicksand.load.plan import Plan
from quicksand.load.record import TOLD
from quicksand.load.target import Target
from quicksand.load.verdict import Check


async def compare(target: Target, drill: Drill, switch: Switch, plan: Plan) -> list[Check]:
    """Inject the fault with and without the pattern. `switch` has the setting that turns it off, and a query.

    The query's two values are reported but not judged, because they depend on the host.
    """
    history = plan.directory / TOLD
    record_fault(history, f"{drill.name}, with and without its pattern")
    recovery, off = extension().recovery(history, target, plan), switch.off

    async def measure(label: str) -> int:
        """Inject the fault, and return the value of `switch.query` just before the fault ends."""
        await recovery.baseline()
        print(f"{drill.fault}, for {switch.seconds:g} s, {label}", flush=True)
        async with drill.fault.at_work(target.stack):
            await asyncio.sleep(switch.seconds)
            found = Prometheus(target.prometheus).at(switch.query, time.time())
            number = round(sum(series.values[-1] for series in found))
            print(f"{switch.shows}: {number}", flush=True)
        return number

    async with recovery.watching():
        on_value = await measure("with the pattern")
        async with off.at_work(target.stack):
            off_value = await measure(f"without it ({off})")
    return [Check(f"{drill.name}: {switch.shows}", "any", f"{on_value} with the pattern, {off_value} without", ok=True)]
