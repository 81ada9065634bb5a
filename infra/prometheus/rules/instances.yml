groups:
  - name: instances
    rules:
      # The instances that Prometheus scrapes, whether they respond or not.
      - record: service:up:count
        expr: count by (service) (up{job="services"})
      # The project's services. One that was removed is not missed.
      # generated: declared, from services/*/service.toml by `quicksand generate`
      - {record: 'service:declared', expr: vector(1), labels: {service: 'order'}}
      - {record: 'service:declared', expr: vector(1), labels: {service: 'payment'}}
      - {record: 'service:declared', expr: vector(1), labels: {service: 'notification'}}
      # end of generated
