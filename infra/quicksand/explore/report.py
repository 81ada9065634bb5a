"""The result of a search, as text."""

from collections import defaultdict
from collections.abc import Iterator

from chassis.data import Verdict
from quicksand.explore.history import History
from quicksand.explore.search import Divergence, Search
from quicksand.system import story, transitions

MAX_DETAILS = 5


def text(search: Search, command: str = "quicksand explore") -> str:
    if search.divergence:
        lines = [*_nondeterminism(search.divergence, search.found), ""]
    elif search.shrunk and search.found:
        effort = f"Found in history {search.histories:,}, after {search.seconds:.0f} s."
        size = f"Shrunk from {len(search.found.entries)} steps to {len(search.shrunk.story)}"
        lines = [*failure(search.shrunk), "", *_test(search.shrunk, search.seed), ""]
        lines.append(f"{effort} {size}{', until the interrupt' if search.interrupted else ''}.")
    else:
        return "\n".join(_passed(search))
    return "\n".join([*lines, f"To repeat it: {command} --seed {search.seed}"])


def failure(history: History) -> Iterator[str]:
    """The violated invariant, the story and its diagram."""
    assert history.violation
    yield f"FAILED: {history.violation.invariant}"
    yield from (f"        {detail}" for detail in history.violation.details[:MAX_DETAILS])
    if history.entries:
        yield from ("", *story.steps(history.story), "", *story.diagram(history.story))


def _test(history: History, seed: int) -> Iterator[str]:
    names = sorted({"replay", *(type(step).__name__ for step in history.steps)})
    yield from (
        "A regression test, for a file in tests/:",
        "",
        f"from quicksand.explore import {', '.join(names)}",
        "",
        "",
    )
    yield from (f"async def test_history_{seed}(system):", "    await replay(", "        system,")
    for code in map(str, history.steps):
        formatted = code if '"' in code or "\\" in code else code.replace("'", '"')
        yield f"        {formatted},"
    yield "    )"


def _nondeterminism(divergence: Divergence, failed: History | None) -> Iterator[str]:
    entry = divergence.first or divergence.second
    yield f"FAILED: {entry.service if entry else 'A check'} is not deterministic: the same steps gave two results"
    yield from ("", *story.steps(divergence.common))
    for title, one in (
        (("Then, in one run:", divergence.first), ("And in the other:", divergence.second)) if entry else ()
    ):
        yield from ("", title, f"     {one.service}  {one.text}" if one else "     nothing")
        yield from (f"       {note.fact}{note.detail}" for note in (one.notes if one else ()))
    if failed and failed.violation:
        yield from ("", f"One run has also failed: {failed.violation}")
    yield ""
    yield "Look for state outside the database, a query without ORDER BY, or a decision by `secrets`, `uuid4` or"
    yield "`time.monotonic`. Another instance, or a retry, would decide differently in production, too."


def _passed(search: Search) -> Iterator[str]:
    counts = f"{search.histories:,} {'history' if search.histories == 1 else 'histories'}"
    effort = f"{search.steps:,} steps, {search.seconds:.0f} s, from seed {search.first_seed}"
    yield f"{'INTERRUPTED' if search.interrupted else 'PASSED'}: no violation in {counts} ({effort})"
    if search.unused:
        yield from ("", "Actions that never succeeded:")
        yield from (f"  {name}{rejection and f': {rejection}'}" for name, rejection in search.unused.items())
    declared = transitions.declared()
    for model in dict.fromkeys(entry.model for entry in declared):
        entries = [entry for entry in declared if entry.model is model]
        missed = defaultdict[str, list[str]](list)
        for _, state, event, result in (entry for entry in entries if entry not in search.reached):
            missed[event.__name__].append(f"{state}" if isinstance(result, Verdict) else f"{state} → {result}")
        share = f"{len(search.reached & {*entries})} of {len(entries)}"
        yield from ("", f"{model.__name__}: {share} transitions reached{'. Never reached:' if missed else ''}")
        yield from (f"  {name:<{max(map(len, missed))}}  in {', '.join(states)}" for name, states in missed.items())
