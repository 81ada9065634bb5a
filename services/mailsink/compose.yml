# The SMTP server. docker-compose.yml includes this file. Its paths are relative to infra/compose.
services:

  # Mailpit, or the project's own SMTP sink (services/mailsink) where IMAGE_MAILPIT names that: each reads the variables
  # that are meant for it. `verify` looks for every email that was sent, so none may be thrown away.
  mail:
    extends: {file: common.yml, service: checked}
    image: ${IMAGE_MAILPIT}
    hostname: mail
    user: "10001:10001"
    environment:
      MP_DATABASE: /data/mailpit.db
      MP_MAX_MESSAGES: "0"
      MP_DISABLE_VERSION_CHECK: "true"
      MP_ENABLE_CHAOS: "true"
      QS_HTTP_HOST: 0.0.0.0
      QS_HTTP_PORT: "8025"
      QS_SMTP_PORT: "1025"
      QS_DATA_DIR: /data
    depends_on: {secrets: {condition: service_completed_successfully}}
    volumes: ["./probe:/probe:ro", {type: volume, source: mail-data, target: /data, volume: {nocopy: true}}]
    tmpfs: [/tmp]
    networks: [mail, monitoring]
    ports: ["127.0.0.1:${MAIL_PORT}:8025", "127.0.0.1:${MAIL_SMTP_PORT}:1025"]
    # Mailpit's image has wget, the sink's has bash.
    healthcheck:
      test: [CMD, sh, /health, "10", sh, -c, "wget -q -T 3 -t 1 -O /dev/null http://127.0.0.1:8025/readyz 2> /dev/null || bash /probe --repeat http://127.0.0.1:8025/readyz"]
      retries: 5
    stop_grace_period: 30s
    mem_limit: 160m
    cpus: 1.0

  # The first job's image owns /data, so the volume belongs to the user who writes there.
  secrets:
    volumes: ["mail-data:/data"]

networks:
  mail:  # notification is the only service on this network

volumes:
  mail-data:
