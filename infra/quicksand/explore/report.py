"""Formats the result of a search as text: each violation with a regression test, or the coverage.

A history is one simulated execution, and a path is a history without faults.
"""

import math
from collections.abc import Iterator

from quicksand.explore.actions import PLACE
from quicksand.explore.divergence import Divergence
from quicksand.explore.history import History
from quicksand.explore.search import Failure, Search
from quicksand.system import ViolationError, story

MAX_DETAILS = 5


def text(search: Search, command: str = "quicksand explore") -> str:
    logged = "\n".join(search.logged.lines())
    return "\n\n".join(filter(None, [_result(search, command), logged]))


def _result(search: Search, command: str) -> str:
    if search.divergence:
        failed = next((each.found for each in reversed(search.failures.values())), None)
        lines = [*_nondeterminism(search.divergence, failed), ""]
    elif search.unreached:
        return "\n".join([*_violation(search.unreached), *search.coverage.lines()])
    elif search.failures:
        lines = [line for each in search.failures.values() for line in _found(each, interrupted=search.interrupted)]
        if len(search.failures) > 1:
            lines += [f"{len(search.failures)} invariants are violated:", *(f"  {each}" for each in search.failures)]
        lines.append(_outages(search))
    else:
        return "\n".join(_passed(search))
    return "\n".join([*lines, f"To repeat it: {command} --seed {search.seed} --histories {search.histories}"])


def _found(found: Failure, *, interrupted: bool) -> Iterator[str]:
    yield from (*failure(found.shrunk), "", *_test(found.shrunk, found.number), "")
    effort = f"Found in history {found.number:,}, among the {found.phase}, after {found.seconds:.0f} s."
    size = f"Shrunk from {len(found.found.story)} steps to {len(found.shrunk.story)}"
    yield from (f"{effort} {size}{', until the interrupt' if interrupted else ''}.", "")


def _outages(search: Search) -> str:
    if search.longest_outage is None:
        return f"Outages of any length were allowed. To limit them, set LONGEST_OUTAGE in {PLACE}."
    return f"No outage was longer than {search.longest_outage}, the LONGEST_OUTAGE in {PLACE}."


def failure(history: History) -> Iterator[str]:
    """Yield the lines that show the violated invariant, the history's steps and their sequence diagram."""
    assert history.violation
    yield from _violation(history.violation)
    if history.entries:
        yield from ("", *story.steps(history.story), "", *story.diagram(history.story))


def _violation(violation: ViolationError) -> Iterator[str]:
    yield f"FAILED: {violation.invariant}"
    yield from (f"        {detail}" for detail in violation.details[:MAX_DETAILS])


def _test(history: History, number: int) -> Iterator[str]:
    """Yield the source of a regression test that replays the history."""
    names = sorted({"replay", *(type(step).__name__ for step in history.steps)})
    yield from (
        "A regression test, for a file in tests/:",
        "",
        f"from quicksand.explore import {', '.join(names)}",
        "",
        "",
    )
    yield from (f"async def test_history_{number}(system):", "    await replay(", "        system,")
    for code in map(str, history.steps):
        formatted = code if '"' in code or "\\" in code else code.replace("'", '"')
        yield f"        {formatted},"
    yield "    )"


def _nondeterminism(divergence: Divergence, failed: History | None) -> Iterator[str]:
    entry = divergence.first or divergence.second
    number = min(divergence.values, default=len(divergence.common) + 1)
    origin = [*divergence.common, entry][number - 1]
    yield f"FAILED: {origin.service if origin else 'A check'} is not deterministic: the same steps gave two results"
    if origin:
        yield f"        The first difference is in step {number}: {origin.text}"
    for step, places in [*divergence.values.items()][:MAX_DETAILS]:
        yield f"        Step {step} writes different values to {', '.join(places)}"
    yield from ("", *story.steps(divergence.common))
    for title, one in (
        (("Then, in one run:", divergence.first), ("And in the other:", divergence.second)) if entry else ()
    ):
        yield from ("", title, f"     {one.service}  {one.text}" if one else "     nothing")
        yield from (f"       {note.fact}{note.detail}" for note in (one.notes if one else ()))
    if failed and failed.violation:
        yield from ("", f"One run has also failed: {failed.violation}")
    yield ""
    yield "Look for state outside the database, a query without ORDER BY, or a decision by an unseeded source or"
    yield "`time.monotonic`. Another instance, or a retry, would decide differently in production, too."


def _passed(search: Search) -> Iterator[str]:
    """Yield the report of a search that found no violation, even if it was interrupted or inconclusive."""
    verdict = "INTERRUPTED" if search.interrupted else "PASSED" if search.is_conclusive else "INCONCLUSIVE"
    effort = f"{search.steps:,} steps, {search.seconds:.0f} s, seed {search.seed}"
    histories = _counted(search.histories, "history", "histories")
    yield f"{verdict}: no violation in {histories} ({effort})"
    singles = f"{search.singles:,} single faults of {_counted(search.paths, 'path', 'paths')} were tried"
    if search.is_conclusive:
        random = _counted(search.tried["random histories"], "random history", "random histories")
        yield f"All {singles}, then {_counted(search.tried['pairs'], 'pair', 'pairs')} and {random}."
    elif search.histories:
        tried, is_known = search.tried["single faults"], search.has_all_paths
        seconds = math.ceil(search.seconds * (1 + (search.singles - tried) / search.tried.total()))
        yield f"Only {tried:,} of {singles}{'' if is_known else ', and there may be more paths'}."
        yield f"All would take about {seconds:,} s{'' if is_known else ', or more'}: ask for them with --further 0."
    yield _outages(search)
    yield from search.coverage.lines()


def _counted(number: int, one: str, several: str) -> str:
    return f"{number:,} {one if number == 1 else several}"
