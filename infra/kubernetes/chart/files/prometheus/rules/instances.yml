groups:
  - name: instances
    rules:
      # The instances that Prometheus asks, whether they answer or not.
      - record: service:up:count
        expr: count by (service) (up{job="services"})
