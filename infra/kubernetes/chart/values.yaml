# The defaults are a development stack that tolerates the loss of one of three nodes. values-laptop.yaml and
# values-production.yaml override them; see docs/how-to/kubernetes.md. The project's services, simulators, images and
# networks are generated into files/project.yaml.

# production rejects the development passwords, and has no control room.
environment: development

# The risks that production runs with. Helm lists their names: docs/how-to/production.md.
acceptRisks: []

# A Secret with all passwords and keys: `quicksand kubernetes secret` prints one. Empty: the committed development
# passwords. The chart never generates a password, and none passes through Helm.
existingSecret: ""

# A Secret that is mounted at /certificates in the services and the tools, for TLS to external servers.
certificatesSecret: ""

# Run preflight checks on the cluster before the install. They need permission to list Namespaces and StorageClasses.
preflight: true

clusterDomain: cluster.local

# The project's own images are <prefix><name>:<tag>.
image:
  prefix: ""               # such as registry.example/team/; empty: "<project>-", as `docker compose build` names them
  tag: latest
  tags: {}                 # overrides `tag`, by image name. A pod is replaced only if its image's tag changes
  pullPolicy: IfNotPresent
  pullSecrets: []          # names of Secrets

# Overrides the third-party images of .env: {rabbitmq: .., postgres_exporter: ..} for IMAGE_RABBITMQ and so on.
images: {}

# Empty: the cluster's default. Immutable after the install. For sizes, see docs/how-to/kubernetes.md#resizing-a-volume.
storageClass: ""

# Defaults for all pods. Each component below has a `pod` with the same fields, which takes precedence.
pod:
  annotations: {}
  labels: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}
  priorityClassName: ""
  hostAliases: []
  spreadOverZones: false   # true on a cluster whose nodes all have a zone; pods are always spread over nodes
  # With fewer schedulable nodes, a member of Postgres or RabbitMQ stays Pending instead of sharing a node. Set 3 if
  # volumes can move between nodes: a drain would put two members on one node, and Kubernetes does not rebalance them.
  minNodes: 1
  lostNodeSeconds: 10      # until a stateless pod is evicted from an unreachable node; Kubernetes' default is 300

# No container has a CPU limit by default: a throttled process misses its heartbeats.

# Defaults for all services. `services` overrides them by name, and also has `replicas`: services: {NAME: {replicas: 3}}
service:
  minReplicas: 2           # service.toml's `replicas` applies if it is higher
  autoscaled: false        # true: the chart omits the replica count, so that an upgrade keeps an autoscaler's
  env: {}                  # settings, in addition to those of service.toml: docs/reference/settings.md
  envFrom: []              # secret variables, such as OTEL_EXPORTER_OTLP_HEADERS: [{secretRef: {name: telemetry}}]
  secrets: {}              # more files in /run/secrets, each with its key in the Secret
  resources:
    requests: {cpu: 100m, memory: 128Mi}  # the memory limit is service.toml's
  pod: {}
services: {}

migrations:
  # true permits a migration that is incompatible with the running version. The services are then stopped before their new
  # version starts. false: such an upgrade fails, and the running version keeps serving.
  allowDowntime: false
  # The events, effects and timers whose breaking change this upgrade may deploy. See docs/how-to/changing-events.md.
  accept: []

# HAProxy, the only entry point for clients.
edge:
  replicas: 2
  preStopSeconds: 5        # a terminating pod keeps serving this long; a cloud load balancer needs about 30 to deregister it
  balance: leastconn       # or roundrobin, source
  env: {}                  # QS_CORS_ORIGINS, and the front ends' login settings
  # The networks of an Ingress controller or another reverse proxy. For their requests, the per-client limits apply to the
  # client's address in X-Forwarded-For. Without them, all clients behind a proxy share one limit.
  trustedProxies: []
  proxyHops: 1             # how many addresses the proxies append to X-Forwarded-For; Google's load balancer appends 2
  keepAliveSeconds: 60     # idle timeout; keep it above the proxy's. It can delay a pod's termination by this long
  service:
    type: ClusterIP        # NodePort and LoadBalancer keep the client's address, and need controlRoom.enabled=false
    nodePort: null
    annotations: {}
  resources:
    requests: {cpu: 50m, memory: 64Mi}
    limits: {memory: 256Mi}
  pod: {}

ingress:
  enabled: false           # needs edge.trustedProxies
  className: ""
  host: ""
  tlsSecret: ""
  annotations: {}

