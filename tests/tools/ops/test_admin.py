"""`quicksand admin` gives a server's client its standard input and its terminal."""

import shlex

import pytest

from oncall.typed import run
from outside.terminal import CTRL_C, terminal
from quicksand.base.checkout import PYTHON
from quicksand.base.waiting import until
from quicksand.ops.admin import may_read


@pytest.mark.parametrize(
    ("command", "reads"),
    [
        ("postgres-1 -dcarts", True),
        ("postgres-1 -d orders -qAtc 'SELECT 1'", False),
        ("postgres-1 --command='COPY stock FROM STDIN'", True),
        ("postgres-1 -c BEGIN -qf -", True),
        ("redis GET key", False),
        ("redis -x SET key", True),
        ("rabbitmq change_password ann", True),
        ("rabbitmq change_password ann secret", False),
        ("rabbitmq list_queues", False),
        ("etcd put key", True),
        ("etcd alarm disarm", False),
    ],
)
def test_a_complete_command_leaves_the_input_to_the_calling_script(command, reads):
    server, *words = shlex.split(command)
    assert may_read(server, words) == reads


@pytest.mark.slow
@pytest.mark.parametrize(
    ("script", "arguments", "status", "printed"),
    [
        ("SELECT 6 * 7;", "primary", 0, "42"),
        ("SELECT 1 / 0; SELECT 1;", "standby -d postgres", 1, "division by zero"),
        ("ECHO hello", "redis", 0, "hello"),
        ("6 * 7.", "rabbitmq eval", 0, "42"),
    ],
)
async def test_a_script_on_standard_input_runs(stack, script, arguments, status, printed):
    done = await run(stack, f"echo '{script}' | quicksand admin {arguments}")
    assert (done.status, printed in done.said) == (status, True), done.said


@pytest.mark.slow
def test_psql_is_interactive_and_ctrl_c_cancels_only_its_query(stack):
    sleeping = "SELECT 1 FROM pg_stat_activity WHERE wait_event = 'PgSleep' AND query = 'SELECT pg_sleep(299);'"
    with terminal(PYTHON, "-m", "quicksand", "admin", "--stack", stack.name, "primary") as psql:
        psql.expect("postgres=#")
        psql.type("SELECT pg_sleep(299);\n")
        assert until(lambda: bool(stack.sql(sleeping)), 60)
        psql.type(CTRL_C)
        psql.expect("canceling statement")
        psql.expect("postgres=#")
        psql.type("\\q\n")
        assert psql.process.wait() == 0
