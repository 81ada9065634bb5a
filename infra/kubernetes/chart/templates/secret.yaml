{{- if not .Values.existingSecret }}
# The committed passwords, which everybody knows.
apiVersion: v1
kind: Secret
{{ include "quicksand.metadata" (dict "root" . "name" (include "quicksand.secretName" .)) }}
data:
  {{- range $key, $value := (include "quicksand.project" . | fromYaml).developmentSecrets }}
  {{ $key }}: {{ b64enc $value }}
  {{- end }}
{{- end }}
