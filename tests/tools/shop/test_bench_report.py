"""What `make bench` says, from figures whose result is known."""

from uuid import uuid4
from xml.etree import ElementTree

from quicksand.load import cpu
from shop.bench.curves import chart
from shop.bench.latency import Sample
from shop.bench.limit import Limit
from shop.bench.report import lines
from shop.bench.run import Load, Results, Round
from shop.bench.shop import Order

ORDERS = 10


def load(rate: float, cpu_seconds: float = 1.0) -> Load:
    """Ten orders at this rate. The services use so much CPU, the outside world a second."""
    answer = {"id": str(uuid4())}
    orders = [Order("POST", "/orders", 0.0, 0.1, 202, answer) for _ in range(ORDERS)]
    used = cpu.difference({}, {"order": cpu_seconds, "edge": 0.75, cpu.GENERATOR: 0.25})
    return Load(orders, ORDERS / rate, ORDERS / rate, used)


def said(*rounds: Round) -> str:
    return "\n".join(lines(Results([0.1], list(rounds), [0.1]), concurrency=1))


def test_a_machine_that_changes_its_speed_within_one_round_does_not_spoil_the_comparison() -> None:
    steady = Round(load(300, 3), load(100, 9), Limit(400, 1))
    slower = Round(load(300, 3), load(50, 9), Limit(200, 1))
    report = said(steady, slower, steady)
    assert "has 3.0 (3.0 to 6.0) times the throughput of the baseline" in report
    assert "The baseline needs 2.5 (2.5 to 2.5) times the CPU" in report
    assert "reaches 75 (75 to 150) % of the SQL alone" in report
    assert "CPU is 4.00 (4.00 to 4.00) times that of edge" in report


def test_the_rates_have_their_spread() -> None:
    report = said(*(Round(load(rate), None, Limit(400, 1)) for rate in (200, 320, 300)))
    assert report.split("last email")[1].split()[:3] == ["300", "-", "400"]
    assert report.split("of 3 rounds")[1].split()[:3] == ["200-320", "-", "400-400"]


def test_the_minimal_saga_has_the_last_column_and_its_own_ratio() -> None:
    report = said(Round(load(300, 3), load(100, 9), Limit(400, 1), minimal=load(60, 11)))
    assert report.split("last email")[1].split()[:4] == ["300", "100", "400", "60"]
    assert report.split("milliseconds per order")[1].split()[:4] == ["400.0", "1000.0", "1.0", "1200.0"]
    assert "has 5.0 (5.0 to 5.0) times the throughput of the minimal saga" in report


def sample(rate: float, seconds: float, growth: float = 0.0, rejected: int = 0) -> Sample:
    """400 orders. Their latency grows by `growth` seconds for each second of load."""
    saga = [seconds + growth * number / rate for number in range(400)]
    return Sample(rate, [seconds / 10] * len(saga), saga, rejected)


def test_a_rate_is_not_sustained_if_the_backlog_grows_or_an_order_is_rejected() -> None:
    samples = sample(100, 2), sample(100, 0.1, growth=0.3), sample(100, 0.1, rejected=1), Sample(100, [], [])
    assert [each.sustained for each in samples] == [True, False, False, False]


def test_latency_is_the_median_of_the_rounds_and_only_of_sustained_rates() -> None:
    rounds = [
        Round(load(300), None, Limit(400, 1), [sample(20, seconds), sample(100, 1, growth)], [sample(20, 1, 0.5)])
        for seconds, growth in ((0.05, 0), (0.09, 0), (0.06, 0.5))
    ]
    ours, baseline, faster = (" ".join(line.split()) for line in said(*rounds).splitlines()[-3:])
    assert ours == "20 Quicksand 1200 6 (5-9) 6 (5-9) 60 (50-90) 60 (50-90)"
    assert baseline == "20 baseline not sustained"
    assert faster.endswith("1000 (1000-1000) sustained in 2 of 3")
    svg = ElementTree.fromstring(chart(Results([], rounds, []).curves))  # noqa: S314  our own text
    assert len(svg.findall(".//{*}circle")) == 2 * 2 * 2  # plots, percentiles, rates
