groups:
  - name: instances
    rules:
      # The instances that Prometheus scrapes, whether they respond or not.
      - record: service:up:count
        expr: count by (service) (up{job="services"})
