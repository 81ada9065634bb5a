title: The mail server rejects the shop's sender address
pattern: Retry with backoff and jitter
question: Does every email arrive after the repair, although the server called its rejection permanent?
fault: {simulator: mailsink, faults: {Sender: {ErrorCode: 550, Probability: 100}}}
symptom:
  query: max(effects_oldest_age_seconds{kind="mail"}) > 5
  panel: Oldest pending effect
alerts: [EffectsStalled]
recovery: 30
stand_in: true
holds: >-
  Only a rejection of the recipient or the message is final. After a rejection of the sender or an exhausted quota, the
  email is retried. Invariant 5 fails the drill if one email has failed for this reason, or has not arrived.
without: Every email would fail permanently until somebody notices.
