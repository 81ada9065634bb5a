title: Drills
question: Which fault is injected, which alerts fire, and how long does the recovery take?
panels:
  - title: Drill phases
    normal: Empty, unless a drill runs. Its fault lasts until the symptom and the alerts were seen.
    unit: none
    kind: state-timeline
    queries: max by (drill) (drill_phase)
    states: {0: ["-", transparent], 1: [broken, bad], 2: [recovering, warning], 3: [alerts ending, good]}
    size: [12, 9]
    needs: a drill
  - title: Alert history
    normal: None before a drill. Its alerts fire during the fault, and until their windows have passed.
    unit: none
    kind: state-timeline
    queries: max by (alertname) (ALERTS{alertstate="firing",severity!="none"})
    states: {0: ["-", transparent], 1: [firing, bad]}
    size: [12, 9]
    needs: an alert
  - title: Event throughput
    normal: Two lines that follow the load. During a fault consumed falls, and afterwards it catches up.
    unit: suffix:/s
    queries:
      published: sum(rate(messages_published_total{result="confirmed"}[$__rate_interval]))
      consumed: sum(rate(messages_processed_total{result="ok"}[$__rate_interval]))
    size: [12, 9]
  - title: Detection and recovery times
    normal: The symptom comes before the alerts. Both count from the fault's start, and the others from its end.
    unit: s
    kind: table
    queries: max by (drill, seen) (drill_seen_after_seconds)
    columns: {drill: Drill, seen: Observation, Value: After}
    size: [7, 9]
    needs: a drill
  - title: Drill results
    normal: All passed when they ran last.
    unit: none
    kind: state-timeline
    queries: min by (drill) (drill_passed)
    states: {0: [failed, bad], 1: [passed, good]}
    size: [5, 9]
    needs: a drill
