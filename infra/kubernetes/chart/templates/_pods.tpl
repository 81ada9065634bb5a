{{/* What all pods have in common. Each template takes a dict; `root` is the root context. */}}

{{/* root, name */}}
{{- define "quicksand.selector" -}}
app.kubernetes.io/name: {{ .name }}
app.kubernetes.io/instance: {{ .root.Release.Name }}
{{- end }}

{{/* A pod's metadata, and its spec but for containers and volumes. It meets the Pod Security level `restricted`.
       root, name, user
       networks      Compose's, for the NetworkPolicies
       values        the component's `pod`
       stateful      whether it has a persistent volume
       account       its ServiceAccount; without one it has no token
       graceSeconds  30 by default
       labels        more labels
       config        a text whose change replaces the pod */}}
{{- define "quicksand.pod" -}}
{{- $pod := mergeOverwrite (deepCopy .root.Values.pod) (deepCopy .values) }}
{{- $annotations := deepCopy ($pod.annotations | default dict) }}
{{- with .config }}{{ $_ := set $annotations "checksum/config" (sha256sum .) }}{{ end }}
{{- $tolerations := $pod.tolerations | default list }}
{{- if not .stateful }}
{{- range list "not-ready" "unreachable" }}
{{- $tolerations = append $tolerations (dict "key" (print "node.kubernetes.io/" .) "operator" "Exists" "effect" "NoExecute" "tolerationSeconds" $pod.lostNodeSeconds) }}
{{- end }}
{{- end -}}
metadata:
  labels:
    {{- include "quicksand.selector" . | nindent 4 }}
    app.kubernetes.io/part-of: quicksand
    {{- range .networks }}
    network.quicksand/{{ . }}: member
    {{- end }}
    {{- with merge (dict) (.labels | default dict) ($pod.labels | default dict) }}{{ toYaml . | nindent 4 }}{{ end }}
  {{- with $annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  enableServiceLinks: false  # REDIS_PORT=tcp://.. and the like would be taken for settings
  automountServiceAccountToken: {{ not (empty .account) }}
  {{- with .account }}
  serviceAccountName: {{ . }}
  {{- end }}
  {{- with .root.Values.image.pullSecrets }}
  imagePullSecrets:
    {{- range . }}
    - name: {{ . }}
    {{- end }}
  {{- end }}
  terminationGracePeriodSeconds: {{ .graceSeconds | default 30 }}
  dnsConfig:  # by default a query to a lost DNS pod is retried after 5 s, which is longer than a connect timeout
    options: [{name: timeout, value: "1"}, {name: attempts, value: "3"}]
  securityContext:
    runAsNonRoot: true
    runAsUser: {{ .user }}
    runAsGroup: {{ .user }}
    fsGroup: {{ .user }}
    fsGroupChangePolicy: OnRootMismatch  # else each start opens PGDATA to the group, which Postgres rejects
    seccompProfile: {type: RuntimeDefault}
  topologySpreadConstraints:
    {{- range $key, $otherwise := dict "kubernetes.io/hostname" (.stateful | empty | ternary "ScheduleAnyway" "DoNotSchedule") "topology.kubernetes.io/zone" "ScheduleAnyway" }}
    {{- if or (eq $key "kubernetes.io/hostname") $pod.spreadOverZones }}
    - topologyKey: {{ $key }}
      maxSkew: 1
      whenUnsatisfiable: {{ $otherwise }}
      {{- if eq $otherwise "DoNotSchedule" }}
      minDomains: {{ $pod.minNodes }}
      {{- end }}
      nodeTaintsPolicy: Honor
      matchLabelKeys: [pod-template-hash]
      labelSelector:
        matchLabels: {{- include "quicksand.selector" $ | nindent 10 }}
    {{- end }}
    {{- end }}
  {{- range $field, $value := dict "tolerations" $tolerations "nodeSelector" $pod.nodeSelector "affinity" $pod.affinity "priorityClassName" $pod.priorityClassName "hostAliases" $pod.hostAliases }}
  {{- with $value }}
  {{ $field }}: {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- end }}
{{- end }}

{{/* The first fields of a container. root, name, image, resources; env, a dict, if it has any */}}
{{- define "quicksand.container" -}}
name: {{ .name }}
image: {{ .image | quote }}
imagePullPolicy: {{ .root.Values.image.pullPolicy }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
resources: {{- toYaml .resources | nindent 2 }}
terminationMessagePolicy: FallbackToLogsOnError
{{- with .env }}
env:
  {{- range $name, $value := . }}
  {{- /* Helm reads every number as a float, and Kubernetes expands $(NAME). */}}
  - {name: {{ quote $name }}, value: {{ kindIs "string" $value | ternary (toString $value) (toJson $value) | replace "$" "$$" | quote }}}
  {{- end }}
{{- end }}
{{- end }}

{{/* The volume `secrets`, with only the keys that this pod needs. It is never mounted by subPath, because a rotated password
     would not arrive. root; secrets and optionalSecrets, each a dict from a file's name to its key; volumeName, if it has another */}}
{{- define "quicksand.secretsVolume" -}}
name: {{ .volumeName | default "secrets" }}
projected:
  defaultMode: 0440
  sources:
    {{- range $optional, $files := dict "false" .secrets "true" .optionalSecrets }}
    {{- with $files }}
    - secret:
        name: {{ include "quicksand.secretName" $.root }}
        optional: {{ $optional }}
        items:
          {{- range $file, $key := . }}
          - {key: {{ $key }}, path: {{ $file }}}
          {{- end }}
    {{- end }}
    {{- end }}
{{- end }}

{{/* The volume `certificates`. It takes the root context. */}}
{{- define "quicksand.certificatesVolume" -}}
name: certificates
{{- with .Values.certificatesSecret }}
secret: {secretName: {{ . }}, defaultMode: 0440}
{{- else }}
emptyDir: {}
{{- end }}
{{- end }}

{{/* An entry of volumeClaimTemplates. root, set (the StatefulSet), name, size */}}
{{- define "quicksand.claim" -}}
{{- /* Kubernetes rejects a change of these, but only after Helm has applied the rest of the upgrade. */}}
{{- range dig "spec" "volumeClaimTemplates" list (lookup "apps/v1" "StatefulSet" .root.Release.Namespace .set) }}
{{- $size := .spec.resources.requests.storage }}
{{- $class := dig "spec" "storageClassName" "" . }}
{{- $resized := ne (include "quicksand.bytes" $size) (include "quicksand.bytes" $.size) }}
{{- if and (eq .metadata.name $.name) (or $resized (ne $class $.root.Values.storageClass)) }}
{{- fail (printf "the %s volumes of %s have the size %s and the storageClass %q: keep both, or see docs/how-to/kubernetes.md#resizing-a-volume" $.name $.set $size $class) }}
{{- end }}
{{- end -}}
metadata:
  name: {{ .name }}
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: {{ .size }}}
  {{- with .root.Values.storageClass }}
  storageClassName: {{ . }}
  {{- end }}
{{- end }}

{{/* A quantity as a whole number: the API server stores 1.5Gi as 1536Mi. */}}
{{- define "quicksand.bytes" -}}
{{- $units := dict "" 1 "m" 0.001 "k" 1e3 "K" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "P" 1e15 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 "Pi" 1125899906842624 }}
{{- mulf (regexFind "^[0-9.]+" .) (get $units (regexFind "[A-Za-z]*$" .)) | ceil | int64 }}
{{- end }}

{{/* For what is small and the same everywhere: exporters, Alertmanager, the Pushgateway. It takes the memory limit. */}}
{{- define "quicksand.smallResources" -}}
requests: {cpu: 10m, memory: 32Mi}
limits: {memory: {{ . }}}
{{- end }}

{{/* For the simulators and the workload exporter. It takes the memory limit. A busy node divides its CPU by the requests:
     with less than a starting service's, their scrapes time out during a rollout, and TargetDown pages. */}}
{{- define "quicksand.pythonResources" -}}
requests: {cpu: 100m, memory: 32Mi}
limits: {memory: {{ . }}}
{{- end }}
