# Generated from services/*/*.toml and the Compose files by `quicksand generate`.
name: quicksand
room: room
images: {python: 'python:3.15.2-slim-trixie', postgres: 'postgres:17.12-trixie', debian: 'debian:13.6-slim', rabbitmq: 'rabbitmq:4.3.7-management',
  redis: 'redis:8.2.11', haproxy: 'haproxy:3.2.26', prometheus: 'prom/prometheus:v3.13.5', alertmanager: 'prom/alertmanager:v0.33.1',
  pushgateway: 'prom/pushgateway:v1.11.1', grafana: 'grafana/grafana:12.4.15', tempo: 'grafana/tempo:2.7.2', postgres_exporter: 'prometheuscommunity/postgres-exporter:v0.18.1',
  redis_exporter: 'oliver006/redis_exporter:v1.69.0-alpine', mailpit: 'axllent/mailpit:v1.30.5'}
services:
  order:
    networks: [edge, broker, data, tracing]
    env: {QS_HTTP_HOST: 0.0.0.0, QS_HTTP_PORT: '8080', QS_INTERNAL_PORT: '8081', QS_TOKEN_KEYS_FILE: /token-keys/token_keys.json,
      QS_PAYMENT_URL: 'http://edge-internal:8081', QS_NOTIFICATION_URL: 'http://edge-internal:8081'}
    secrets: {database_password: postgres.order_app, broker_password: rabbitmq.order, redis_password: redis.order}
    optionalSecrets: {}
    replicas: 1
    resources:
      limits: {memory: 256Mi}
    migration:
      networks: [data]
      secrets: {owner_password: postgres.order_owner}
  payment:
    networks: [edge, broker, data, tracing, provider]
    env: {QS_HTTP_HOST: 0.0.0.0, QS_HTTP_PORT: '8080', QS_INTERNAL_PORT: '8081', QS_TOKEN_KEYS_FILE: /token-keys/token_keys.json,
      QS_PROVIDER_URL: 'http://provider:8080'}
    secrets: {database_password: postgres.payment_app, broker_password: rabbitmq.payment, redis_password: redis.payment}
    optionalSecrets: {webhook_secret: provider.webhook_secret}
    replicas: 1
    resources:
      limits: {memory: 256Mi}
    migration:
      networks: [data]
      secrets: {owner_password: postgres.payment_owner}
  notification:
    networks: [edge, broker, data, tracing, mail]
    env: {QS_HTTP_HOST: 0.0.0.0, QS_HTTP_PORT: '8080', QS_INTERNAL_PORT: '8081', QS_TOKEN_KEYS_FILE: /token-keys/token_keys.json,
      QS_SMTP_HOST: mail, QS_SMTP_PORT: '1025', QS_MAIL_SIMULATOR_HOST: mail}
    secrets: {database_password: postgres.notification_app, broker_password: rabbitmq.notification, redis_password: redis.notification}
    optionalSecrets: {}
    replicas: 1
    resources:
      limits: {memory: 256Mi}
    migration:
      networks: [data]
      secrets: {owner_password: postgres.notification_owner}
simulators:
  provider:
    networks: [provider, monitoring]
    env: {QS_HTTP_HOST: 0.0.0.0, QS_HTTP_PORT: '8080', QS_DATA_DIR: /data, QS_PUBLIC_URL: 'http://localhost:8091', QS_WEBHOOK_URL: 'http://payment:8080/payments/webhooks'}
    secrets: {}
    optionalSecrets: {webhook_secret: provider.webhook_secret}
    builtImage: provider
    user: 10001
    urlVariable: PROVIDER_URL
    ports: {http: 8080}
    ready: /healthz
    metrics: true
    memory: 160Mi
    volume: /data
  mail:
    networks: [mail, monitoring]
    env: {MP_DATABASE: /data/mailpit.db, MP_MAX_MESSAGES: '0', MP_DISABLE_VERSION_CHECK: 'true', MP_ENABLE_CHAOS: 'true',
      QS_HTTP_HOST: 0.0.0.0, QS_HTTP_PORT: '8025', QS_SMTP_PORT: '1025', QS_DATA_DIR: /data}
    secrets: {}
    optionalSecrets: {}
    thirdPartyImage: mailpit
    user: 10001
    urlVariable: MAILSINK_URL
    ports: {http: 8025, smtp: 1025}
    ready: /readyz
    metrics: false
    memory: 160Mi
    volume: /data
