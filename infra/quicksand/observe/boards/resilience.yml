title: Resilience
question: Which dependency fails or is slow, and do the circuit breakers, bulkheads and retries contain it?
panels:
  - title: Circuit breakers
    normal: Closed. An open breaker sends no calls, and a half-open one sends a few probes.
    unit: none
    kind: state-timeline
    queries:
      "{{service}} to {{dependency}}": >-
        max by (service, dependency) (2 * circuit_breaker_state{state="open",service=~"$service"} or
        circuit_breaker_state{state="half_open",service=~"$service"})
    states: {0: [closed, good], 1: [half-open, warning], 2: [open, bad]}
  - title: Dependency calls
    normal: >-
      ok. Calls with the result open or full were not sent, because of the circuit breaker or the bulkhead. A breaker that
      keeps tripping has a dependency that is down, or fails in part.
    unit: suffix:/s
    queries:
      ok: sum(rate(guarded_calls_total{service=~"$service",result="ok"}[$__rate_interval]))
      "{{dependency}} {{result}}": >-
        sum by (dependency, result) (rate(guarded_calls_total{service=~"$service",result!="ok"}[$__rate_interval]))
      breaker trips: sum(rate(circuit_breaker_transitions_total{service=~"$service",to="open"}[$__rate_interval]))
    colours: {trips: bad}
    size: [16, 8]
  - title: Dependency latency
    normal: The p95 of the calls to external systems. At the timeout, the dependency hangs.
    unit: s
    queries: >-
      histogram_quantile(0.95, sum by (service, kind, le)
      (rate(effect_call_duration_seconds_bucket{service=~"$service"}[$__rate_interval])))
    needs: a service with effects, and $SUBJECTS
  - title: Oldest pending effect
    normal: >-
      A few seconds. Calls to external systems wait in the database, so an outage loses none. An effect with a deadline is
      given up then, and the others never are.
    unit: s
    queries: max by (service, kind) (effects_oldest_age_seconds{service=~"$service"})
    steps: {~: good, 30: bad}
    needs: a service with effects
  - title: Bulkhead utilisation
    normal: Far below 100 %. At 100 %, calls to that dependency wait and are then rejected. Other dependencies are not affected.
    unit: percentunit
    queries:
      "{{service}} to {{dependency}}": >-
        max by (service, dependency) (bulkhead_in_use{service=~"$service"} / bulkhead_limit{service=~"$service"})
    steps: {~: good, 1: bad}
    maximum: 1
rows:
  Retries:
    - title: Effect attempts
      normal: Follows the load, without retry. stale is the response to an attempt that a newer one has replaced.
      unit: suffix:/s
      queries:
        "{{service}} {{kind}}": sum by (service, kind) (rate(effect_calls_total{service=~"$service",result="done"}[$__rate_interval]))
        "{{kind}} {{result}}": sum by (kind, result) (rate(effect_calls_total{service=~"$service",result!="done"}[$__rate_interval]))
      needs: a service with effects
    - title: Retry amplification
      normal: 1 call for each effect that succeeds. Above 2, most of the dependency's load is retries.
      unit: none
      queries: >-
        sum by (service, kind) (rate(effect_calls_total{service=~"$service",result=~"done|retry"}[$__rate_interval]))
        / (sum by (service, kind) (rate(effect_calls_total{service=~"$service",result="done"}[$__rate_interval])) > 0)
      steps: {~: good, 2: bad}
      needs: a service with effects, and $SUBJECTS
    - title: Retries
      normal: Few. no_budget is a retry that was not made, because retries would have exceeded a tenth of the calls.
      unit: suffix:/s
      queries: sum by (dependency, result) (rate(guard_retries_total{service=~"$service"}[$__rate_interval]))
      colours: {made: warning}
  Webhooks:
    - title: Incoming webhooks
      normal: handled, and a few duplicates. unverified means a wrong secret or a forgery. The sender retries those that failed.
      unit: suffix:/s
      queries:
        handled: sum(rate(webhooks_total{service=~"$service",result="handled"}[$__rate_interval])) or vector(0)
        "{{sender}} {{result}}": sum by (sender, result) (rate(webhooks_total{service=~"$service",result!="handled"}[$__rate_interval]))
      colours: {handled: good, ignored: neutral, unconfigured: bad, unverified: bad, malformed: warning, oversized: warning}
      size: [24, 7]
  Limits and fallbacks:
    - title: Bulkhead queue
      normal: 0 calls wait for a slot.
      unit: none
      queries:
        "{{service}} to {{dependency}}": max by (service, dependency) (bulkhead_waiting{service=~"$service"})
    - title: Rate-limited calls
      normal: None. After a dependency has rejected a call for its rate limit, the service slows its calls down.
      unit: suffix:/s
      queries:
        "{{service}} to {{dependency}}": sum by (service, dependency) (rate(effect_rate_limited_total{service=~"$service"}[$__rate_interval]))
      needs: a service with effects
  Faults:
    - title: Systemic faults
      normal: Running. A service pauses an activity while its environment is broken, and its log names the cause.
      unit: none
      kind: state-timeline
      queries: max by (service, activity) (systemic_fault{service=~"$service"})
      states: {0: [running, good], 1: [paused, bad]}
      size: [12, 9]
    - title: Injected faults
      normal: Empty, unless a drill or a command injects a fault. Each is also a band behind every chart.
      unit: none
      kind: state-timeline
      queries: max by (fault, target) (faults_active) > 0
      states: {1: [active, bad]}
      size: [12, 9]
      needs: a fault
