# The tests' release. A simulator is one pod with a local volume, so its place decides which faults also stop payments.
simulators:
  pod: {nodeSelector: {kubernetes.io/hostname: node-3}}
# Three nodes share two cores, so a request is only a weight. The primary must win against pods that start.
postgres:
  resources: {requests: {cpu: 900m}}
tools:
  resources: {requests: {cpu: 20m}}
service:
  resources: {requests: {cpu: 50m}}
