# Where the dashboards' numbers come from.
apiVersion: 1
datasources:
  - name: Prometheus
    uid: prometheus
    type: prometheus
    url: http://prometheus:9090
    isDefault: true
    editable: false
    jsonData:
      timeInterval: 5s  # as often as Prometheus asks: shorter steps would show holes
      exemplarTraceIdDestinations: [{name: trace_id, datasourceUid: tempo}]
