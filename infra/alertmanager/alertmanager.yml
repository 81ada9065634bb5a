# Where alerts go: as mails to whoever is on call, at the same mail server as the shop's own. The address of that server
# is the container's; natively another takes its place.

global:
  smtp_smarthost: mail:1025
  smtp_from: alerts@quicksand.example
  smtp_require_tls: false         # the simulated mail server has none
  resolve_timeout: 1m

route:
  receiver: on-call
  group_by: [alertname, severity]
  group_wait: 10s                 # what one cause raises within this time is one mail
  group_interval: 1m
  repeat_interval: 4h

# A page already says it: what is only worth a ticket is not mailed beside it.
inhibit_rules:
  - source_matchers: [severity = page]
    target_matchers: [severity = ticket]
    equal: [alertname]
  # A service that has paused on purpose consumes nothing. The mail names the cause, not these consequences.
  - source_matchers: [alertname = SystemicFault]
    target_matchers: ['alertname =~ "BrokerConnectionDown|PartitionWithoutHolder|OutboxStalled|EffectsStalled"']
    equal: [service]

receivers:
  - name: on-call
    email_configs:
      - to: on-call@quicksand.example
        send_resolved: true
