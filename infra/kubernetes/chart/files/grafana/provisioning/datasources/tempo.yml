# Traces; it answers where the Compose profile `tracing` runs (docs/how-to/tracing.md).
apiVersion: 1
datasources:
  - name: Tempo
    uid: tempo
    type: tempo
    url: http://tempo:3200
    editable: false
    jsonData:
      nodeGraph: {enabled: true}
