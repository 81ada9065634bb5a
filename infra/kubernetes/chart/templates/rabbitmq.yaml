{{- /* The broker's configuration files, as the data of a ConfigMap. */}}
{{- define "quicksand.brokerFiles" -}}
10-rabbitmq.conf: {{ .Files.Get "files/rabbitmq/rabbitmq.conf" | quote }}
20-members.conf: |
  load_definitions = /tmp/administrator.json
  {{- if gt (int .Values.rabbitmq.members) 1 }}
  cluster_formation.peer_discovery_backend = classic_config
  {{- range $index, $member := include "quicksand.members" (dict "name" "rabbitmq" "members" .Values.rabbitmq.members) | splitList " " }}
  cluster_formation.classic_config.nodes.{{ add1 $index }} = rabbit@{{ $member }}
  {{- end }}
30-cluster.conf: {{ .Files.Get "files/rabbitmq/cluster.conf" | quote }}
  {{- end }}
advanced.config: {{ .Files.Get "files/rabbitmq/advanced.config" | quote }}
enabled_plugins: {{ .Files.Get "files/rabbitmq/enabled_plugins" | quote }}
{{- end }}

{{- if .Values.rabbitmq.enabled }}
{{- $broker := (include "quicksand.project" . | fromYaml).components.rabbitmq }}
{{- $values := .Values.rabbitmq }}
{{- $it := dict "root" . "name" "rabbitmq" }}
{{- $files := include "quicksand.brokerFiles" . }}
---
apiVersion: v1
kind: ConfigMap
{{ include "quicksand.metadata" $it }}
data: {{- $files | nindent 2 }}
---
apiVersion: apps/v1
kind: StatefulSet
{{ include "quicksand.metadata" $it }}
spec:
  replicas: {{ $values.members }}
  ordinals: {start: 1}
  serviceName: rabbitmq-pods
  podManagementPolicy: Parallel  # a member waits for a majority before it is ready
  minReadySeconds: 10
  selector:
    matchLabels: {{- include "quicksand.selector" $it | nindent 6 }}
  template:
    {{- include "quicksand.pod" (merge (dict "user" 999 "networks" $broker.networks "values" $values.pod "stateful" true "graceSeconds" 90 "config" $files) $it) | nindent 4 }}
      containers:
        {{- /* Erlang reads its cookie in HOME, and sizes a table by the limit on open files, which may be a billion. */}}
        {{- $env := merge (dict "HOME" "/tmp" "ERL_MAX_PORTS" "16384") (omit $broker.env "RABBITMQ_NODENAME") }}
        - {{- include "quicksand.container" (merge (dict "image" (include "quicksand.thirdPartyImage" $it) "resources" $values.resources "env" $env) $it) | nindent 10 }}
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: RABBITMQ_NODENAME, value: "rabbit@$(POD_NAME)"}
          # It boots with the administrator alone. The job `topology` adds the other users, so a new service restarts no broker.
          args:
            - sh
            - -ec
            - |
              secret() { head -n 1 "/run/secrets/$1" | tr -d '\r\n'; }
              (
                umask 077
                secret cookie > /tmp/.erlang.cookie
                printf '{"users": [{"name": "topology", "password": "%s", "tags": ["administrator"]}]}' \
                  "$$(secret topology_password | sed 's/[\\"]/\\&/g')" > /tmp/administrator.json
              )
              exec rabbitmq-server
          ports:
            - {name: amqp, containerPort: 5672}
            - {name: management, containerPort: 15672}
            - {name: metrics, containerPort: 15692}
          # TCP, and no liveness probe, as RabbitMQ's manual advises: each of its commands starts an Erlang VM.
          readinessProbe: {tcpSocket: {port: amqp}, periodSeconds: 3, timeoutSeconds: 5, failureThreshold: 3}
          {{- if gt (int $values.members) 2 }}
          lifecycle:  # the member that restarted before may still be catching up. The timeout is for an uninstall
            preStop: {exec: {command: [sh, -c, "rabbitmq-upgrade await_online_quorum_plus_one --timeout 20 || true"]}}
          {{- end }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/rabbitmq}
            - {name: config, mountPath: /etc/quicksand, readOnly: true}
            - {name: secrets, mountPath: /run/secrets, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: config, configMap: {name: rabbitmq}}
        - {{- include "quicksand.secretsVolume" (dict "root" . "secrets" (dict "cookie" "erlang.cookie" "topology_password" "rabbitmq.topology")) | nindent 10 }}
        - {name: tmp, emptyDir: {medium: Memory}}
  volumeClaimTemplates:
    - {{- include "quicksand.claim" (dict "root" . "set" "rabbitmq" "name" "data" "size" $values.storage) | nindent 6 }}
{{- $ports := dict "amqp" 5672 "management" 15672 }}
{{- $between := dict "epmd" 4369 "cluster" 25672 }}
{{- /* `rabbitmqctl` is an Erlang node, and the other members connect to it on one of these ports to list their queues. */}}
{{- range untilStep 35672 35683 1 }}{{ $_ := set $between (print "cli-" .) . }}{{ end }}
{{- include "quicksand.memberServices" (merge (dict "members" $values.members "ports" (merge $between $ports)) $it) }}
{{- include "quicksand.serviceObject" (merge (dict "ports" $ports) $it) }}
{{- include "quicksand.disruptionBudget" $it }}
{{- end }}
