{{- /* dict: root, name, pods (a selector), ingress (rules) */}}
{{- define "quicksand.networkPolicy" }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{{ include "quicksand.metadata" . }}
spec:
  podSelector: {{ toJson .pods }}
  policyTypes: [Ingress]
  ingress: {{ toJson .ingress }}
{{- end }}

{{- if .Values.networkPolicy.enabled }}
{{- $project := include "quicksand.project" . | fromYaml }}
{{- $ours := dict "matchLabels" (dict "app.kubernetes.io/instance" .Release.Name) }}
{{- include "quicksand.networkPolicy" (dict "root" . "name" "default-deny" "pods" $ours "ingress" list) }}

{{- $networks := list }}
{{- range concat (values $project.services) (values $project.simulators) (values $project.components) }}{{ $networks = concat $networks .networks }}{{ end }}
{{- range $networks | uniq | sortAlpha }}
{{- $members := dict "matchLabels" (dict (print "network.quicksand/" .) "member") }}
{{- include "quicksand.networkPolicy" (dict "root" $ "name" (print "network-" . | replace "_" "-") "pods" $members "ingress" (list (dict "from" (list (dict "podSelector" $members))))) }}
{{- end }}

{{- $edge := dict "matchLabels" (include "quicksand.selector" (dict "root" . "name" "edge") | fromYaml) }}
{{- include "quicksand.networkPolicy" (dict "root" . "name" "edge" "pods" $edge "ingress" (list (dict "ports" (list (dict "port" "http"))))) }}

{{- with .Values.networkPolicy.metricsFrom }}
{{- $ports := list (dict "port" "internal") (dict "port" "metrics") (dict "port" "patroni") (dict "port" "backups") }}
{{- include "quicksand.networkPolicy" (dict "root" $ "name" "metrics" "pods" $ours "ingress" (list (dict "from" . "ports" $ports))) }}
{{- range $name, $simulator := $project.simulators }}
{{- if and $.Values.simulators.enabled $simulator.metrics }}
{{- $pods := dict "matchLabels" (include "quicksand.selector" (dict "root" $ "name" $name) | fromYaml) }}
{{- $rule := dict "from" $.Values.networkPolicy.metricsFrom "ports" (list (dict "port" "http")) }}
{{- include "quicksand.networkPolicy" (dict "root" $ "name" (print "metrics-" $name) "pods" $pods "ingress" (list $rule)) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
