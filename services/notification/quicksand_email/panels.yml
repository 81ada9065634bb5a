# This service's own panels on the dashboard "Services".
- title: Emails
  normal: Nearly all are sent. A failed one was permanently rejected; `quicksand resend --dry-run` shows why.
  unit: suffix:emails/s
  queries: sum by (result) (rate(emails_total[$__rate_interval]))
  colours: {sent: good, failed: bad}
  stacked: true
- title: Ignored email requests
  normal: About 0. Each had the subject, kind, key and variables of an earlier email. A further email needs another key.
  unit: suffix:/s
  queries:
    duplicates: sum(rate(email_duplicates_total[$__rate_interval]))
