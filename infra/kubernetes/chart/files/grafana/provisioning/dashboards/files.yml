# Every dashboard in grafana/dashboards; a changed file shows within seconds.
apiVersion: 1
providers:
  - name: quicksand
    type: file
    allowUiUpdates: false
    updateIntervalSeconds: 10
    options: {path: /etc/quicksand/dashboards}
