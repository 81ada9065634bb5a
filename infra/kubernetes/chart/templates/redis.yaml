{{- if .Values.redis.enabled }}
{{- $components := (include "quicksand.project" . | fromYaml).components }}
{{- $exporter := get $components "redis-exporter" }}
{{- $it := dict "root" . "name" "redis" }}
{{- $files := (.Files.Glob "files/redis/*").AsSecrets }}
---
apiVersion: v1
kind: ConfigMap
{{ include "quicksand.metadata" $it }}
binaryData: {{- $files | nindent 2 }}
---
# A cache, without a volume: the services work without it.
apiVersion: apps/v1
kind: Deployment
{{ include "quicksand.metadata" $it }}
spec:
  replicas: 1
  revisionHistoryLimit: 3
  strategy: {type: Recreate}  # with two at once, an entry could be invalidated in one and read from the other
  selector:
    matchLabels: {{- include "quicksand.selector" $it | nindent 6 }}
  template:
    {{- include "quicksand.pod" (merge (dict "user" 999 "networks" $components.redis.networks "values" .Values.redis.pod "config" $files) $it) | nindent 4 }}
      containers:
        - {{- include "quicksand.container" (merge (dict "image" (include "quicksand.thirdPartyImage" $it) "resources" .Values.redis.resources) $it) | nindent 10 }}
          args: {{- toYaml $components.redis.args | nindent 12 }}
          ports: [{name: redis, containerPort: 6379}]
          readinessProbe: {tcpSocket: {port: redis}, periodSeconds: 3, timeoutSeconds: 5}
          volumeMounts:
            - {name: config, mountPath: /etc/redis, readOnly: true}
            - {name: secrets, mountPath: /run/secrets, readOnly: true}
            - {name: tmp, mountPath: /tmp}
        {{- if include "quicksand.isScraped" . }}
        - {{- include "quicksand.container" (dict "root" . "name" "exporter" "image" (include "quicksand.thirdPartyImage" (dict "root" . "name" "redis_exporter"))
                "resources" (include "quicksand.smallResources" "64Mi" | fromYaml) "env" (merge (dict "REDIS_ADDR" "redis://127.0.0.1:6379") $exporter.env)) | nindent 10 }}
          command: {{ toJson $exporter.command }}
          ports: [{name: metrics, containerPort: 9121}]
          volumeMounts: [{name: exporter-secrets, mountPath: /run/secrets, readOnly: true}]
        {{- end }}
      volumes:
        - {name: config, configMap: {name: redis}}
        - {{- include "quicksand.secretsVolume" (merge (dict "root" .) $components.redis) | nindent 10 }}
        - {{- include "quicksand.secretsVolume" (merge (dict "root" . "volumeName" "exporter-secrets") $exporter) | nindent 10 }}
        - {name: tmp, emptyDir: {medium: Memory}}
{{- include "quicksand.serviceObject" (merge (dict "ports" (dict "redis" 6379)) $it) }}
{{- end }}
