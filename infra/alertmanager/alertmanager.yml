# Where alerts go: to the table [receiver] of quicksand.toml. Without it, as email to the simulator that has an SMTP port.
# Without that, only Alertmanager's page shows them.

global:
  # generated: smtp, from services/*/simulator.toml by `quicksand generate`
  smtp_smarthost: mail:1025
  smtp_from: alerts@quicksand.example
  smtp_require_tls: false
  # end of generated
  resolve_timeout: 1m

route:
  receiver: on-call
  group_by: [alertname, severity]
  group_wait: 10s                 # what one cause raises within this time is sent together
  group_interval: 1m
  repeat_interval: 4h
  routes:
    - matchers: [alertname = Watchdog, severity = none]
      receiver: heartbeat
      group_wait: 0s
      group_interval: 10s         # repeats are sent only at multiples of this
      repeat_interval: 50s

# An alert that pages is not sent again with the lower severity.
inhibit_rules:
  - source_matchers: [severity = page]
    target_matchers: [severity = ticket]
    equal: [alertname]
  # A service that has paused on purpose consumes nothing. The message names the cause, not these consequences.
  - source_matchers: [alertname = SystemicFault]
    target_matchers: ['alertname =~ "BrokerConnectionDown|PartitionWithoutHolder|OutboxStalled|EffectsStalled"']
    equal: [service]

receivers:
  # Without a heartbeat URL, the native runtime and the Helm chart remove the webhook.
  - name: heartbeat
    webhook_configs: [{url_file: /run/secrets/heartbeat_url, send_resolved: false}]
  - name: on-call
    # generated: receiver, from quicksand.toml by `quicksand generate`
    email_configs: [{"to": "on-call@quicksand.example", "send_resolved": true}]
    # end of generated
