{{- /* dict: root, name; hook, to check and announce the contracts only. A new service has no password yet, and passes. */}}
{{- define "quicksand.migrationPod" }}
{{- $service := include "quicksand.service" . | fromYaml }}
{{- $env := merge (dict "ACCEPT_CONTRACTS" (join "," .root.Values.migrations.accept)) $service.env }}
{{- $waits := and .root.Values.migrations.allowDowntime (not .hook) }}
{{- $serving := ternary "" " --while-serving" .root.Values.migrations.allowDowntime }}
{{- include "quicksand.pod" (dict "root" .root "name" (print (empty .hook | ternary "migrate-" "contracts-") .name) "user" 10001 "networks" $service.migration.networks "values" .root.Values.tools.pod) }}
  restartPolicy: Never
  {{- if $waits }}
  serviceAccountName: workload-reader
  initContainers:  # only this one has a token: Kubernetes would mount it below the read-only /run/secrets
    - {{- include "quicksand.container" (dict "root" .root "name" "old-pods" "image" (include "quicksand.image" (dict "root" .root "name" "tools")) "resources" .root.Values.tools.resources) | nindent 6 }}
      command: [python, -m, quicksand.runtimes.kubernetes.in_cluster.rollout]
      volumeMounts: [{name: account, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}]
  {{- end }}
  containers:
    - {{- include "quicksand.container" (dict "root" .root "name" "migrate" "image" (include "quicksand.image" .) "resources" .root.Values.tools.resources "env" $env) | nindent 6 }}
      command:
        - sh
        - -ec
        - |
          {{- if .hook }}
          # Only a breaking change stops the upgrade, because the upgrade may be what repairs the database.
          python -m chassis migrate {{ .name }} --contracts-only --wait-seconds 15{{ $serving }} || [ $? != 3 ]
          {{- else }}
          left=$(python -m chassis migrate {{ .name }} --wait-seconds 600{{ $serving }})
          [ -n "$left" ] || exit 0
          echo "the running version of {{ .name }} cannot work with migration $left: upgrade once with migrations.allowDowntime=true"
          exit 1
          {{- end }}
      volumeMounts:
        - {name: secrets, mountPath: /run/secrets, readOnly: true}
        - {name: certificates, mountPath: /certificates, readOnly: true}
        - {name: tmp, mountPath: /tmp}
  volumes:
    - {{- include "quicksand.secretsVolume" (dict "root" .root (empty .hook | ternary "secrets" "optionalSecrets") $service.migration.secrets) | nindent 6 }}
    - {{- include "quicksand.certificatesVolume" .root | nindent 6 }}
    - {name: tmp, emptyDir: {}}
    {{- if $waits }}
    - name: account
      projected:
        sources:
          - serviceAccountToken: {path: token}
          - configMap: {name: kube-root-ca.crt}
          - downwardAPI: {items: [{path: namespace, fieldRef: {fieldPath: metadata.namespace}}]}
    {{- end }}
{{- end }}

{{- /* Checks a service's connections and privileges, and prints the commands that create what is missing. dict: root, name */}}
{{- define "quicksand.checkPod" }}
{{- $service := include "quicksand.service" . | fromYaml }}
{{- $secrets := merge (dict) $service.secrets $service.migration.secrets }}
{{- $env := merge (dict "STACK" .root.Release.Name) $service.env }}
{{- include "quicksand.pod" (dict "root" .root "name" (print "check-" .name) "user" 10001 "networks" $service.networks "values" .root.Values.tools.pod) }}
  restartPolicy: Never
  containers:
    - {{- include "quicksand.container" (dict "root" .root "name" "check" "image" (include "quicksand.image" .) "resources" .root.Values.tools.resources "env" $env) | nindent 6 }}
      command: [python, -m, chassis, check, {{ .name }}]
      volumeMounts:
        - {name: secrets, mountPath: /run/secrets, readOnly: true}
        - {name: token-keys, mountPath: /token-keys, readOnly: true}
        - {name: certificates, mountPath: /certificates, readOnly: true}
        - {name: tmp, mountPath: /tmp}
  volumes:
    - {{- include "quicksand.secretsVolume" (dict "root" .root "secrets" $secrets "optionalSecrets" $service.optionalSecrets) | nindent 6 }}
    - name: token-keys
      secret:
        secretName: {{ include "quicksand.secretName" .root }}
        items: [{key: token-keys.token_keys.json, path: token_keys.json}]
    - {{- include "quicksand.certificatesVolume" .root | nindent 6 }}
    - {name: tmp, emptyDir: {}}
{{- end }}

