# The defaults: a stack for development on three nodes, of which any one may be lost. values-laptop.yaml and
# values-production.yaml change them; docs/how-to/kubernetes.md is the manual. files/project.yaml has what follows from the
# project's own declarations: its services, simulators, images and networks.

# production rejects the development passwords, and has no control room.
environment: development

# A Secret with all passwords and keys: `quicksand kubernetes secret` prints one. Empty: the committed development
# passwords. The chart never makes up a password, and none passes through Helm.
existingSecret: ""

# A Secret whose keys the services and the tools see as files in /certificates, for TLS to external servers.
certificatesSecret: ""

# Look at the cluster before anything is installed. It needs the permission to list Namespaces and StorageClasses.
preflight: true

clusterDomain: cluster.local

# The project's own images are <prefix><name>:<tag>.
image:
  prefix: ""               # such as registry.example/team/; empty: "<project>-", as `docker compose build` names them
  tag: latest
  tags: {}                 # by name, in place of `tag`. A pod is replaced only if its image's tag changes
  pullPolicy: IfNotPresent
  pullSecrets: []          # names

# Third-party images, in place of those in .env: {rabbitmq: .., postgres_exporter: ..} for IMAGE_RABBITMQ and so on.
images: {}

# Empty: the cluster's default. It is fixed at the install; for the sizes, see docs/how-to/kubernetes.md#resizing-a-volume.
storageClass: ""

# For every pod. Each component below has a `pod` with the same fields, which takes precedence.
pod:
  annotations: {}
  labels: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}
  priorityClassName: ""
  spreadOverZones: false   # true on a cluster whose nodes all have a zone; pods are always spread over nodes
  # With fewer schedulable nodes, a member of Postgres or RabbitMQ waits rather than share a node with another. Set 3 where
  # volumes can move: a drain would leave two members on one node, and nothing moves them apart again.
  minNodes: 1
  lostNodeSeconds: 10      # a pod without a volume leaves an unreachable node after this long; Kubernetes' default is 300

# No container has a CPU limit by default: a throttled process misses its heartbeats.

# For every service. `services` has the same fields by name, and `replicas`: services: {NAME: {replicas: 3}}
service:
  minReplicas: 2           # service.toml's `replicas` counts if it is higher
  autoscaled: false        # true: the chart sets no number of replicas, so that an upgrade does not undo an autoscaler
  env: {}                  # settings, beside those of service.toml: docs/reference/settings.md
  envFrom: []              # secret variables, such as OTEL_EXPORTER_OTLP_HEADERS: [{secretRef: {name: telemetry}}]
  secrets: {}              # more files in /run/secrets, each with its key in the Secret
  resources:
    requests: {cpu: 100m, memory: 128Mi}  # the memory limit is service.toml's
  pod: {}
services: {}

migrations:
  # true permits a migration that the running version cannot work with. The services are then stopped before their new
  # version starts. false: such an upgrade fails, and the running version keeps serving.
  allowDowntime: false

# HAProxy, the one way in.
edge:
  replicas: 2
  preStopSeconds: 5        # a stopping pod serves this long; a cloud's load balancer needs about 30 to take it out
  balance: leastconn       # or roundrobin, source
  env: {}                  # QS_CORS_ORIGINS, and what the front ends need for a login
  # The networks of an Ingress controller or another proxy in front. For their requests, the limits per client apply to the
  # client's address in X-Forwarded-For. Without them, all clients behind a proxy share one limit.
  trustedProxies: []
  proxyHops: 1             # how many addresses the proxies append to X-Forwarded-For; Google's load balancer appends 2
  keepAliveSeconds: 60     # of an idle connection: more than the proxy's. A stopping pod may wait this long for it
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

# A route of the Gateway API, beside the Ingress or in its place. TLS ends at the Gateway.
httpRoute:
  enabled: false           # needs edge.trustedProxies
  parentRefs: []           # such as [{name: public, namespace: gateways}]
  hostnames: []
  requestTimeout: 0s       # none, or a gateway's default would end streams; "" for a gateway that rejects `timeouts`
  annotations: {}

postgres:
  enabled: true            # false: an external server, in `hosts`
  hosts: []                # such as [db.example:5432]; the services find the primary among them
  members: 3               # under Patroni: a primary, a synchronous standby, and further standbys
  clients: [all]           # the networks that pg_hba.conf admits; better the cluster's pod network
  storage: 10Gi
  backupStorage: 10Gi      # of each member; unused if the Secret's key backup.conf names an object store
  resources:
    requests: {cpu: 500m, memory: 384Mi}  # with less, pods that start beside the primary make its connections time out
    # 128 MB are shared, and each connection takes 7 MB under load.
    # generated: postgres, from services/*/service.toml by `quicksand generate`
    limits: {memory: 1536Mi}
    # end of generated
  pod: {}

rabbitmq:
  enabled: true            # false: an external broker, in `host`
  host: ""
  managementUrl: ""        # of the external broker, for verify and doctor
  members: 3               # each has a member of every quorum queue
  storage: 5Gi
  resources:
    requests: {cpu: 200m, memory: 256Mi}
    limits: {memory: 896Mi}   # it blocks publishers at 512 MiB
  pod: {}

redis:
  enabled: true            # false: an external server, in `host`
  host: ""
  resources:
    requests: {cpu: 20m, memory: 32Mi}
    limits: {memory: 128Mi}   # it keeps 64 MiB at most
  pod: {}

# Of third-party systems: services/*/simulator.toml. Each is one pod with one volume.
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
  resources:
    requests: {cpu: 50m, memory: 128Mi}
    limits: {memory: 512Mi}
  pod: {}

# The bundled Prometheus, Alertmanager and Pushgateway.
monitoring:
  enabled: true
  prometheusUrl: http://127.0.0.1:8082    # where a browser finds them: the links of alerts begin with these
  alertmanagerUrl: http://127.0.0.1:8095
  retention: 7d
  retentionSize: 1GB
  storage: 2Gi                            # of Prometheus
  smallStorage: 1Gi                       # of each of the other two: silences, and pushed metrics
  resources:                              # of Prometheus
    requests: {cpu: 50m, memory: 160Mi}
    # generated: prometheus, from services/*/service.toml by `quicksand generate`
    limits: {memory: 448Mi}
    # end of generated
  pod: {}

# For the Prometheus Operator, beside the bundled Prometheus or in its place.
prometheusOperator:
  podMonitor: false
  prometheusRule: false
  labels: {}               # by which your Prometheus selects them
  runbooksUrl: ""          # where a browser finds docs/runbooks: an alert links to <runbooksUrl>/<alert>.md

grafana:
  enabled: true            # needs monitoring.enabled
  dashboards: true         # ConfigMaps with the label grafana_dashboard, which another Grafana's sidecar finds, too
  url: http://127.0.0.1:8094  # where a browser finds this Grafana or yours: alerts link to its dashboards
  resources:
    requests: {cpu: 20m, memory: 256Mi}
    limits: {memory: 448Mi}
  pod: {}

# A pod accepts connections only from pods that share one of its Compose networks, and the edge from anywhere.
networkPolicy:
  enabled: true
  metricsFrom: []          # peers that may scrape, such as [{namespaceSelector: {matchLabels: {name: monitoring}}}]