# A route of the Gateway API, in addition to the Ingress or instead of it. TLS terminates at the Gateway.
httpRoute:
  enabled: false           # needs edge.trustedProxies
  parentRefs: []           # such as [{name: public, namespace: gateways}]
  hostnames: []
  requestTimeout: 0s       # disabled, because a default (Envoy Gateway: 15 s) would end streams; "" if `timeouts` is rejected
  annotations: {}

postgres:
  enabled: true            # false: an external server, in `hosts`
  hosts: []                # such as [db.example:5432]; the services find the primary among them
  members: 3               # under Patroni: a primary, a synchronous standby, and further standbys
  clients: [all]           # the networks that pg_hba.conf allows; preferably the cluster's pod CIDR
  storage: 10Gi
  backupRepository: false  # true if the Secret's key backup.conf names one; Helm reads that itself where it can
  backupStorage: 10Gi      # per member; unused if the Secret's key backup.conf names an object store
  resources:
    requests: {cpu: 500m, memory: 384Mi}  # with less, pods that start on the primary's node cause connection timeouts
    # Shared buffers take 128 MB, and each connection takes 7 MB under load.
    # generated: postgres, from services/*/service.toml by `quicksand generate`
    limits: {memory: 1536Mi}
    # end of generated
  pod: {}

rabbitmq:
  enabled: true            # false: an external broker, in `host`
  host: ""
  managementUrl: ""        # the external broker's management API, for verify and doctor
  members: 3               # each hosts a replica of every quorum queue
  storage: 5Gi
  resources:
    requests: {cpu: 200m, memory: 256Mi}
    limits: {memory: 896Mi}   # the memory alarm blocks publishers at 512 MiB
  pod: {}

redis:
  enabled: true            # false: an external server, in `host`
  host: ""
  resources:
    requests: {cpu: 20m, memory: 32Mi}
    limits: {memory: 128Mi}   # maxmemory is 64 MiB
  pod: {}

# Simulators of third-party systems: services/*/simulator.toml. Each is one pod with one volume.
simulators:
  enabled: true
  env: {}                  # by simulator: {NAME: {VARIABLE: value}}
  storage: 2Gi
  pod: {}

# In development only.
controlRoom:
  enabled: true
  resources:
    requests: {cpu: 20m, memory: 96Mi}
    limits: {memory: 384Mi}
  pod: {}

# The jobs, `helm test`, and commands that `quicksand` runs in the cluster.
tools:
  env: {}
  verify:                  # a CronJob that checks the invariants while the system serves
    schedule: ""           # such as "*/5 * * * *"; empty: none
    since: 15m             # the window: several times the period
    arguments: []          # more options of `verify`, such as --explained and --overdue
  resources:
    requests: {cpu: 50m, memory: 128Mi}
    limits: {memory: 512Mi}
  pod: {}

# The bundled Prometheus, Alertmanager and Pushgateway.
monitoring:
  enabled: true
  prometheusUrl: http://127.0.0.1:8082    # external URLs, for the links in alerts
  alertmanagerUrl: http://127.0.0.1:8095
  heartbeat: false                        # send the alert Watchdog to the URL in the key heartbeat-url of existingSecret
  retention: 7d
  retentionSize: 1GB
  storage: 2Gi                            # for Prometheus
  smallStorage: 1Gi                       # for Alertmanager's silences, and again for the Pushgateway's metrics
  resources:                              # for Prometheus
    requests: {cpu: 250m, memory: 160Mi}  # with less, scrapes time out while pods start on its node, and TargetDown pages
    # generated: prometheus, from services/*/service.toml by `quicksand generate`
    limits: {memory: 448Mi}
    # end of generated
  pod: {}

# For the Prometheus Operator, in addition to the bundled Prometheus or instead of it.
prometheusOperator:
  podMonitor: false
  prometheusRule: false
  labels: {}               # must match your Prometheus' podMonitorSelector and ruleSelector
  runbooksUrl: ""          # external URL of docs/runbooks: an alert links to <runbooksUrl>/<alert>.md

grafana:
  enabled: true            # needs monitoring.enabled
  dashboards: true         # ConfigMaps with the label grafana_dashboard, which another Grafana's sidecar also discovers
  url: http://127.0.0.1:8094  # external URL of this Grafana or yours: alerts link to its dashboards
  resources:
    requests: {cpu: 20m, memory: 256Mi}
    limits: {memory: 512Mi}
  pod: {}

# A pod accepts connections only from pods that share one of its Compose networks. The edge accepts all.
networkPolicy:
  enabled: true
  metricsFrom: []          # peers that may scrape, such as [{namespaceSelector: {matchLabels: {name: monitoring}}}]
