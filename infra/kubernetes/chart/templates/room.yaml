{{- if include "quicksand.hasControlRoom" . }}
{{- $project := include "quicksand.project" . | fromYaml }}
{{- $room := get $project.components $project.room }}
{{- $it := dict "root" . "name" $project.room }}
{{- $nodes := include "quicksand.members" (dict "name" "postgres" "members" .Values.postgres.members) | replace " " "," }}
{{- $env := merge (dict "POSTGRES_NODES" $nodes "INSTANCES_SUFFIX" "-pods" "EDGE_METRICS_URL" "http://edge-metrics:8404") (include "quicksand.addresses" . | fromYaml) $room.env }}
# It has no token for Kubernetes, so it injects only the faults that go over the network.
apiVersion: apps/v1
kind: Deployment
{{ include "quicksand.metadata" $it }}
spec:
  replicas: 1
  revisionHistoryLimit: 3
  strategy: {type: Recreate}  # one fault at a time
  selector:
    matchLabels: {{- include "quicksand.selector" $it | nindent 6 }}
  template:
    {{- include "quicksand.pod" (merge (dict "user" 10001 "networks" $room.networks "values" .Values.controlRoom.pod "graceSeconds" 60) $it) | nindent 4 }}
      containers:
        - {{- include "quicksand.container" (merge (dict "image" (include "quicksand.image" $it) "resources" .Values.controlRoom.resources "env" $env) $it) | nindent 10 }}
          args: {{ toJson $room.args }}
          ports: [{name: http, containerPort: 8080}]
          readinessProbe:  # it serves only loopback host names
            httpGet: {path: /room/healthz, port: http, httpHeaders: [{name: Host, value: localhost}]}
            timeoutSeconds: 5
          volumeMounts:
            - {name: secrets, mountPath: /run/secrets, readOnly: true}
            {{- if include "quicksand.hasSidecar" . }}
            - {name: certificates, mountPath: /certificates, readOnly: true}
            {{- end }}
            - {name: scratch, mountPath: /var/tmp}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {{- include "quicksand.secretsVolume" (merge (dict "root" .) $room) | nindent 10 }}
        {{- if include "quicksand.hasSidecar" . }}
        - {{- include "quicksand.certificatesVolume" . | nindent 10 }}
        {{- end }}
        - {name: scratch, emptyDir: {}}
        - {name: tmp, emptyDir: {}}
{{- include "quicksand.serviceObject" (merge (dict "ports" (dict "http" 8080)) $it) }}
{{- end }}
