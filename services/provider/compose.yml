# The simulated payment provider. docker-compose.yml includes this file. Its paths are relative to infra/compose.
services:

  provider:
    extends: {file: common.yml, service: built}
    image: ${COMPOSE_PROJECT_NAME}-provider
    build: {args: {SERVICE: provider}}
    hostname: provider
    environment:
      QS_HTTP_HOST: 0.0.0.0
      QS_HTTP_PORT: "8080"
      QS_DATA_DIR: /data
      QS_PUBLIC_URL: http://${SIMULATOR_HOST:-localhost}:${PROVIDER_PORT}
      # Any instance, by DNS. Through the edge it would need another network.
      QS_WEBHOOK_URL: http://payment:8080/payments/webhooks
    volumes: ["provider-data:/data"]
    networks: [provider, monitoring]
    ports: ["127.0.0.1:${PROVIDER_PORT}:8080"]
    mem_limit: 160m
    healthcheck: {test: [CMD, sh, /health, "10", bash, /probe, --repeat, "http://127.0.0.1:8080/healthz"], retries: 5}

networks:
  provider:  # payment is the only service on this network

volumes:
  provider-data:
