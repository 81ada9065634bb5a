title: Banks and staff take money back
pattern: Webhooks with polling
question: Do the shop's records follow when money moves at the provider, and the shop has not asked for it?
fault: {customer: disputing, orders: 1, disputes: 70}
symptom:
  query: sum(rate(payment_disputes_total{event="opened"}[30s])) > 0.1
  panel: Disputes
alerts: [ChargeDisputed]
recovery: 30
holds: >-
  A webhook only makes payment read the whole charge, and compare it with what is wanted. An order whose money has gone
  back, by a refund or a lost dispute, is cancelled with that reason, and its ticket is for sale again.
without: The order would stay confirmed and its ticket sold, although the money is gone.