components:
  postgres-1:
    networks: [data, consensus]
    env: {PATRONI_NAME: postgres-1, PATRONI_POSTGRESQL_CONNECT_ADDRESS: 'postgres-1:5432', PATRONI_RESTAPI_CONNECT_ADDRESS: 'postgres-1:8008',
      POSTGRES_PEERS: 'postgres-2:8009', PATRONI_ETCD3_HOSTS: 'etcd:2379', BACKUP_CONF: infra/compose/backup.conf}
    secrets: {order_app: postgres.order_app, order_owner: postgres.order_owner, payment_app: postgres.payment_app, payment_owner: postgres.payment_owner,
      notification_app: postgres.notification_app, notification_owner: postgres.notification_owner, verifier: postgres.verifier,
      replicator: postgres.replicator, rewinder: postgres.rewinder, exporter: postgres.exporter, patroni: patroni.api, backup_conf: backup.conf}
    optionalSecrets: {}
  postgres-2:
    networks: [data, consensus]
    env: {PATRONI_NAME: postgres-2, PATRONI_POSTGRESQL_CONNECT_ADDRESS: 'postgres-2:5432', PATRONI_RESTAPI_CONNECT_ADDRESS: 'postgres-2:8008',
      POSTGRES_PEERS: 'postgres-1:8009', PATRONI_ETCD3_HOSTS: 'etcd:2379', BACKUP_CONF: infra/compose/backup.conf}
    secrets: {order_app: postgres.order_app, order_owner: postgres.order_owner, payment_app: postgres.payment_app, payment_owner: postgres.payment_owner,
      notification_app: postgres.notification_app, notification_owner: postgres.notification_owner, verifier: postgres.verifier,
      replicator: postgres.replicator, rewinder: postgres.rewinder, exporter: postgres.exporter, patroni: patroni.api, backup_conf: backup.conf}
    optionalSecrets: {}
  rabbitmq:
    networks: [broker]
    env: {HOME: /var/lib/rabbitmq, RABBITMQ_CONF_ENV_FILE: /dev/null, RUNNING_UNDER_SYSTEMD: 'true', RABBITMQ_NODENAME: rabbit@rabbitmq,
      RABBITMQ_LOGS: '-', RABBITMQ_CONFIG_FILES: /etc/quicksand/*.conf, RABBITMQ_ADVANCED_CONFIG_FILE: /etc/quicksand/advanced.config,
      RABBITMQ_ENABLED_PLUGINS_FILE: /etc/quicksand/enabled_plugins, RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: +sbwt none +sbwtdcpu
        none +sbwtdio none, RABBITMQ_SCHEDULER_BIND_TYPE: u}
    secrets: {monitor_password: rabbitmq.monitor}
    optionalSecrets: {}
    args: [rabbitmq-server]
  redis:
    networks: [data]
    env: {}
    secrets: {redis: redis.default, redis_exporter: redis.exporter, user-order: redis.order, user-payment: redis.payment,
      user-notification: redis.notification}
    optionalSecrets: {}
    args:
    - sh
    - -ec
    - |
      secret() { head -n 1 /run/secrets/$$1 | tr -d '\r\n' | sed 's/[\\"]/\\&/g'; }
      service() { printf 'user %s on ">%s" ~%s:* %s\n' $$1 "$$(secret user-$$1)" $$1 "$$(cat /etc/redis/rights)"; }
      exec redis-server /etc/redis/redis.conf - <<END
      bind * -::*
      dir /etc/redis
      requirepass "$$(secret redis)"
      $$(for file in /run/secrets/user-*; do [ ! -e $$file ] || service $${file##*/user-}; done)
      user exporter on ">$$(secret redis_exporter)" -@all +ping +info +config|get +slowlog +latency
      END
  prometheus:
    networks: [edge, broker, data, monitoring, visitors]
    env: {GOMAXPROCS: '1'}
    secrets: {}
    optionalSecrets: {}
    args: [--config.file=/etc/prometheus/prometheus.yml, --storage.tsdb.path=/prometheus, --storage.tsdb.retention.time=7d,
      --storage.tsdb.retention.size=1GB, --enable-feature=exemplar-storage, '--web.external-url=http://127.0.0.1:', --web.user-assets=/etc/prometheus/rules]
  alertmanager:
    networks: [monitoring]
    env: {GOMAXPROCS: '1'}
    secrets: {}
    optionalSecrets: {heartbeat_url: heartbeat-url}
    args: [--config.file=/etc/alertmanager/alertmanager.yml, --storage.path=/alertmanager, --cluster.listen-address=, '--web.external-url=http://127.0.0.1:']
  pushgateway:
    networks: [monitoring]
    env: {GOMAXPROCS: '1'}
    secrets: {}
    optionalSecrets: {}
    args: [--persistence.file=/pushgateway/metrics]
  grafana:
    networks: [monitoring]
    env: {GF_AUTH_ANONYMOUS_ENABLED: 'true', GF_AUTH_ANONYMOUS_ORG_ROLE: Viewer, GF_SECURITY_ADMIN_PASSWORD: '$__file{/run/secrets/admin}',
      GF_ANALYTICS_REPORTING_ENABLED: 'false', GF_ANALYTICS_CHECK_FOR_UPDATES: 'false', GF_ANALYTICS_CHECK_FOR_PLUGIN_UPDATES: 'false',
      GF_PLUGINS_PREINSTALL_DISABLED: 'true', GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/quicksand/dashboards/overview.json,
      GF_LOG_MODE: console}
    secrets: {admin: grafana.admin}
    optionalSecrets: {}
  tempo:
    networks: [tracing, monitoring]
    env: {}
    secrets: {}
    optionalSecrets: {}
    args: [-config.file=/etc/tempo/tempo.yml]
  postgres-exporter-1:
    networks: [data, monitoring]
    env: {GOMAXPROCS: '1', DATA_SOURCE_URI: 'postgres-1:5432/postgres?sslmode=disable', DATA_SOURCE_USER: exporter, DATA_SOURCE_PASS_FILE: /run/secrets/password}
    secrets: {password: postgres.exporter}
    optionalSecrets: {}
    args: [--collector.database_wraparound]
  postgres-exporter-2:
    networks: [data, monitoring]
    env: {GOMAXPROCS: '1', DATA_SOURCE_URI: 'postgres-2:5432/postgres?sslmode=disable', DATA_SOURCE_USER: exporter, DATA_SOURCE_PASS_FILE: /run/secrets/password}
    secrets: {password: postgres.exporter}
    optionalSecrets: {}
    args: [--collector.database_wraparound]
  redis-exporter:
    networks: [data, monitoring]
    env: {GOMAXPROCS: '1', REDIS_ADDR: 'redis://redis:6379', REDIS_USER: exporter}
    secrets: {password: redis.exporter}
    optionalSecrets: {}
    command: [sh, -ec, REDIS_PASSWORD="$$(head -n 1 /run/secrets/password | tr -d "\r\n")" exec /redis_exporter]
  room:
    networks: [visitors, broker, data, monitoring, hands]
    env: {RUNTIME: reached, QUICKSAND_SECRETS: /run/secrets, EDGE_URL: 'http://edge:8080', PROVIDER_URL: 'http://provider:8080',
      MAILSINK_URL: 'http://mail:8025', MANAGEMENT_URL: 'http://rabbitmq:15672', AMQP_ADDRESS: 'rabbitmq:5672', POSTGRES_PRIMARY: 'postgres-1:5432',
      POSTGRES_REPLICA: 'postgres-2:5432', PROMETHEUS_URL: 'http://prometheus:9090', PUSHGATEWAY_URL: 'http://pushgateway:9091',
      ROOM_HOST: 0.0.0.0, ROOM_PORT: '8080', ROOM_JOURNAL: /var/tmp/control-room-fault.json, REDIS_ADDRESS: 'redis:6379',
      EDGE_METRICS_URL: 'http://edge:8404', ROOM_OPTIONAL: 'grafana:3000 loadtest:8089'}
    secrets: {postgres/verifier: postgres.verifier, rabbitmq/monitor: rabbitmq.monitor, postgres/order_owner: postgres.order_owner,
      rabbitmq/topology: rabbitmq.topology, redis/default: redis.default, patroni/api: patroni.api}
    optionalSecrets: {tokens/signing_key.json: tokens.signing_key.json}
    args: [python, -m, quicksand.control_room]
  loadtest:
    networks: [visitors]
    env: {LOCUST_HOST: 'http://edge:8080'}
    secrets: {}
    optionalSecrets: {}
    args: [locust, -f, ../infra/quicksand/load/web.py, --master]
  loadtest-worker:
    networks: [visitors]
    env: {TOKEN_SIGNING_KEY: /run/secrets/signing_key.json}
    secrets: {}
    optionalSecrets: {signing_key.json: tokens.signing_key.json}
    args: [locust, -f, ../infra/quicksand/load/web.py, --worker, --master-host, loadtest]
  tools:
    networks: [visitors, broker, data, monitoring]
    env: {RUNTIME: remote, QUICKSAND_SECRETS: /run/secrets, EDGE_URL: 'http://edge:8080', PROVIDER_URL: 'http://provider:8080',
      MAILSINK_URL: 'http://mail:8025', MANAGEMENT_URL: 'http://rabbitmq:15672', AMQP_ADDRESS: 'rabbitmq:5672', POSTGRES_PRIMARY: 'postgres-1:5432',
      POSTGRES_REPLICA: 'postgres-2:5432', PROMETHEUS_URL: 'http://prometheus:9090', PUSHGATEWAY_URL: 'http://pushgateway:9091',
      LOAD_METRICS_HOST: 0.0.0.0, LOAD_METRICS_PORT: '9646', QS_HTTP_PORT: '8080', QS_INTERNAL_PORT: '8081'}
    secrets: {postgres/verifier: postgres.verifier, rabbitmq/monitor: rabbitmq.monitor, order/database_password: postgres.order_app,
      order/broker_password: rabbitmq.order, order/redis_password: redis.order, payment/database_password: postgres.payment_app,
      payment/broker_password: rabbitmq.payment, payment/redis_password: redis.payment, notification/database_password: postgres.notification_app,
      notification/broker_password: rabbitmq.notification, notification/redis_password: redis.notification}
    optionalSecrets: {tokens/signing_key.json: tokens.signing_key.json}
    command: [python, -m, quicksand.cli.container]
  topology:
    networks: [broker]
    env: {PYTHONPATH: '/opt/service:/infra', QS_MANAGEMENT_URL: 'http://rabbitmq:15672'}
    secrets: {order_password: rabbitmq.order, payment_password: rabbitmq.payment, notification_password: rabbitmq.notification,
      topology_password: rabbitmq.topology, monitor_password: rabbitmq.monitor}
    optionalSecrets: {}
    args: [python, -m, quicksand.topology, apply, --wait-seconds, '150', --users, /rendered/users.json]
  edge:
    networks: [edge, visitors]
    env: {EDGE_BIND: '0.0.0.0:8080', EDGE_INTERNAL_BIND: '0.0.0.0:8081', EDGE_METRICS_BIND: '0.0.0.0:8404', EDGE_VISITOR_TOKEN: visitor,
      EDGE_SERVICES: 'order,payment,notification', EDGE_PROBE: /orders, EDGE_ROOM: 'room:8080 resolvers docker init-addr none',
      PROVIDER_PORT: '8091', MAIL_PORT: '8092'}
    secrets: {}
    optionalSecrets: {}
    args: [haproxy, -db, -f, /etc/edge/haproxy.cfg, -f, /etc/edge/front.cfg, -f, /etc/edge/compose.cfg]
edgeDirectories:
  edge:
    mountPath: /etc/edge
    files: [front.cfg, haproxy.cfg, kubernetes.cfg, pages/away.html, pages/docs.html, pages/docs.js, pages/openapi.json, pages/style.css,
      visitor]
  frontend-storefront:
    mountPath: /services/storefront/public
    files: [404.html, api.js, dom.js, format.js, icon.svg, index.html, intentions.js, login.js, main.js, style.css, views/checkout.js,
      views/events.js, views/items.js, views/notices.js, views/order.js, views/orders.js, views/pages.js]
hostPorts: {PROVIDER_PORT: '8091', MAIL_PORT: '8092', MAIL_SMTP_PORT: '8093'}
developmentSecrets:
  backup.conf: |
    # Settings for pgBackRest, such as a repository in S3. Copy this file, edit the copy, and set BACKUP_CONF in .env to its
    # path: docs/how-to/backups.md. As it is, it sets nothing, and the backups stay on this host.

    # [global]
    # repo1-type=s3
    # repo1-s3-endpoint=s3.example
    # repo1-s3-region=eu-central-1
    # repo1-s3-bucket=my-backups
    # repo1-path=/quicksand
    # repo1-s3-key=...
    # repo1-s3-key-secret=...
    # repo1-cipher-type=aes-256-cbc
    # repo1-cipher-pass=...
  erlang.cookie: dev-only-erlang-cookie
  grafana.admin: |
    dev-only-grafana-admin
  patroni.api: |
    dev-only-patroni-api
  postgres.exporter: |
    dev-only-postgres-exporter
  postgres.notification_app: |
    dev-only-postgres-notification-app
  postgres.notification_owner: |
    dev-only-postgres-notification-owner
  postgres.order_app: |
    dev-only-postgres-order-app
  postgres.order_owner: |
    dev-only-postgres-order-owner
  postgres.payment_app: |
    dev-only-postgres-payment-app
  postgres.payment_owner: |
    dev-only-postgres-payment-owner
  postgres.replicator: |
    dev-only-postgres-replicator
  postgres.rewinder: |
    dev-only-postgres-rewinder
  postgres.verifier: |
    dev-only-postgres-verifier
  provider.webhook_secret: |
    dev-only-shared-secret
  rabbitmq.monitor: |
    dev-only-rabbitmq-monitor
  rabbitmq.notification: |
    dev-only-rabbitmq-notification
  rabbitmq.order: |
    dev-only-rabbitmq-order
  rabbitmq.payment: |
    dev-only-rabbitmq-payment
  rabbitmq.topology: |
    dev-only-rabbitmq-topology
  redis.default: |
    dev-only-redis-default
  redis.exporter: |
    dev-only-redis-exporter
  redis.notification: |
    dev-only-redis-notification
  redis.order: |
    dev-only-redis-order
  redis.payment: |
    dev-only-redis-payment
  token-keys.token_keys.json: |
    {
      "keys": [
        {
          "kty": "EC",
          "crv": "P-256",
          "x": "eXCuiBKAGPPver-5BYIb-UdurDuFrga4w8WvAP0lCFc",
          "y": "Iz3QVBIBV1A9Q4oS3-Px36k6hD4zZFI6LzAAYOMpnhs",
          "kid": "dev-only-1",
          "alg": "ES256",
          "use": "sig"
        }
      ]
    }
  tokens.signing_key.json: |
    {
      "kty": "EC",
      "crv": "P-256",
      "x": "eXCuiBKAGPPver-5BYIb-UdurDuFrga4w8WvAP0lCFc",
      "y": "Iz3QVBIBV1A9Q4oS3-Px36k6hD4zZFI6LzAAYOMpnhs",
      "d": "9Tfz9y5Zfm0pNRaXeZq5iWKN3ZyE8kRQ7DwgVlYwS9U",
      "kid": "dev-only-1",
      "alg": "ES256",
      "use": "sig"
    }
