# Payments at Stripe: docs/how-to/payments.md. Add this file to COMPOSE_FILE, and name the keys' directory in STRIPE_SECRETS.
services:
  payment:
    environment:
      QS_PROVIDER: stripe
      QS_EFFECT_TIMEOUT_SECONDS: "10"  # a confirmation waits for the card's bank
      QS_EFFECT_LEASE_SECONDS: "15"
      # Without a value: passed on only if the shell or .env sets it.
      QS_STRIPE_RETURN_URL:
      QS_STRIPE_API_BASE:
      QS_STRIPE_SEARCH:
    secrets: [stripe_api_key, {source: stripe_webhook_secret, target: webhook_secret}]

  # For `verify` and `reconcile`.
  tools:
    environment:
      STRIPE_LEDGER_KEY_FILE: /run/secrets/stripe_ledger_key
      STRIPE_LEDGER_URL:
      PROVIDER_REPLACED: "true"
    secrets: [stripe_ledger_key]
  production-risks: {build: {args: {PROVIDER_REPLACED: "true"}}}

secrets:
  stripe_api_key: {file: "${STRIPE_SECRETS:?name the directory of Stripe's keys: docs/how-to/payments.md}/api_key"}
  stripe_webhook_secret: {file: "${STRIPE_SECRETS}/webhook_secret"}
  stripe_ledger_key: {file: "${STRIPE_SECRETS}/ledger_key"}
