# For production: your images, your passwords, your servers and your Prometheus. Copy this file, and fill in what is empty.
# To keep a bundled server, remove its line, and its settings in service.env.
environment: production
existingSecret: quicksand  # quicksand kubernetes secret ~/quicksand-secrets | kubectl apply --server-side -n NAMESPACE -f -
certificatesSecret: ""     # one with the key ca.pem, if a private CA has signed your servers' certificates

image:
  prefix: ""               # registry.example/team/
  tag: latest              # a version, or a commit
  tags: {postgres: ""}     # of a bundled Postgres, so that a new `tag` does not restart it; change it when you add a service

pod: {spreadOverZones: true, minNodes: 3}

service:
  minReplicas: 3
  env:                     # docs/how-to/external-servers.md, docs/how-to/login.md
    QS_DATABASE_TLS: "true"
    QS_BROKER_TLS: "true"
    QS_BROKER_PORT: "5671"
    QS_REDIS_TLS: "true"
  resources:
    requests: {cpu: 500m, memory: 256Mi}
services: {}               # the addresses and secrets of the third parties that the simulators stood in for, and what Helm asks for

postgres: {enabled: false, hosts: []}
rabbitmq: {enabled: false, host: "", managementUrl: ""}
redis: {enabled: false, host: ""}
simulators: {enabled: false}

edge:
  replicas: 3
  preStopSeconds: 30
  trustedProxies: []       # the network of the Ingress controller's pods
ingress: {enabled: true, className: "", host: "", tlsSecret: ""}  # or httpRoute: docs/how-to/kubernetes.md#load-balancers

monitoring: {enabled: false}
grafana: {enabled: false}
prometheusOperator: {podMonitor: true, prometheusRule: true}
networkPolicy:
  metricsFrom: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}}]
