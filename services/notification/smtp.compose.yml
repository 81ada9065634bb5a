# A real mail server: docs/how-to/email.md. Add this file to COMPOSE_FILE, and write the settings into .env.
services:
  notification:
    environment:
      QS_SMTP_HOST: ${QS_SMTP_HOST:?name your mail server in .env, see docs/how-to/email.md}
      QS_SMTP_PORT: ${QS_SMTP_PORT:-587}
      QS_SMTP_TLS: ${QS_SMTP_TLS:-true}
      QS_EFFECT_TIMEOUT_SECONDS: ${QS_EFFECT_TIMEOUT_SECONDS:-10}  # includes connecting and logging in
      QS_EFFECT_LEASE_SECONDS: ${QS_EFFECT_LEASE_SECONDS:-15}
      # Without a value: passed on only if the shell or .env sets it.
      QS_MAIL_ANSWER_SECONDS:
      QS_MAIL_RETRY_SECONDS:
      QS_MAIL_FROM:
      QS_MAIL_REPLY_TO:
      QS_SMTP_USER:
      QS_SMTP_TLS_MODE:
      QS_SMTP_CA_FILE:
      QS_SMTP_EHLO_NAME:
      QS_SMTP_MAX_CONNECTIONS:
      QS_EFFECT_RATE_PER_SECOND:
    secrets: [smtp_password]

  # `verify` must not look for the emails at the simulator.
  tools: &replaced
    environment: {MAILSINK_REPLACED: "true"}
  room: *replaced
  production-risks: {build: {args: {MAILSINK_REPLACED: "true"}}}

secrets:
  smtp_password: {file: "${SMTP_PASSWORD_FILE:-infra/compose/shared-secret.production}"}  # the default is empty
