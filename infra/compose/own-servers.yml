# Generated from services/*/service.toml by `quicksand generate`. The stack on external servers:
#   OWN_SERVERS=~/servers docker compose -f docker-compose.yml -f infra/compose/own-servers.yml up --wait
# That directory has servers.env for all services, SERVICE.env for one, and certificates/.
# See docs/how-to/external-servers.md.
x-done: &done {condition: service_completed_successfully}

x-settings: &settings "${OWN_SERVERS:?name the directory of servers.env: docs/how-to/external-servers.md}/servers.env"

x-certificates: &certificates
  - type: bind
    source: ${OWN_SERVERS}/certificates
    target: /certificates
    read_only: true
    bind: {create_host_path: false}

services:
  # Disables the bundled servers, and the containers that need them.
  postgres-1: {profiles: !override [our-servers]}
  postgres-2: {profiles: !override [our-servers]}
  etcd: {profiles: !override [our-servers]}
  rabbitmq: {profiles: !override [our-servers]}
  redis: {profiles: !override [our-servers]}
  topology: {profiles: !override [our-servers]}
  postgres-exporter-1: {profiles: !override [our-servers]}
  postgres-exporter-2: {profiles: !override [our-servers]}
  redis-exporter: {profiles: !override [our-servers]}
  room: {profiles: !override [our-servers]}

  production-risks:
    build: {context: "${OWN_SERVERS}", args: {BACKUP_CONF: external, SIDECARS: ""}}

  migrate-order:
    depends_on: !override {secrets: *done}
    environment: !override {ENVIRONMENT: "${ENVIRONMENT}", ACCEPT_CONTRACTS: "${ACCEPT_CONTRACTS:-}"}
    env_file: [*settings, {path: "${OWN_SERVERS}/order.env", required: false}]
    volumes: *certificates
  order:
    depends_on: !override {migrate-order: *done}
    environment: !override
      ENVIRONMENT: "${ENVIRONMENT}"
      QS_HTTP_HOST: "0.0.0.0"
      QS_HTTP_PORT: "8080"
      QS_INTERNAL_PORT: "8081"
      QS_OTLP_ENDPOINT: "${OTLP_ENDPOINT}"
      QS_OTLP_LOGS_ENDPOINT: "${OTLP_LOGS_ENDPOINT:-}"
      QS_TOKEN_KEYS_FILE: "/token-keys/token_keys.json"
      QS_PAYMENT_URL: "http://edge:8081"
      QS_NOTIFICATION_URL: "http://edge:8081"
      QS_MAX_UNPAID_UNITS:
    env_file: [*settings, {path: "${OWN_SERVERS}/order.env", required: false}]
    volumes: *certificates

  migrate-payment:
    depends_on: !override {secrets: *done}
    environment: !override {ENVIRONMENT: "${ENVIRONMENT}", ACCEPT_CONTRACTS: "${ACCEPT_CONTRACTS:-}"}
    env_file: [*settings, {path: "${OWN_SERVERS}/payment.env", required: false}]
    volumes: *certificates
  payment:
    depends_on: !override {migrate-payment: *done, provider: {condition: service_started}}
    environment: !override
      ENVIRONMENT: "${ENVIRONMENT}"
      QS_HTTP_HOST: "0.0.0.0"
      QS_HTTP_PORT: "8080"
      QS_INTERNAL_PORT: "8081"
      QS_OTLP_ENDPOINT: "${OTLP_ENDPOINT}"
      QS_OTLP_LOGS_ENDPOINT: "${OTLP_LOGS_ENDPOINT:-}"
      QS_TOKEN_KEYS_FILE: "/token-keys/token_keys.json"
      QS_PROVIDER_URL: "http://provider:8080"
      PROVIDER_WEBHOOK_SECRET_FILE: "${PROVIDER_WEBHOOK_SECRET_FILE:-}"
    env_file: [*settings, {path: "${OWN_SERVERS}/payment.env", required: false}]
    volumes: *certificates

  migrate-notification:
    depends_on: !override {secrets: *done}
    environment: !override {ENVIRONMENT: "${ENVIRONMENT}", ACCEPT_CONTRACTS: "${ACCEPT_CONTRACTS:-}"}
    env_file: [*settings, {path: "${OWN_SERVERS}/notification.env", required: false}]
    volumes: *certificates
  notification:
    depends_on: !override {migrate-notification: *done, mail: {condition: service_started}}
    environment: !override
      ENVIRONMENT: "${ENVIRONMENT}"
      QS_HTTP_HOST: "0.0.0.0"
      QS_HTTP_PORT: "8080"
      QS_INTERNAL_PORT: "8081"
      QS_OTLP_ENDPOINT: "${OTLP_ENDPOINT}"
      QS_OTLP_LOGS_ENDPOINT: "${OTLP_LOGS_ENDPOINT:-}"
      QS_TOKEN_KEYS_FILE: "/token-keys/token_keys.json"
      QS_SMTP_HOST: "mail"
      QS_SMTP_PORT: "1025"
      QS_MAIL_SIMULATOR_HOST: "mail"
    env_file: [*settings, {path: "${OWN_SERVERS}/notification.env", required: false}]
    volumes: *certificates

  # It reads the files itself, because it needs the settings of every service at once.
  tools:
    environment: !override
      RUNTIME: "remote"
      STACK: "${COMPOSE_PROJECT_NAME}"
      QUICKSAND_SECRETS: "/run/secrets"
      EDGE_URL: "http://edge:8080"
      PROVIDER_URL: "http://provider:8080"
      MAILSINK_URL: "http://mail:8025"
      PROMETHEUS_URL: "http://prometheus:9090"
      PUSHGATEWAY_URL: "http://pushgateway:9091"
      ENVIRONMENT: "${ENVIRONMENT}"
      CONFIRM: "${CONFIRM:-}"
      LOAD_METRICS_HOST: "0.0.0.0"
      LOAD_METRICS_PORT: "9646"
      QS_HTTP_PORT: "8080"
      QS_INTERNAL_PORT: "8081"
      OWN_SERVERS: /own-servers
    volumes:
      - type: bind
        source: ${OWN_SERVERS}
        target: /own-servers
        read_only: true
        bind: {create_host_path: false}
