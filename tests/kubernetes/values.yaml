# The tests' release. A simulator is one pod with a local volume, so its place decides which faults also stop payments.
simulators:
  pod: {nodeSelector: {kubernetes.io/hostname: node-3}}
