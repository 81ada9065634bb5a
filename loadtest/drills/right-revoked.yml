title: Somebody has revoked a right
pattern: Dead letters and replay
question: Is every event parked if the environment is at fault?
fault:
  server: leader
  begin:
    - -c
    - \connect orders
    - -c
    - REVOKE UPDATE ON stock FROM order_app
  end:
    - -c
    - \connect orders
    - -c
    - GRANT UPDATE ON stock TO order_app
symptom:
  query: max(systemic_fault{service="order",cause="rights"}) > 0
  panel: Systemic faults
alerts: [SystemicFault]
recovery: 60
holds: >-
  Events that move stock are set aside and retried, and succeed after the repair without a replay. New orders get 503
  with `Retry-After`.
without: Every event that moves stock would be parked, and its order would expire until a person replays it.
