{{- $values := .Values.prometheusOperator }}
{{- $metadata := include "quicksand.metadata" (dict "root" . "name" "quicksand" "labels" $values.labels) }}
{{- if $values.podMonitor }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
{{ $metadata }}
spec:
  selector:
    matchLabels:
      app.kubernetes.io/instance: {{ .Release.Name }}
      app.kubernetes.io/part-of: quicksand
  {{- .Files.Get "files/prometheus-operator/endpoints.yml" | fromYaml | toYaml | nindent 2 }}
{{- end }}

{{- if $values.prometheusRule }}
{{- /* A shared Prometheus has other applications' series, so each rule is restricted to this namespace. It has neither the
       external label grafana_url nor the page with the runbooks, so the links are completed here. */}}
{{- $spec := .Files.Get "files/prometheus-operator/rules.yml" | fromYaml }}
{{- range $spec.groups }}
{{- range $rule := .rules }}
{{- $_ := set $rule "expr" (replace "${NAMESPACE}" $.Release.Namespace $rule.expr) }}
{{- $_ := set $rule.labels "namespace" $.Release.Namespace }}
{{- with $rule.annotations }}
{{- if contains "$externalLabels.grafana_url" .dashboard_url }}
{{- $_ := set . "dashboard_url" (print .dashboard_url (contains "?" .dashboard_url | ternary "&" "?") "var-namespace=" $.Release.Namespace) }}
{{- end }}
{{- $_ := set . "dashboard_url" (replace "{{ $externalLabels.grafana_url }}" (trimSuffix "/" $.Values.grafana.url) .dashboard_url) }}
{{- if contains "$externalURL" .runbook_url }}
{{- $_ := unset . "runbook_url" }}
{{- with $values.runbooksUrl }}{{ $_ := set $rule.annotations "runbook_url" (printf "%s/%s.md" (trimSuffix "/" .) $rule.alert) }}{{ end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
{{ $metadata }}
spec: {{- toYaml $spec | nindent 2 }}
{{- end }}
