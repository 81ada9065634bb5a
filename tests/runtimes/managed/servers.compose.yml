# Servers as a cloud hands them over: only TLS, with one administrator each, and nothing else. They are a project of their
# own in the stack's networks. The ports on the loopback are for the administrator.
x-server: &server
  user: "999:999"
  volumes: ["${TLS}:/tls:ro"]
  tmpfs: [/tmp]
  ulimits: {nofile: 16384}
  stop_signal: SIGKILL

x-patient: &patient {interval: 2s, retries: 150}

services:
  db:
    <<: *server
    image: ${IMAGE_POSTGRES}
    environment: {PGDATA: /tmp/data}
    entrypoint:
      - sh
      - -ec
      - |
        initdb --no-sync --auth-local=trust --auth-host=reject
        echo 'hostssl all all samenet scram-sha-256' >> /tmp/data/pg_hba.conf
        echo "CREATE ROLE admin LOGIN CREATEROLE CREATEDB PASSWORD '${PASSWORD}'" | postgres --single
        install -m 600 /tls/db.pem /tmp/tls.pem
        exec postgres --listen_addresses='*' --max_connections=200 --ssl=on --ssl_cert_file=/tmp/tls.pem --ssl_key_file=/tmp/tls.pem
    networks: [data]
    ports: ["127.0.0.1:${DB_PORT}:5432"]
    healthcheck: {<<: *patient, test: [CMD, pg_isready]}

  mq:
    <<: *server
    image: ${IMAGE_RABBITMQ}
    environment:
      RABBITMQ_CONFIG_FILE: /tmp/rabbitmq.conf
      RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: +sbwt none +sbwtdcpu none +sbwtdio none
    entrypoint:
      - sh
      - -ec
      - |
        cat > /tmp/rabbitmq.conf <<END
        default_user = admin
        default_pass = ${PASSWORD}
        listeners.tcp = none
        listeners.ssl.default = 5671
        ssl_options.certfile = /tls/mq.pem
        ssl_options.keyfile = /tls/mq.pem
        ssl_options.cacertfile = /tls/ca.pem
        ssl_options.verify = verify_peer
        ssl_options.fail_if_no_peer_cert = true
        management.ssl.port = 15671
        management.ssl.certfile = /tls/mq.pem
        management.ssl.keyfile = /tls/mq.pem
        END
        exec rabbitmq-server
    networks: [broker]
    ports: ["127.0.0.1:${MQ_PORT}:15671"]
    healthcheck: {<<: *patient, test: [CMD, bash, -c, ": < /dev/tcp/127.0.0.1/5671"]}

  cache:
    <<: *server
    image: ${IMAGE_REDIS}
    entrypoint: >-
      redis-server --port 0 --tls-port 6379 --tls-cert-file /tls/cache.pem --tls-key-file /tls/cache.pem --tls-auth-clients no
      --requirepass ${PASSWORD} --dir /tmp
    networks: [data]
    ports: ["127.0.0.1:${CACHE_PORT}:6379"]
    healthcheck: {<<: *patient, test: [CMD, bash, -c, ": < /dev/tcp/127.0.0.1/6379"]}

networks:
  data: {name: "${STACK}_data", external: true}
  broker: {name: "${STACK}_broker", external: true}
