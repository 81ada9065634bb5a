"""A service's own checks: found in its folder, one invariant, and a sentence where one cannot be run."""

from collections.abc import AsyncIterator
from pathlib import Path

import asyncpg
import pytest

from quicksand.base.errors import StackError
from quicksand.clients.database import Node
from quicksand.verify.own import check_own

CHECKS = '''
async def check_holds(databases):
    """Never said."""
    return []

async def check_rows(databases):
    """A balance is negative.

    More words.
    """
    return await databases["loyalty"].fetch("SELECT 'ann' AS customer, -1 AS points")
'''


@pytest.fixture
async def databases(database_address: str) -> AsyncIterator[Node]:
    connection = await asyncpg.connect(f"{database_address}/postgres")
    yield {"order": connection, "loyalty": connection}
    await connection.close()


def write(services: Path, text: str) -> None:
    (services / "loyalty" / "checks").mkdir(parents=True)
    (services / "loyalty" / "checks" / "points.py").write_text(text)


async def test_what_a_check_returns_is_named_below_its_docstring(databases: Node, tmp_path: Path) -> None:
    write(tmp_path, CHECKS)
    [result] = await check_own(databases, tmp_path)
    lines = [line.strip() for line in result.lines]
    assert lines == ["RED  17  loyalty: 2 checks", "A balance is negative:", "customer ann, points -1"]


@pytest.mark.parametrize(
    ("text", "sentence"),
    [
        (CHECKS.replace("-1 AS", "nothing AS"), "check_rows in .*points.py could not be run: UndefinedColumnError"),
        (CHECKS.replace("return []", "pass"), "check_holds in .*points.py could not be run: TypeError"),
        ("def (", "points.py could not be run: SyntaxError"),
    ],
    ids=["wrong SQL", "no result", "wrong Python"],
)
async def test_a_check_that_cannot_be_run_is_not_green(
    databases: Node, tmp_path: Path, text: str, sentence: str
) -> None:
    write(tmp_path, text)
    with pytest.raises(StackError, match=sentence):
        await check_own(databases, tmp_path)


async def test_a_check_that_cannot_compare_is_not_ok(databases: Node, tmp_path: Path) -> None:
    check = "async def check_post(databases): raise UncheckedError('the post, which cannot be read')"
    write(tmp_path, f"from quicksand.verify.report import UncheckedError\n{check}")
    [result] = await check_own(databases, tmp_path)
    assert [*result.lines] == ["part 17  loyalty: 1 checks (not checked: the post, which cannot be read)"]


@pytest.mark.parametrize("offered", ["addresses", "fake"])
async def test_a_check_of_the_outside_world_runs_only_where_it_gets_that(databases, tmp_path, offered):
    checks = (f"async def check_{name}(databases, {name}): return [{name}]\n" for name in ("addresses", "fake"))
    write(tmp_path, "".join(checks))
    [result] = await check_own(databases, tmp_path, **{offered: "given"})
    assert {name: [*found] for name, found in result.findings.items()} == {f"check_{offered}": ["given"]}
    assert result.counts == {"checks": 1}


async def test_a_live_check_gets_no_limits_when_everything_is_checked(databases, tmp_path):
    write(tmp_path, "async def check_all(databases, subjects, since): return [(subjects, since)]")
    [result] = await check_own(databases, tmp_path)
    assert result.findings == {"check_all": ["(None, None)"]}
