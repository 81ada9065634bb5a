# For kind, minikube or Docker Desktop: one node with 3 GB. It has Compose's replica counts, and tolerates no node failure.
service: {minReplicas: 1}
edge: {replicas: 1}
postgres: {members: 2, storage: 2Gi, backupStorage: 2Gi, resources: {requests: {cpu: 250m}}}
rabbitmq: {members: 1, storage: 2Gi}
