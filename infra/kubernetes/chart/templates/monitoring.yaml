{{- /* One pod with a volume at /NAME and a Service. root, name, port, args, resources, storage
       account     its ServiceAccount, if it has one
       configMaps  by name, each with `data` and `mountPath`
       secrets     the Secret's keys by file name, if it needs any */}}
{{- define "quicksand.monitoringServer" }}
{{- $component := get (include "quicksand.project" .root | fromYaml).components .name }}
{{- range $name, $configMap := .configMaps }}
---
apiVersion: v1
kind: ConfigMap
{{ include "quicksand.metadata" (dict "root" $.root "name" $name) }}
data: {{- $configMap.data | nindent 2 }}
{{- end }}
---
apiVersion: apps/v1
kind: StatefulSet
{{ include "quicksand.metadata" . }}
spec:
  replicas: 1
  ordinals: {start: 1}
  serviceName: {{ .name }}
  podManagementPolicy: Parallel  # else a pod that never gets ready blocks the upgrade that corrects it
  revisionHistoryLimit: 3
  selector:
    matchLabels: {{- include "quicksand.selector" . | nindent 6 }}
  template:
    {{- include "quicksand.pod" (dict "root" .root "name" .name "user" 65534 "networks" $component.networks "values" .root.Values.monitoring.pod "stateful" true "account" .account "config" (toJson .configMaps)) | nindent 4 }}
      containers:
        - {{- include "quicksand.container" (dict "root" .root "name" .name "image" (include "quicksand.thirdPartyImage" .) "resources" .resources "env" $component.env) | nindent 10 }}
          args: {{- toYaml .args | nindent 12 }}
          ports: [{name: http, containerPort: {{ .port }}}]
          startupProbe: {httpGet: {path: /-/ready, port: http}, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 300}
          livenessProbe: {httpGet: {path: /-/healthy, port: http}, periodSeconds: 10, timeoutSeconds: 10, failureThreshold: 6}
          readinessProbe: {httpGet: {path: /-/ready, port: http}, periodSeconds: 10, timeoutSeconds: 10}
          volumeMounts:
            - {name: data, mountPath: /{{ .name }}}
            {{- range $name, $configMap := .configMaps }}
            - {name: {{ $name }}, mountPath: {{ $configMap.mountPath }}, readOnly: true}
            {{- end }}
            {{- if .secrets }}
            - {name: secrets, mountPath: /run/secrets, readOnly: true}
            {{- end }}
      {{- with .configMaps }}
      volumes:
        {{- range $name, $_ := . }}
        - {name: {{ $name }}, configMap: {name: {{ $name }}}}
        {{- end }}
        {{- if $.secrets }}
        - {{- include "quicksand.secretsVolume" (pick $ "root" "secrets") | nindent 10 }}
        {{- end }}
      {{- end }}
  volumeClaimTemplates:
    - {{- include "quicksand.claim" (dict "root" .root "set" .name "name" "data" "size" .storage) | nindent 6 }}
{{- include "quicksand.serviceObject" (dict "root" .root "name" .name "ports" (dict "http" .port)) }}
{{- end }}

{{- /* The Jobs that wait for a rollout use this account, too. */}}
{{- include "quicksand.account" (dict "root" . "name" "workload-reader" "rules" `- {apiGroups: [apps], resources: [deployments, statefulsets], verbs: [get, list]}
- {apiGroups: [""], resources: [pods], verbs: [get, list]}`) }}

{{- if include "quicksand.isScraped" . }}
{{- $it := dict "root" . "name" "workload-exporter" }}
---
# Its metrics let the alerts tell a rollout from a lost instance.
apiVersion: apps/v1
kind: Deployment
{{ include "quicksand.metadata" $it }}
spec:
  replicas: 1
  minReadySeconds: 15  # until Prometheus has found and scraped the new pod
  revisionHistoryLimit: 3
  strategy:
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  selector:
    matchLabels: {{- include "quicksand.selector" $it | nindent 6 }}
  template:
    {{- include "quicksand.pod" (merge (dict "user" 10001 "networks" (list "monitoring") "values" .Values.monitoring.pod "account" "workload-reader") $it) | nindent 4 }}
      containers:
        - {{- include "quicksand.container" (dict "root" . "name" "exporter" "image" (include "quicksand.image" (dict "root" . "name" "tools")) "resources" (include "quicksand.pythonResources" "96Mi" | fromYaml)) | nindent 10 }}
          command: [python, -m, quicksand.runtimes.kubernetes.in_cluster.workloads]
          ports: [{name: metrics, containerPort: 8080}]
          startupProbe: {httpGet: {path: /healthz, port: metrics}, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 150}
          livenessProbe: {httpGet: {path: /healthz, port: metrics}, periodSeconds: 10, timeoutSeconds: 10, failureThreshold: 6}
          readinessProbe: {httpGet: {path: /healthz, port: metrics}, periodSeconds: 10, timeoutSeconds: 10}
{{- end }}

{{- if .Values.monitoring.enabled }}
{{- $values := .Values.monitoring }}
{{- $config := .Files.Get "files/prometheus/prometheus.yml" | fromYaml }}
{{- $_ := set $config.global.external_labels "grafana_url" (trimSuffix "/" .Values.grafana.url) }}
{{- $_ := set $config "rule_files" (list "/etc/rules/*.yml") }}
{{- include "quicksand.account" (dict "root" . "name" "prometheus" "rules" `- {apiGroups: [""], resources: [pods], verbs: [list, watch]}`) }}
{{- /* The route prefix keeps the paths inside the cluster, whatever path an external URL has. The user assets are the runbooks. */}}
{{- include "quicksand.monitoringServer" (dict "root" . "name" "prometheus" "port" 9090 "account" "prometheus"
      "resources" $values.resources "storage" $values.storage
      "configMaps" (dict
        "prometheus" (dict "mountPath" "/etc/prometheus" "data" (dict "prometheus.yml" (toYaml $config) | toYaml))
        "prometheus-rules" (dict "mountPath" "/etc/rules" "data" (.Files.Glob "files/prometheus/rules/*").AsConfig))
      "args" (list
        "--config.file=/etc/prometheus/prometheus.yml"
        "--storage.tsdb.path=/prometheus"
        (print "--storage.tsdb.retention.time=" $values.retention)
        (print "--storage.tsdb.retention.size=" $values.retentionSize)
        "--enable-feature=exemplar-storage"
        (print "--web.external-url=" $values.prometheusUrl)
        "--web.route-prefix=/"
        "--web.user-assets=/etc/rules")) }}
{{- $alerting := (.Files.Glob "files/alertmanager/*").AsConfig | fromYaml }}
{{- $secrets := dict }}
{{- if $values.heartbeat }}
{{- $_ := required "monitoring.heartbeat needs existingSecret, with the URL in its key heartbeat-url" .Values.existingSecret }}
{{- $secrets = (include "quicksand.project" . | fromYaml).components.alertmanager.optionalSecrets }}
{{- else }}
{{- $_ := set $alerting "alertmanager.yml" (regexReplaceAll ".*/run/secrets/heartbeat_url.*\n" (get $alerting "alertmanager.yml") "") }}
{{- end }}
{{- include "quicksand.monitoringServer" (dict "root" . "name" "alertmanager" "port" 9093 "secrets" $secrets
      "resources" (include "quicksand.smallResources" "96Mi" | fromYaml) "storage" $values.smallStorage
      "configMaps" (dict "alertmanager" (dict "mountPath" "/etc/alertmanager" "data" (toYaml $alerting)))
      "args" (list
        "--config.file=/etc/alertmanager/alertmanager.yml"
        "--storage.path=/alertmanager"
        "--cluster.listen-address="
        (print "--web.external-url=" $values.alertmanagerUrl)
        "--web.route-prefix=/")) }}
{{- include "quicksand.monitoringServer" (dict "root" . "name" "pushgateway" "port" 9091
      "resources" (include "quicksand.smallResources" "64Mi" | fromYaml) "storage" $values.smallStorage
      "args" (list "--persistence.file=/pushgateway/metrics")) }}
{{- end }}
