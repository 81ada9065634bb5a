title: SLO
question: Are the SLOs met, how much of the error budget is left, and how fast is it burning?
panels:
  - title: Error budget left
    normal: Above half of the budget of the last seven days. Time without data has used none. Below 0, the SLO is missed.
    unit: percentunit
    kind: stat
    queries: max by (sloth_slo) (slo:period_error_budget_remaining:ratio)
    steps: {~: bad, 0.0: warning, 0.5: good}
    size: [8, 5]
    minimum: ~
  - title: Burn rate
    normal: Below 1, over the last five minutes. At 1 the budget lasts exactly seven days. At 13.44 it loses 8 % in an hour.
    unit: none
    kind: stat
    queries: max by (sloth_slo) (slo:current_burn_rate:ratio)
    steps: {~: good, 1.0: warning, 13.44: bad}
    size: [8, 5]
  - title: Objectives
    normal: >-
      The share that must be good, over seven days. $SLOS.
    unit: percentunit
    kind: stat
    queries: max by (sloth_slo) (slo:objective:ratio)
    size: [8, 5]
    minimum: ~
  - title: Burn rate history
    normal: Below 1, over one hour. A whole hour above the dashed line pages.
    unit: none
    queries: max by (sloth_slo) (slo:sli_error:ratio_rate1h) / max by (sloth_slo) (slo:error_budget:ratio)
    steps: {~: good, 13.44: bad}
    size: [24, 8]
  - title: Violations by invariant
    normal: 0. The numbers are those of `quicksand verify`, which names each invariant and what violates it.
    unit: none
    queries:
      all: sum(verify_invariant_violations)
      "invariant {{invariant}}": max by (invariant) (verify_invariant_violations) > 0
    steps: {~: good, 1: bad}
    size: [8, 7]
    needs: verify
  - title: Invariants not fully checked
    normal: >-
      Those that need a client history, and in a live run the replica. For these, no violation is no proof. The output of
      `quicksand verify` says what was not checked.
    unit: none
    queries:
      all: sum(verify_invariant_incomplete)
      "invariant {{invariant}}": max by (invariant) (verify_invariant_incomplete) > 0
    size: [8, 7]
    needs: verify
  - title: Verification age
    normal: Below the period at which `quicksand verify --live` runs. The violations are as old as its last run.
    unit: s
    queries:
      age: time() - max(verify_last_run_timestamp_seconds)
      duration: max(verify_duration_seconds)
      oldest window with a violation: time() - min(verify_violation_window_start_timestamp_seconds > 0)
    size: [8, 7]
    needs: verify
