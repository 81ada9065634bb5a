{{- $dashboards := dict }}
{{- range $path, $_ := .Files.Glob "files/grafana/dashboards/*.json" }}
{{- $_ := set $dashboards (print "dashboard-" (base $path | trimSuffix ".json" | lower | replace "_" "-")) $path }}
{{- end }}
{{- if or .Values.grafana.enabled .Values.grafana.dashboards }}
{{- range $name, $path := $dashboards }}
---
apiVersion: v1
kind: ConfigMap
{{ include "quicksand.metadata" (dict "root" $ "name" $name "labels" ($.Values.grafana.dashboards | ternary (dict "grafana_dashboard" "1") dict)) }}
data:
  {{ base $path }}: {{ $.Files.Get $path | quote }}
{{- end }}
{{- end }}

{{- if .Values.grafana.enabled }}
{{- $it := dict "root" . "name" "grafana" }}
{{- $grafana := (include "quicksand.project" . | fromYaml).components.grafana }}
{{- $provisioning := dict }}
{{- range $path, $_ := .Files.Glob "files/grafana/provisioning/*/*" }}
{{- $_ := set $provisioning (trimPrefix "files/grafana/provisioning/" $path) ($.Files.Get $path) }}
{{- end }}
{{- /* As under Compose: anybody who reaches it may view, and it sends no telemetry. */}}
{{- $env := merge (dict "GF_SERVER_ROOT_URL" .Values.grafana.url) $grafana.env }}
---
apiVersion: v1
kind: ConfigMap
{{ include "quicksand.metadata" $it }}
data:
  {{- range $path, $content := $provisioning }}
  {{ replace "/" "." $path }}: {{ quote $content }}
  {{- end }}
---
# It keeps no state: the dashboards and data sources are provisioned.
apiVersion: apps/v1
kind: Deployment
{{ include "quicksand.metadata" $it }}
spec:
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels: {{- include "quicksand.selector" $it | nindent 6 }}
  template:
    {{- include "quicksand.pod" (merge (dict "user" 472 "networks" $grafana.networks "values" .Values.grafana.pod "config" (toJson $provisioning)) $it) | nindent 4 }}
      containers:
        - {{- include "quicksand.container" (merge (dict "image" (include "quicksand.thirdPartyImage" $it) "resources" .Values.grafana.resources "env" $env) $it) | nindent 10 }}
          ports: [{name: http, containerPort: 3000}]
          startupProbe: {httpGet: {path: /api/health, port: http}, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 300}
          livenessProbe: {httpGet: {path: /api/health, port: http}, periodSeconds: 10, timeoutSeconds: 10, failureThreshold: 6}
          readinessProbe: {httpGet: {path: /api/health, port: http}, periodSeconds: 10, timeoutSeconds: 10}
          volumeMounts:
            - {name: secrets, mountPath: /run/secrets, readOnly: true}
            - {name: provisioning, mountPath: /etc/grafana/provisioning, readOnly: true}
            - {name: dashboards, mountPath: /etc/quicksand/dashboards, readOnly: true}
            - {name: data, mountPath: /var/lib/grafana}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {{- include "quicksand.secretsVolume" (merge (dict "root" .) $grafana) | nindent 10 }}
        - name: provisioning
          configMap:
            name: grafana
            items:
              {{- range $path, $_ := $provisioning }}
              - {key: {{ replace "/" "." $path }}, path: {{ $path }}}
              {{- end }}
        - name: dashboards
          projected:
            sources:
              {{- range $name, $_ := $dashboards }}
              - configMap: {name: {{ $name }}}
              {{- end }}
        - {name: data, emptyDir: {}}
        - {name: tmp, emptyDir: {}}
{{- include "quicksand.serviceObject" (merge (dict "ports" (dict "http" 3000)) $it) }}
{{- end }}
