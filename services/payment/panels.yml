# This service's own panels on the dashboard "Services". The overview is grafana/boards/overview.yml.
- title: Disputes
  normal: Rare. Answer each in the provider's dashboard. A lost one is a chargeback.
  unit: suffix:/s
  queries: sum by (event) (rate(payment_disputes_total[$__rate_interval]))
  colours: {opened: warning, won: good, lost: bad}