{{- /* Creates the broker's users and queues. dict: root; hook, to do what needs no new password, and never fail. */}}
{{- define "quicksand.topologyPod" }}
{{- $values := .root.Values }}
{{- $topology := (include "quicksand.project" .root | fromYaml).components.topology }}
{{- $secrets := empty .hook | ternary $topology (dict "optionalSecrets" (pick $topology.secrets "topology_password")) }}
{{- $env := dict "ENVIRONMENT" $values.environment "QS_MANAGEMENT_URL" "http://rabbitmq:15672" }}
{{- include "quicksand.pod" (dict "root" .root "name" (empty .hook | ternary "topology" "subscriptions") "user" 10001 "networks" $topology.networks "values" $values.tools.pod "graceSeconds" 1) }}
  restartPolicy: Never
  containers:
    - {{- include "quicksand.container" (dict "root" .root "name" "topology" "image" (include "quicksand.image" (dict "root" .root "name" "tools")) "resources" $values.tools.resources "env" $env) | nindent 6 }}
      command:
        - sh
        - -ec
        - |
          apply="python -m quicksand.topology apply --brokers {{ $values.rabbitmq.members }}"
          {{- if .hook }}
          $apply --wait-seconds 30 --while-serving || true
          {{- else }}
          python -m quicksand.topology users > /tmp/users.json
          exec $apply --wait-seconds 600 --users /tmp/users.json
          {{- end }}
      volumeMounts:
        - {name: secrets, mountPath: /run/secrets, readOnly: true}
        - {name: tmp, mountPath: /tmp}
  volumes:
    - {{- include "quicksand.secretsVolume" (merge (dict "root" .root) $secrets) | nindent 6 }}
    - {name: tmp, emptyDir: {medium: Memory}}
{{- end }}

{{- range $name, $_ := (include "quicksand.project" . | fromYaml).services }}
{{- $it := dict "root" $ "name" $name }}
{{- include "quicksand.job" (dict "root" $ "name" (print "migrate-" $name) "template" (include "quicksand.migrationPod" $it)) }}
{{- include "quicksand.beforeUpgrade" (dict "root" $ "name" (print "contracts-" $name) "weight" 0 "template" (include "quicksand.migrationPod" (merge (dict "hook" true) $it))) }}
{{- if include "quicksand.external" $ }}
{{- /* Its retries last five minutes: a bundled server or a simulator may still be starting. */}}
{{- include "quicksand.job" (dict "root" $ "name" (print "check-" $name) "retries" 5 "template" (include "quicksand.checkPod" $it)) }}
{{- end }}
---
# `quicksand check` starts a pod from this.
apiVersion: v1
kind: PodTemplate
{{ include "quicksand.metadata" (dict "root" $ "name" (print "check-" $name)) }}
template: {{- include "quicksand.checkPod" $it | nindent 2 }}
---
# `quicksand restore` starts a pod from this.
apiVersion: v1
kind: PodTemplate
{{ include "quicksand.metadata" (dict "root" $ "name" (print "migrate-" $name)) }}
template: {{- include "quicksand.migrationPod" $it | nindent 2 }}
{{- end }}
{{- if .Values.rabbitmq.enabled }}
{{- include "quicksand.job" (dict "root" $ "name" "topology" "template" (include "quicksand.topologyPod" (dict "root" $))) }}
{{- include "quicksand.beforeUpgrade" (dict "root" $ "name" "subscriptions" "weight" 1 "template" (include "quicksand.topologyPod" (dict "root" $ "hook" true))) }}
{{- end }}
