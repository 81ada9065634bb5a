{{- range $name, $_ := (include "quicksand.project" . | fromYaml).services }}
{{- $it := dict "root" $ "name" $name }}
{{- $service := include "quicksand.service" $it | fromYaml }}
---
apiVersion: apps/v1
kind: Deployment
{{ include "quicksand.metadata" (merge (dict "labels" (dict "app.kubernetes.io/component" "service")) $it) }}
spec:
  {{- if not $service.autoscaled }}
  replicas: {{ $service.replicas }}
  {{- end }}
  minReadySeconds: 3  # until every edge has found the new pod
  revisionHistoryLimit: 3
  strategy:
    {{- if $.Values.migrations.allowDowntime }}
    type: RollingUpdate
    rollingUpdate: {maxSurge: 0, maxUnavailable: 100%}
    {{- else }}
    type: RollingUpdate
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}  # a version that never gets ready leaves the old one serving
    {{- end }}
  selector:
    matchLabels: {{- include "quicksand.selector" $it | nindent 6 }}
  template:
    {{- include "quicksand.pod" (dict "root" $ "name" $name "user" 10001 "networks" $service.networks "values" $service.pod) | nindent 4 }}
      containers:
        # It needs no preStop hook: after SIGTERM it reports that it is unready, and serves until the edge has noticed.
        - {{- include "quicksand.container" (dict "root" $ "name" $name "image" (include "quicksand.image" $it) "resources" $service.resources "env" $service.env) | nindent 10 }}
          {{- with $service.envFrom }}
          envFrom: {{- toYaml . | nindent 12 }}
          {{- end }}
          ports:
            - {name: http, containerPort: 8080}
            - {name: internal, containerPort: 8081}
          # /healthz responds while the process waits for its servers. The liveness probe allows a stall of a minute.
          startupProbe: {httpGet: {path: /healthz, port: internal}, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 150}
          livenessProbe: {httpGet: {path: /healthz, port: internal}, periodSeconds: 10, timeoutSeconds: 10, failureThreshold: 6}
          readinessProbe: {httpGet: {path: /readyz, port: internal}, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 3}
          volumeMounts:
            - {name: secrets, mountPath: /run/secrets, readOnly: true}
            - {name: token-keys, mountPath: /token-keys, readOnly: true}
            - {name: certificates, mountPath: /certificates, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {{- include "quicksand.secretsVolume" (merge (dict "root" $) $service) | nindent 10 }}
        - name: token-keys
          secret:
            secretName: {{ include "quicksand.secretName" $ }}
            items: [{key: token-keys.token_keys.json, path: token_keys.json}]
        - {{- include "quicksand.certificatesVolume" $ | nindent 10 }}
        - {name: tmp, emptyDir: {}}
{{- $ports := dict "http" 8080 "internal" 8081 }}
{{- /* Each pod's address, for the edge, which checks them itself; and one for all ready pods. */}}
{{- include "quicksand.serviceObject" (dict "root" $ "name" (print $name "-pods") "of" $name "ports" $ports "headless" true "unready" true) }}
{{- include "quicksand.serviceObject" (dict "root" $ "name" $name "ports" $ports) }}
{{- include "quicksand.disruptionBudget" $it }}
{{- end }}
