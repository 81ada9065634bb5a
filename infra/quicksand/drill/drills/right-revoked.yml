title: Somebody has revoked a privilege
pattern: Dead letters and replay
question: Is every event parked if the environment is at fault?
fault:
  server: leader
  begin:
    - -c
    - \connect $ENTRY_DATABASE
    - -c
    - REVOKE INSERT, UPDATE ON $TABLE FROM $ENTRY_app
  end:
    - -c
    - \connect $ENTRY_DATABASE
    - -c
    - GRANT INSERT, UPDATE ON $TABLE TO $ENTRY_app
symptom:
  query: max(systemic_fault{service="$ENTRY",cause="rights"}) > 0
  panel: Systemic faults
alerts: [SystemicFault]
recovery: 60
holds: >-
  Events that need the privilege are set aside and retried, and succeed after the repair without a replay. New $SUBJECTS
  get 503 with `Retry-After`.
without: Every such event would be parked, and its $SUBJECT would wait until an operator replays it.
