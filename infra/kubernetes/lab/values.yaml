# The chart's values in the lab, unless `quicksand up --values` sets others.

pod:
  minNodes: 3
  hostAliases: [{ip: 10.95.0.254, hostnames: [host.docker.internal]}]  # `{host}` in a service.toml: this host

# These have one pod with a local volume. On node-3, they keep running while a drill breaks another node.
simulators:
  pod: &witness {nodeSelector: {kubernetes.io/hostname: node-3}}
monitoring:
  pod: *witness

# The nodes share the host's cores, so a request is only a weight. The primary must win against pods that start.
postgres:
  resources: {requests: {cpu: 600m}}
tools:
  resources: {requests: {cpu: 20m}}
service:
  resources: {requests: {cpu: 120m}}
