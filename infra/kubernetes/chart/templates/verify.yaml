{{- with .Values.tools.verify }}
{{- if .schedule }}
{{- $script := printf "exec python -m quicksand.cli.container verify --live --since %s" .since }}
{{- range .arguments }}{{ $script = printf "%s '%s'" $script (replace "'" "'\\''" .) }}{{ end }}
# Checks the invariants while the system serves, and leaves the result at the Pushgateway.
apiVersion: batch/v1
kind: CronJob
{{ include "quicksand.metadata" (dict "root" $ "name" "verify") }}
spec:
  schedule: {{ quote .schedule }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 0  # a violation is a result, and the next run follows soon
      activeDeadlineSeconds: 3600  # a run that hangs would prevent all later ones
      template: {{- include "quicksand.toolsPod" (dict "root" $ "script" $script) | nindent 8 }}
{{- end }}
{{- end }}
