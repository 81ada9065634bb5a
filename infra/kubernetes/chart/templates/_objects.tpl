{{/* Objects that several components have. Each template takes a dict; `root` is the root context. */}}

{{/* root, name; labels and annotations, if it has more. Names have no prefix, so a namespace holds one release. */}}
{{- define "quicksand.metadata" -}}
metadata:
  name: {{ .name }}
  namespace: {{ .root.Release.Namespace }}
  labels:
    app.kubernetes.io/instance: {{ .root.Release.Name }}
    app.kubernetes.io/part-of: quicksand
    app.kubernetes.io/managed-by: {{ .root.Release.Service }}
    {{- with .labels }}{{ toYaml . | nindent 4 }}{{ end }}
  {{- with .annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
{{- end }}

{{/* root, name, ports by name
       of         the component whose pods it selects, if that has another name
       selector   more labels of these pods
       unready    whether it also has pods that are not ready
       headless   whether its name stands for each pod's address */}}
{{- define "quicksand.serviceObject" }}
---
apiVersion: v1
kind: Service
{{ include "quicksand.metadata" . }}
spec:
  {{- if .headless }}
  clusterIP: None
  {{- end }}
  {{- if .unready }}
  publishNotReadyAddresses: true
  {{- end }}
  selector:
    {{- include "quicksand.selector" (dict "root" .root "name" (.of | default .name)) | nindent 4 }}
    {{- with .selector }}{{ toYaml . | nindent 4 }}{{ end }}
  ports:
    {{- range $name, $port := .ports }}
    - {name: {{ $name }}, port: {{ $port }}}
    {{- end }}
{{- end }}

{{/* A Service for each member of a StatefulSet, whose address outlasts the pod and any DNS cache. root, name, members, ports */}}
{{- define "quicksand.memberServices" }}
{{- range include "quicksand.members" . | splitList " " }}
{{- include "quicksand.serviceObject" (dict "root" $.root "name" . "of" $.name "ports" $.ports "unready" true
      "selector" (dict "statefulset.kubernetes.io/pod-name" .)) }}
{{- end }}
{{- include "quicksand.serviceObject" (dict "root" .root "name" (print .name "-pods") "of" .name "ports" .ports "unready" true "headless" true) }}
{{- end }}

{{/* root, name */}}
{{- define "quicksand.disruptionBudget" }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
{{ include "quicksand.metadata" . }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {{- include "quicksand.selector" . | nindent 6 }}
{{- end }}

{{/* A ServiceAccount that may do this in the release's namespace. root, name; rules, as YAML */}}
{{- define "quicksand.account" }}
---
apiVersion: v1
kind: ServiceAccount
{{ include "quicksand.metadata" . }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
{{ include "quicksand.metadata" . }}
rules: {{- .rules | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
{{ include "quicksand.metadata" . }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ .name }}}
subjects: [{kind: ServiceAccount, name: {{ .name }}, namespace: {{ .root.Release.Namespace }}}]
{{- end }}

{{/* A Job that runs at each install, upgrade and rollback. root, name; template, its pod's, as YAML

     It is no hook. At the first install the servers are not there before the hooks, and Argo CD and Flux each treat hooks in
     their own way. A new pod stays unready until the jobs that it needs have run, and the old one serves meanwhile.
     A Job cannot be changed, so each has a new name. */}}
{{- define "quicksand.job" }}
---
apiVersion: batch/v1
kind: Job
{{ include "quicksand.metadata" (dict "root" .root "name" (printf "%s-%s" .name (print .root.Release.Revision .template | sha256sum | trunc 6))) }}
spec:
  backoffLimit: {{ .retries | default 2 }}
  podFailurePolicy:  # a drained or lost node is not the job's failure
    rules: [{action: Ignore, onPodConditions: [{type: DisruptionTarget}]}]
  template: {{- .template | nindent 4 }}
{{- end }}

{{/* A Job that Helm completes before an upgrade changes anything. root, name, weight; template, its pod's, as YAML

     Tools that only render the chart, such as Argo CD, do not get it. The ordinary Jobs do the same, but beside the new pods. */}}
{{- define "quicksand.beforeUpgrade" }}
{{- if .root.Release.IsUpgrade }}
{{- $hook := dict "helm.sh/hook" "pre-upgrade" "helm.sh/hook-weight" (toString .weight) "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" "helm.sh/hook-output-log-policy" "hook-failed" }}
---
apiVersion: batch/v1
kind: Job
{{ include "quicksand.metadata" (dict "root" .root "name" .name "annotations" $hook) }}
spec:
  backoffLimit: 0
  ttlSecondsAfterFinished: 600  # Helm keeps a failed hook, for its log
  podFailurePolicy:
    rules: [{action: Ignore, onPodConditions: [{type: DisruptionTarget}]}]
  template: {{- .template | nindent 4 }}
{{- end }}
{{- end }}
