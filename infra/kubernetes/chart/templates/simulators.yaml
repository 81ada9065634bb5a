{{- if .Values.simulators.enabled }}
{{- range $name, $simulator := (include "quicksand.project" . | fromYaml).simulators }}
{{- $it := dict "root" $ "name" $name }}
{{- $image := $simulator.image }}
{{- with $simulator.builtImage }}{{ $image = include "quicksand.image" (dict "root" $ "name" .) }}{{ end }}
{{- with $simulator.thirdPartyImage }}{{ $image = include "quicksand.thirdPartyImage" (dict "root" $ "name" .) }}{{ end }}
{{- $env := mergeOverwrite (dict "ENVIRONMENT" $.Values.environment) $simulator.env (get $.Values.simulators.env $name | default dict) }}
---
apiVersion: apps/v1
kind: StatefulSet
{{ include "quicksand.metadata" $it }}
spec:
  replicas: 1
  ordinals: {start: 1}
  serviceName: {{ $name }}
  podManagementPolicy: Parallel  # else a version that never gets ready blocks its own rollback
  selector:
    matchLabels: {{- include "quicksand.selector" $it | nindent 6 }}
  template:
    {{- include "quicksand.pod" (merge (dict "user" $simulator.user "networks" $simulator.networks "values" $.Values.simulators.pod "stateful" true) $it) | nindent 4 }}
      containers:
        - {{- include "quicksand.container" (merge (dict "image" $image "resources" (include "quicksand.pythonResources" $simulator.memory | fromYaml) "env" $env) $it) | nindent 10 }}
          {{- with pick $simulator "command" "args" }}{{ toYaml . | nindent 10 }}{{ end }}
          ports:
            {{- range $protocol, $port := $simulator.ports }}
            - {name: {{ $protocol }}, containerPort: {{ $port }}}
            {{- end }}
          readinessProbe: {httpGet: {path: {{ quote $simulator.ready }}, port: http}, periodSeconds: 3, timeoutSeconds: 5, failureThreshold: 5}
          volumeMounts:
            - {name: secrets, mountPath: /run/secrets, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            {{- with $simulator.volume }}
            - {name: data, mountPath: {{ . }}}
            {{- end }}
      volumes:
        - {{- include "quicksand.secretsVolume" (merge (dict "root" $) $simulator) | nindent 10 }}
        - {name: tmp, emptyDir: {}}
  {{- if $simulator.volume }}
  volumeClaimTemplates:
    - {{- include "quicksand.claim" (dict "root" $ "set" $name "name" "data" "size" $.Values.simulators.storage) | nindent 6 }}
  {{- end }}
{{- include "quicksand.serviceObject" (merge (dict "ports" $simulator.ports) $it) }}
{{- end }}
{{- end }}
