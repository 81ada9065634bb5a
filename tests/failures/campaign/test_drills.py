"""Each drill goes as declared, and the invariants hold after all of them."""

from quicksand.drill.results import ALERT_SECONDS, RESOLVE_SECONDS, SYMPTOM_SECONDS


def test_the_symptom_appears(result):
    assert result.symptom <= SYMPTOM_SECONDS


def test_the_declared_alerts_fire_and_resolve(result):
    assert not result.missing_alerts
    assert result.alerts <= ALERT_SECONDS
    assert result.resolved <= RESOLVE_SECONDS


def test_the_shop_recovers_and_keeps_its_service_levels(drill, result):
    assert result.recovery <= drill.recovery
    assert [check.ok for check in result.service_levels] == [True for one in (drill.completes, drill.minimum) if one]


def test_every_invariant_holds(recording):
    invariants = recording.document("verify.json")["invariants"]
    assert invariants
    assert [one for one in invariants if one["findings"]] == []
