"""The command line: three exit statuses, one line per invariant, mistakes as one sentence."""

import asyncio
import json
import os
import pty
import re
import subprocess
import sys
from contextlib import suppress
from dataclasses import replace
from itertools import chain, repeat
from pathlib import Path

import pytest

from quicksand.base.errors import StackError
from quicksand.clients.addresses import SECRETS, SIMULATOR_VARIABLES, VARIABLES, Addresses
from quicksand.metrics import gateway
from quicksand.verify import checks
from quicksand.verify.report import Report, Result, Wording
from shop.history import client_record
from shop.invariants import closed
from tools.verify.world import World, harmed

pytest_plugins = ("tools.verify.fixtures",)

ADDRESSES = (*VARIABLES.values(), *SIMULATOR_VARIABLES.values())
LINE = (
    '{"kind": "placed", "key": "k", "customer": "c", "items": {}, "status": 409, "sent": 1, "at": 2,'
    ' "email": "c@mail.example", "payment_token": "tok_ok"}'
)


def verify(*arguments: str, **environment: str) -> subprocess.CompletedProcess[str]:
    """`quicksand verify ..`, without what this process' environment says about another stack."""
    ours = {name: value for name, value in os.environ.items() if name not in ADDRESSES}
    command = [sys.executable, "-m", "quicksand.verify", *arguments]
    return subprocess.run(command, capture_output=True, text=True, check=False, env=ours | environment, timeout=60)


def test_green_is_one_line_per_invariant_and_status_0(world: World) -> None:
    done = verify("--stack", world.stack.name, "--told", str(world.record))
    lines = done.stdout.splitlines()
    marks = dict.fromkeys(range(17), "ok")
    orders = int(world.stack.sql("SELECT count(*) FROM orders", "orders"))
    if others := orders - len(client_record.read(world.record).accepted):  # other tests have ordered, too
        assert f"for {others:,} of {orders:,} orders" in lines[1]
        marks |= dict.fromkeys((1, 9, 11, 12, 14, 15), "part")
        marks |= {number: "part" for number in (4, 13) if "not checked" in lines[number]}
    if "the cause of duplicates" in lines[5]:  # another test has killed a service
        assert ", 0 duplicates" not in lines[5]
        marks[5] = "part"
    assert [line[:8] for line in lines[:-1]] == [f"{mark:4} {number:>2} " for number, mark in marks.items()]
    assert lines[-1].startswith("every invariant holds")
    assert done.returncode == 0
    # The last acknowledgements may still be on their way: progress is told, apart from the report.
    assert all(line.startswith("waiting for quiescence: ") for line in done.stderr.splitlines())


@pytest.mark.parametrize("empty", [False, True], ids=["no history", "an empty history"])
async def test_what_needs_a_history_is_not_ok_without_one(world: World, *, empty: bool) -> None:
    report = await checks.run(world.addresses, [] if empty else None, wait_seconds=20)
    assert report.ok
    assert {*report.incomplete} - {5} == {1, 4, 9, 11, 12, 13, 14, 15}
    assert all(report.of(number).status != "ok" for number in report.incomplete)
    assert report.unseen == (() if empty else (checks.NO_HISTORY,))
    assert report.lines[-1].startswith("every invariant holds as far as it could be checked")
    [group] = gateway.read_groups(world.addresses.pushgateway, "verify")
    samples = group["verify_invariant_incomplete"]["metrics"]
    assert {int(each["labels"]["invariant"]) for each in samples if each["value"] == "1"} == {*report.incomplete}


def test_a_gap_in_one_slice_shows_in_the_text_and_the_json() -> None:
    result = Result(4, "stock", {"sold": 1})
    result.include(Result(4, "stock", unchecked={"the shelf"}))
    assert list(result.lines) == ["part  4  stock: 1 sold (not checked: the shelf)"]
    expected = {"ok": True, "checked": True, "status": "partial", "unchecked": ["the shelf"]}
    assert expected.items() <= result.document.items()


def test_a_terminal_shows_the_progress(world: World) -> None:
    screen, terminal = pty.openpty()
    command = [sys.executable, "-m", "quicksand.verify", "--stack", world.stack.name, "--json"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=terminal) as process, suppress(OSError):
        os.close(terminal)
        shown = b""
        while chunk := os.read(screen, 4096):  # it raises when the process has ended
            shown += chunk
    os.close(screen)
    assert process.returncode == 0
    assert re.search(rb"orders +\[#+\] +(\d+)/\1\b", shown), shown


def test_red_is_status_1_and_json_names_everybody(world: World) -> None:
    mine, harm = "sku = 'qs-test-concert-floor'", "UPDATE stock SET sold = sold - 1, available = available + 1"
    with harmed(world.stack, "orders", "stock", mine, f"{harm} WHERE {mine}"):
        done = verify("--stack", world.stack.name, "--json")
    document = json.loads(done.stdout)
    assert (done.returncode, document["ok"]) == (1, False)
    (red,) = [invariant for invariant in document["invariants"] if not invariant["ok"]]
    (finding,) = red["findings"]
    assert red["number"] == 4
    assert [name.partition(":")[0] for name in finding["names"]] == ["qs-test-concert-floor"]


