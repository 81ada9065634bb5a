# Generated from services/*/service.toml by `quicksand generate`. For development: a saved file is copied into the
# containers of its service, which then restart.
#   docker compose -f docker-compose.yml -f infra/compose/watch.yml watch
x-watched: &watched
  read_only: false  # Docker copies nothing into a read-only root
  stop_signal: SIGKILL  # draining takes seconds, and a service loses nothing without it
  user: nobody  # older engines copy files only for a user who has a name
  build: {args: {OWNER: nobody}}

services:
  order:
    <<: *watched
    develop:
      watch:
        - {action: sync+restart, path: services/order/order, target: /opt/service/order}
        - {action: sync+restart, path: services/chassis/chassis, target: /opt/service/chassis}
  payment:
    <<: *watched
    develop:
      watch:
        - {action: sync+restart, path: services/payment/payment, target: /opt/service/payment}
        - {action: sync+restart, path: services/payment/quicksand_payment, target: /opt/service/quicksand_payment}
        - {action: sync+restart, path: services/chassis/chassis, target: /opt/service/chassis}
  notification:
    <<: *watched
    develop:
      watch:
        - {action: sync+restart, path: services/notification/notification, target: /opt/service/notification}
        - {action: sync+restart, path: services/notification/quicksand_email, target: /opt/service/quicksand_email}
        - {action: sync+restart, path: services/chassis/chassis, target: /opt/service/chassis}
