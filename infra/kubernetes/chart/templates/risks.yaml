{{- /* In production, each risk must be settled, or accepted by its name: docs/how-to/production.md. */}}
{{- $project := include "quicksand.project" . | fromYaml }}
{{- $values := .Values }}
{{- if eq $values.environment "production" }}
{{- $off := list "" "0" "false" "no" "off" }}
{{- $envs := dict }}
{{- range $name, $_ := $project.services }}
{{- $_ := set $envs $name (include "quicksand.service" (dict "root" $ "name" $name) | fromYaml).env }}
{{- end }}

{{- /* The repair of each risk that is not settled, by the risk's name. */}}
{{- $open := dict }}
{{- range $name, $risk := $project.risks }}
{{- range $service := $risk.services }}
{{- $env := get $envs $service }}
{{- if $risk.variable }}
{{- if has (get $env $risk.variable | default "" | toString | lower) $off }}
{{- $_ := set $open $name (printf "set services.%s.env.%s" $service (trimPrefix "set " $risk.repair)) }}
{{- end }}
{{- else if $values.simulators.enabled }}
{{- $isUsed := true }}
{{- range $variable, $value := $risk.usedWith }}{{ if ne (dig $variable $value $env | toString) $value }}{{ $isUsed = false }}{{ end }}{{ end }}
{{- if $isUsed }}{{ $_ := set $open $name (printf "name the real system in services.%s.env, and set simulators.enabled=false" $service) }}{{ end }}
{{- end }}
{{- end }}
{{- end }}

{{- $hasRepository := $values.postgres.backupRepository }}
{{- if and $values.preflight $values.existingSecret }}
{{- with dig "data" "backup.conf" "" (lookup "v1" "Secret" $.Release.Namespace $values.existingSecret) }}
{{- $hasRepository = regexMatch $project.backupRepository (b64dec .) }}
{{- end }}
{{- end }}
{{- if and $values.postgres.enabled (not $hasRepository) }}
{{- $_ := set $open "local-backups" "create the Secret with BACKUP_CONF (docs/how-to/backups.md), and set postgres.backupRepository=true" }}
{{- end }}

{{- $inside := printf "^(%s|%s)(-[0-9]+)?(:[0-9]+)?$" $project.thisHost (concat (list "postgres" "rabbitmq" "redis") (keys $project.simulators) | join "|") }}
{{- $plain := list }}
{{- range $service, $env := $envs }}
{{- range $addresses, $tls := $project.tls }}
{{- range get $env $addresses | toString | replace " " "" | splitList "," | compact }}
{{- if and (not (regexMatch $inside .)) (has (get $env $tls | default "" | toString | lower) $off) }}
{{- $plain = append $plain (print $tls "=true") }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- with $plain }}{{ $_ := set $open "plain-text" (printf "set %s in the services' env" (uniq . | join ", ")) }}{{ end }}

{{- if $values.monitoring.enabled }}
{{- with get $project.risks "no-receiver" }}{{ $_ := set $open "no-receiver" .repair }}{{ end }}
{{- if not $values.monitoring.heartbeat }}{{ $_ := set $open "no-heartbeat" "set monitoring.heartbeat=true, see docs/how-to/production.md" }}{{ end }}
{{- end }}

{{- $lines := list }}
{{- range $name, $repair := $open }}
{{- if not (has $name $values.acceptRisks) }}{{ $lines = append $lines (printf "  %s: %s; %s" $name (get $project.risks $name).means $repair) }}{{ end }}
{{- end }}
{{- range $values.acceptRisks }}
{{- if not (or (hasKey $open .) (eq . "plain-text")) }}{{ $lines = append $lines (printf "  %s: this stack has no such risk; remove it from acceptRisks" .) }}{{ end }}
{{- end }}
{{- with $lines }}
{{- fail (printf "production has open choices, so nothing was changed:\n%s\nSettle each in your values, or accept what remains by name: acceptRisks: [%s]" (join "\n" .) (keys $open | sortAlpha | join ", ")) }}
{{- end }}
{{- end }}
