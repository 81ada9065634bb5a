{{/* What follows from the values and files/project.yaml. Each template takes the root context, unless it says otherwise. */}}

{{- define "quicksand.project" -}}
{{ .Files.Get "files/project.yaml" }}
{{- end }}

{{/* One of the project's own images. dict: root, name */}}
{{- define "quicksand.image" -}}
{{- $image := .root.Values.image -}}
{{ $image.prefix | default (print (include "quicksand.project" .root | fromYaml).name "-") }}{{ .name }}:{{ get $image.tags .name | default $image.tag }}
{{- end }}

{{/* A third party's image. dict: root, name */}}
{{- define "quicksand.thirdPartyImage" -}}
{{ get .root.Values.images .name | default (get (include "quicksand.project" .root | fromYaml).images .name) }}
{{- end }}

{{- define "quicksand.secretName" -}}
{{ .Values.existingSecret | default "development-passwords" }}
{{- end }}

{{/* The pods of a StatefulSet, with blanks between them. dict: name, members */}}
{{- define "quicksand.members" -}}
{{- range $index := until (int .members) }}{{ if $index }} {{ end }}{{ $.name }}-{{ add1 $index }}{{ end }}
{{- end }}

{{/* Not empty if any server is external. */}}
{{- define "quicksand.external" -}}
{{- if not (and .Values.postgres.enabled .Values.rabbitmq.enabled .Values.redis.enabled) }}true{{ end }}
{{- end }}

{{/* Not empty if the project has a sidecar. */}}
{{- define "quicksand.hasSidecar" -}}
{{- range (include "quicksand.project" . | fromYaml).services }}{{ if .overriding }}true{{ end }}{{ end }}
{{- end }}

{{/* Not empty if the control room runs. It injects faults into the bundled servers. */}}
{{- define "quicksand.hasControlRoom" -}}
{{- $parts := and .Values.simulators.enabled .Values.monitoring.enabled (not (include "quicksand.external" .)) }}
{{- if and .Values.controlRoom.enabled (eq .Values.environment "development") $parts }}true{{ end }}
{{- end }}

{{/* Not empty if a Prometheus scrapes the pods. */}}
{{- define "quicksand.isScraped" -}}
{{- if or .Values.monitoring.enabled .Values.prometheusOperator.podMonitor }}true{{ end }}
{{- end }}

{{/* The settings that say where the servers are, as YAML. The services find the Postgres primary themselves: on a lost
     node a pod keeps its labels, and counts as ready, long after another one has been promoted. */}}
{{- define "quicksand.serverSettings" -}}
{{- $hosts := .Values.postgres.hosts }}
{{- if .Values.postgres.enabled }}
{{- $hosts = list }}
{{- range include "quicksand.members" (dict "name" "postgres" "members" .Values.postgres.members) | splitList " " }}
{{- $hosts = append $hosts (print . ":5432") }}
{{- end }}
{{- end -}}
QS_DATABASE_HOSTS: {{ join "," $hosts | quote }}
QS_BROKER_HOST: {{ .Values.rabbitmq.enabled | ternary "rabbitmq" .Values.rabbitmq.host | quote }}
QS_REDIS_HOST: {{ .Values.redis.enabled | ternary "redis" .Values.redis.host | quote }}
{{- end }}

{{/* A service's declaration with its values on top, as YAML. dict: root, name */}}
{{- define "quicksand.service" -}}
{{- $declared := get (include "quicksand.project" .root | fromYaml).services .name }}
{{- $defaults := dict "env" (include "quicksand.serverSettings" .root | fromYaml) }}
{{- $_ := set $defaults.env "ENVIRONMENT" .root.Values.environment }}
{{- $common := deepCopy .root.Values.service }}
{{- /* A sidecar, which has `overriding`, is on its application's server: the other services' is not its concern. */}}
{{- range $setting, $_ := $declared.overriding }}{{ $_ := unset ($common.env | default dict) $setting }}{{ end }}
{{- $service := mergeOverwrite $defaults $declared $common (get .root.Values.services .name | default dict | deepCopy) }}
{{- $own := get .root.Values.services .name | default dict }}
{{- $_ := set $service "replicas" (hasKey $own "replicas" | ternary $own.replicas (max $declared.replicas $service.minReplicas)) }}
{{- toYaml $service }}
{{- end }}

{{/* Where the tools and the control room find everything, as YAML. */}}
{{- define "quicksand.addresses" -}}
STACK: {{ .Release.Name | quote }}
ENVIRONMENT: {{ .Values.environment }}
QUICKSAND_SECRETS: /run/secrets
EDGE_URL: http://edge:8080
{{- range $name, $simulator := (include "quicksand.project" . | fromYaml).simulators }}
{{ $simulator.urlVariable }}: {{ $.Values.simulators.enabled | ternary (printf "http://%s:%v" $name $simulator.ports.http) "" | quote }}
{{- end }}
MANAGEMENT_URL: {{ .Values.rabbitmq.enabled | ternary "http://rabbitmq:15672" .Values.rabbitmq.managementUrl | quote }}
{{- if not (include "quicksand.external" .) }}
AMQP_ADDRESS: rabbitmq:5672
POSTGRES_PRIMARY: postgres-primary:5432
POSTGRES_REPLICA: postgres-standby:5432
{{- end }}
PROMETHEUS_URL: {{ .Values.monitoring.enabled | ternary "http://prometheus:9090" "" | quote }}
{{- if .Values.monitoring.enabled }}
PUSHGATEWAY_URL: http://pushgateway:9091
{{- end }}
{{- range $name, $declared := (include "quicksand.project" . | fromYaml).services }}
{{- with $declared.overriding }}
{{- $env := (include "quicksand.service" (dict "root" $ "name" $name) | fromYaml).env }}
{{- range $setting, $variable := . }}
{{ $variable }}: {{ dig $setting "" $env | toJson }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/* The keys that the Secret must have, as a YAML list: those that the pods of this installation mount. */}}
{{- define "quicksand.requiredKeys" -}}
{{- $project := include "quicksand.project" . | fromYaml }}
{{- $keys := concat (list "token-keys.token_keys.json") (values $project.components.tools.secrets) }}
{{- range $name, $_ := $project.services }}
{{- $service := include "quicksand.service" (dict "root" $ "name" $name) | fromYaml }}
{{- $keys = concat $keys (values $service.secrets) (values $service.migration.secrets) }}
{{- end }}
{{- range $server, $component := dict "postgres" "postgres-1" "rabbitmq" "topology" "redis" "redis" "grafana" "grafana" }}
{{- if (get $.Values $server).enabled }}{{ $keys = concat $keys (values (get $project.components $component).secrets) }}{{ end }}
{{- end }}
{{- if .Values.rabbitmq.enabled }}{{ $keys = append $keys "erlang.cookie" }}{{ end }}
{{- $keys | uniq | sortAlpha | toYaml }}
{{- end }}