@pytest.mark.parametrize(
    ("statuses", "reason"),
    [([503], "the edge responds 503 to an order"), ([503, 503, 401], "")],
    ids=["no instance", "load shedding"],
)
async def test_the_shop_is_down_only_if_every_attempt_gets_503(statuses: list[int], reason: str) -> None:
    responses = chain(statuses, repeat(statuses[-1]))

    async def answer(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        await reader.readuntil(b"\r\n\r\n")
        writer.write(b"HTTP/1.1 %d -\r\nConnection: close\r\nContent-Length: 0\r\n\r\n" % next(responses))
        writer.close()

    async with await asyncio.start_server(answer, "127.0.0.1", 0) as edge:
        port = edge.sockets[0].getsockname()[1]
        assert await closed.reason(f"http://127.0.0.1:{port}") == reason


async def test_a_closed_shop_is_said_even_if_every_invariant_holds(world: World) -> None:
    assert (await world.check()).closed == ""
    addresses = Addresses(**{**vars(world.addresses), "edge": "http://127.0.0.1:1"})
    report = await World(**{**vars(world), "addresses": addresses}).check()
    assert report.ok
    assert "the shop is down: nothing responds at http://127.0.0.1:1; quicksand status" in report.lines[-2]


def test_a_stack_that_does_not_run_is_status_2_and_one_sentence() -> None:
    done = verify(STACK="there-is-none")
    assert done.returncode == 2
    assert done.stderr == "'there-is-none' does not run: start it with: quicksand up --stack there-is-none\n"


@pytest.mark.parametrize(
    ("line", "complaint"),
    [
        ("nonsense", "line 2: "),
        (LINE.replace('"key": "k", ', ""), "line 2: placed.key Field required"),
        (LINE.replace("409", "202"), "order_id is missing after status 202"),
        (LINE.replace("409", '"lost"'), "line 2: placed.status"),
        (LINE.replace("placed", "promised"), "line 2:  Input tag 'promised' found using 'kind'"),
    ],
)
def test_in_a_wrong_record_the_line_is_named(tmp_path: Path, line: str, complaint: str) -> None:
    file = tmp_path / "told.jsonl"
    file.write_text(f"{LINE}\n{line}\n")
    with pytest.raises(StackError, match=complaint) as refused:
        client_record.read(file)
    assert "\n" not in str(refused.value)


def test_a_wrong_record_is_status_2_and_one_sentence(tmp_path: Path) -> None:
    file = tmp_path / "told.jsonl"
    file.write_text("nonsense\n")
    done = verify("--told", str(file))
    assert (done.returncode, done.stderr.count("\n")) == (2, 1)
    assert f"{file}, line 1: " in done.stderr


def test_what_the_environment_says_goes_before_the_stack(world: World, tmp_path: Path) -> None:
    given = dict.fromkeys(ADDRESSES, "elsewhere")
    for field in SECRETS:
        (tmp_path / field).write_text(f"{field} from a file\n")
    addresses = Addresses.load(given={**given, "QS_SECRETS_DIR": str(tmp_path)})
    assert (addresses.edge, addresses.verifier_password) == ("elsewhere", "verifier_password from a file")

    some = Addresses.load(given={"EDGE_URL": "elsewhere", "STACK": world.stack.name})
    assert (some.edge, some.simulators["provider"]) == ("elsewhere", world.addresses.simulators["provider"])


async def test_a_server_that_does_not_answer_cannot_be_checked(world: World) -> None:
    server, url = "127.0.0.1:1", "http://127.0.0.1:1"
    simulated = [{"simulators": world.addresses.simulators | {name: url}} for name in ("provider", "mailsink")]
    for nowhere in ({"postgres_replica": server}, {"amqp": server}, {"management": url}, *simulated):
        lost = replace(world, addresses=replace(world.addresses, **nowhere))
        with pytest.raises(StackError, match=r"127\.0\.0\.1:1"):
            await lost.check()


def test_ten_names_are_shown_and_the_rest_counted() -> None:
    result = Result(3, "money", {"captured": 1234})
    result.blame("charged twice", [f"order-{number:02}" for number in range(13)])
    lines = Report([result], 1.0).lines
    assert lines[0] == "RED   3  money: 1,234 captured"
    assert lines[1].strip() == "charged twice:"
    assert [line.strip() for line in lines[2:13]] == [*(f"order-{number:02}" for number in range(10)), "+3 more"]
    assert lines[-1] == "RED: 3 (1.0 s)"


def test_the_guarantee_and_labels_are_printed_and_the_json_keeps_the_name_and_keys() -> None:
    counts = {"events": 3, "backwards": 0}
    result = Result(7, "sequence", counts, wording=Wording("Events in order", {"backwards": "out of order"}))
    assert list(result.lines) == ["ok    7  Events in order: 3 events, 0 out of order"]
    assert result.document == Result(7, "sequence", counts).document