risks:
  provider-simulator:
    means: no card is charged, and the token tok_ok buys anything
    repair: add services/payment/stripe.compose.yml to COMPOSE_FILE, see docs/how-to/payments.md
    services: [payment]
    usedWith: {QS_PROVIDER: simulator}
  mail-simulator:
    means: no email reaches a customer
    repair: add services/notification/smtp.compose.yml to COMPOSE_FILE, see docs/how-to/email.md
    services: [notification]
    usedWith: {QS_SMTP_HOST: mail}
  unlimited-reservations:
    means: one account can reserve all stock without paying
    repair: set QS_MAX_UNPAID_UNITS=10
    services: [order]
    variable: QS_MAX_UNPAID_UNITS
  local-backups: {means: the backups are lost with the databases' disk, repair: 'set BACKUP_CONF=FILE, see docs/how-to/backups.md'}
  plain-text: {means: passwords and data travel between hosts unencrypted, repair: 'set QS_DATABASE_TLS=true and the like,
      see docs/how-to/external-servers.md'}
  no-receiver: {means: alerts page nobody, repair: 'add a [receiver], see docs/how-to/alerts.md'}
  no-heartbeat: {means: a dead Prometheus pages nobody, repair: 'set HEARTBEAT_URL_FILE=FILE, see docs/how-to/production.md'}
tls: {QS_DATABASE_HOSTS: QS_DATABASE_TLS, QS_BROKER_HOST: QS_BROKER_TLS, QS_REDIS_HOST: QS_REDIS_TLS, QS_SMTP_HOST: QS_SMTP_TLS}
thisHost: localhost|127\.[0-9.]+|host\.docker\.internal
backupRepository: (?m)^\s*repo[0-9]+-(host\s*=|path\s*=|type\s*=\s*(azure|gcs|s3|sftp))
