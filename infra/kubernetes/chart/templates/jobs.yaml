{{- /* dict: root, name */}}
{{- define "quicksand.migrationPod" }}
{{- $service := include "quicksand.service" . | fromYaml }}
{{- include "quicksand.pod" (dict "root" .root "name" (print "migrate-" .name) "user" 10001 "networks" $service.migration.networks "values" .root.Values.tools.pod) }}
  restartPolicy: Never
  {{- if .root.Values.migrations.allowDowntime }}
  serviceAccountName: workload-reader
  initContainers:  # only this one has a token: Kubernetes would mount it below the read-only /run/secrets
    - {{- include "quicksand.container" (dict "root" .root "name" "old-pods" "image" (include "quicksand.image" (dict "root" .root "name" "tools")) "resources" .root.Values.tools.resources) | nindent 6 }}
      command: [python, -m, quicksand.runtimes.kubernetes.in_cluster.rollout]
      volumeMounts: [{name: account, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}]
  {{- end }}
  containers:
    - {{- include "quicksand.container" (dict "root" .root "name" "migrate" "image" (include "quicksand.image" .) "resources" .root.Values.tools.resources "env" $service.env) | nindent 6 }}
      command:
        - sh
        - -ec
        - |
          left=$(python -m chassis migrate {{ .name }} --wait-seconds 600{{ if not .root.Values.migrations.allowDowntime }} --while-serving{{ end }})
          [ -n "$left" ] || exit 0
          echo "the running version of {{ .name }} cannot work with migration $left: upgrade once with migrations.allowDowntime=true"
          exit 1
      volumeMounts:
        - {name: secrets, mountPath: /run/secrets, readOnly: true}
        - {name: certificates, mountPath: /certificates, readOnly: true}
        - {name: tmp, mountPath: /tmp}
  volumes:
    - {{- include "quicksand.secretsVolume" (dict "root" .root "secrets" $service.migration.secrets) | nindent 6 }}
    - {{- include "quicksand.certificatesVolume" .root | nindent 6 }}
    - {name: tmp, emptyDir: {}}
    {{- if .root.Values.migrations.allowDowntime }}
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

{{- /* Creates the broker's users and queues. It binds new events only when every instance knows them. */}}
{{- define "quicksand.topologyPod" }}
{{- $topology := (include "quicksand.project" . | fromYaml).components.topology }}
{{- /* The account's token is mounted below /run/secrets. */}}
{{- $env := dict "ENVIRONMENT" .Values.environment "QS_MANAGEMENT_URL" "http://rabbitmq:15672" "QS_SECRETS_DIR" "/secrets" }}
{{- include "quicksand.pod" (dict "root" . "name" "topology" "user" 10001 "networks" $topology.networks "values" .Values.tools.pod "account" "workload-reader" "graceSeconds" 1) }}
  restartPolicy: Never
  containers:
    - {{- include "quicksand.container" (dict "root" . "name" "topology" "image" (include "quicksand.image" (dict "root" . "name" "tools")) "resources" .Values.tools.resources "env" $env) | nindent 6 }}
      command:
        - sh
        - -ec
        - |
          python -m quicksand.topology users > /tmp/users.json
          apply="python -m quicksand.topology apply --wait-seconds 600 --users /tmp/users.json --brokers {{ .Values.rabbitmq.members }}"
          $apply --while-serving
          exec python -m quicksand.runtimes.kubernetes.in_cluster.rollout $apply
      volumeMounts:
        - {name: secrets, mountPath: /secrets, readOnly: true}
        - {name: tmp, mountPath: /tmp}
  volumes:
    - {{- include "quicksand.secretsVolume" (merge (dict "root" .) $topology) | nindent 6 }}
    - {name: tmp, emptyDir: {medium: Memory}}
{{- end }}

{{- range $name, $_ := (include "quicksand.project" . | fromYaml).services }}
{{- $it := dict "root" $ "name" $name }}
{{- include "quicksand.job" (dict "root" $ "name" (print "migrate-" $name) "template" (include "quicksand.migrationPod" $it)) }}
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
{{- include "quicksand.job" (dict "root" $ "name" "topology" "template" (include "quicksand.topologyPod" .)) }}
{{- end }}
