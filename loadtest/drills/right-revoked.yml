# Amends infra/quicksand/drill/drills/right-revoked.yml.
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
holds: >-
  Events that move stock are set aside and retried, and succeed after the repair without a replay. New orders get 503
  with `Retry-After`.
without: Every event that moves stock would be parked, and its order would expire until an operator replays it.
