{{- /* The command `quicksand` in a pod. It can read and send load; it cannot start, stop or break anything. dict: root, script */}}
{{- define "quicksand.toolsPod" }}
{{- $root := .root }}
{{- $project := include "quicksand.project" $root | fromYaml }}
{{- $tools := $project.components.tools }}
{{- $it := dict "root" $root "name" "tools" }}
{{- $env := merge (dict) $root.Values.tools.env (include "quicksand.addresses" $root | fromYaml) (include "quicksand.serverSettings" $root | fromYaml)
      (pick $tools.env "RUNTIME" "LOAD_METRICS_HOST" "LOAD_METRICS_PORT" "QS_HTTP_PORT" "QS_INTERNAL_PORT") }}
{{- $external := include "quicksand.external" $root }}
{{- $hasSidecar := include "quicksand.hasSidecar" $root }}
{{- if $external }}{{ $_ := set $env "OWN_SERVERS" "/own-servers" }}{{ end }}
{{- include "quicksand.pod" (merge (dict "user" 10001 "networks" $tools.networks "values" $root.Values.tools.pod) $it) }}
  restartPolicy: Never
  shareProcessNamespace: true  # as process 1, the command would ignore SIGTERM
  containers:
    - {{- include "quicksand.container" (merge (dict "image" (include "quicksand.image" $it) "resources" $root.Values.tools.resources "env" $env) $it) | nindent 6 }}
      command: [sh, -ec, {{ quote .script }}]
      volumeMounts:
        - {name: secrets, mountPath: /run/secrets, readOnly: true}
        - {name: runs, mountPath: /opt/quicksand/loadtest/runs}
        - {name: scratch, mountPath: /var/tmp}
        - {name: tmp, mountPath: /tmp}
        {{- if $hasSidecar }}
        - {name: certificates, mountPath: /certificates, readOnly: true}
        {{- end }}
        {{- if $external }}
        - {name: certificates, mountPath: /own-servers/certificates, readOnly: true}
        {{- range $name := append (keys $project.services | sortAlpha) "servers" }}
        - {name: settings, mountPath: /own-servers/{{ $name }}.env, subPath: {{ $name }}.env, readOnly: true}
        {{- end }}
        {{- end }}
  volumes:
    - {{- include "quicksand.secretsVolume" (merge (dict "root" $root) $tools) | nindent 6 }}
    - {name: runs, emptyDir: {}}
    - {name: scratch, emptyDir: {}}
    - {name: tmp, emptyDir: {}}
    {{- if or $external $hasSidecar }}
    - {{- include "quicksand.certificatesVolume" $root | nindent 6 }}
    {{- end }}
    {{- if $external }}
    - {name: settings, configMap: {name: tools}}
    {{- end }}
{{- end }}

{{- /* dict: variables as an env file */}}
{{- define "quicksand.envFile" }}
{{- range $name, $value := . }}
{{ $name }}='{{ kindIs "string" $value | ternary (toString $value) (toJson $value) | replace "'" "\\'" }}'
{{- end }}
{{- end }}

{{- if include "quicksand.external" . }}
---
# Each service's settings, because the tools connect as the services do.
apiVersion: v1
kind: ConfigMap
{{ include "quicksand.metadata" (dict "root" . "name" "tools") }}
data:
  servers.env: {{ include "quicksand.envFile" .Values.service.env | quote }}
  {{- range $name, $_ := (include "quicksand.project" . | fromYaml).services }}
  {{ $name }}.env: {{ include "quicksand.envFile" (include "quicksand.service" (dict "root" $ "name" $name) | fromYaml).env | quote }}
  {{- end }}
{{- end }}
---
# `quicksand` starts a pod from this for what cannot be done from outside the cluster.
apiVersion: v1
kind: PodTemplate
{{ include "quicksand.metadata" (dict "root" . "name" "tools") }}
template: {{- include "quicksand.toolsPod" (dict "root" . "script" "python -m quicksand.cli.container --help") | nindent 2 }}
---
{{- /* The demo writes data, and needs the simulators. */}}
{{- $commands := and (eq .Values.environment "development") .Values.simulators.enabled | ternary (list "demo" "verify") (list "doctor") }}
{{- $script := "" }}
{{- range $commands }}{{ $script = print $script "python -m quicksand.cli.container " . "\n" }}{{ end }}
{{- $test := include "quicksand.toolsPod" (dict "root" . "script" $script) | fromYaml }}
{{- $hook := dict "helm.sh/hook" "test" "helm.sh/hook-delete-policy" "before-hook-creation" }}
apiVersion: v1
kind: Pod
{{ include "quicksand.metadata" (dict "root" . "name" "test" "annotations" (merge $hook ($test.metadata.annotations | default dict))
     "labels" (omit $test.metadata.labels "app.kubernetes.io/instance" "app.kubernetes.io/part-of")) }}
spec: {{- toYaml $test.spec | nindent 2 }}
