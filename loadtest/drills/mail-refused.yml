title: The mail server rejects every email
pattern: Retry with backoff and jitter
question: Is an email lost after a temporary rejection?
button: Reject all emails
seen: Emails wait at notification, and are sent later.
fault: {simulator: mailsink, faults: {Recipient: {ErrorCode: 451, Probability: 100}}}
symptom:
  query: max(effects_oldest_age_seconds{kind="mail"}) > 5
  panel: Oldest pending effect
alerts: [EffectsStalled]
recovery: 30
stand_in: true
holds: An email is a row in the notification service's database, and is retried with exponential backoff.
without: The email would be dropped, or retried so often that the server blocks the sender.
