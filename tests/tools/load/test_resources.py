"""What a run has used, also when the counters behind it were reset."""

import asyncio
from types import SimpleNamespace

from outside.waiting import eventually
from quicksand.base.errors import StackError
from quicksand.load import cpu, run
from quicksand.load.resources import Sample, consumption


def sample(machine, commits, **instances):
    instances = {name.replace("_", "-"): value for name, value in instances.items()}
    shown = {**cpu.as_shown(instances), cpu.GENERATOR: 0, cpu.ELSEWHERE: machine - sum(instances.values())}
    counters = {"cpu": instances, "written": instances}
    return Sample(machine, shown, {}, cpu.by_component(instances), 0, commits, 0, commits, 1, counters)


def test_restarts_freezes_and_failovers_leave_what_was_seen_to_be_used():
    found = consumption(
        [
            sample(1e6, 900, rabbitmq=50, order=30, order_2=30, payment=40),
            sample(2e6, 950, rabbitmq=52, order=31, order_2=31, payment=41),
            sample(3e6, 10, order=1, order_2=33),  # the broker is stopped, payment frozen, order killed
            sample(4e6, 30, rabbitmq=5, order=2, order_2=34, payment=42),
            sample(5e6, 60, rabbitmq=8, order=3, order_2=35, payment=43, payment_2=2),
        ]
    )
    expected = {"rabbitmq": 2 + 3, "order": 3 + 5, "payment": 3 + 2}

    assert found["written"] == {name: found["cpu"][name] for name in expected} == expected
    assert found["commits"] == found["flushes"] == 100
    assert round(sum(found["cpu"].values())) == 4e6


async def test_the_sampler_is_silent_about_an_outage_and_reports_its_own_bug(monkeypatch, capsys):
    errors, said = [StackError("no primary"), ConnectionRefusedError()], []

    def dsn(*_):
        raise errors.pop() if errors else KeyError("a bug")

    async def printed():
        said.append(capsys.readouterr().err)
        return "".join(said)

    monkeypatch.setattr(run, "SAMPLE_SECONDS", 0.01)
    sampling = asyncio.create_task(run._sample_forever(SimpleNamespace(dsn=dsn), []))
    output = await eventually(printed, bool)
    sampling.cancel()
    assert output.startswith("Sampling the resource usage failed: KeyError")
