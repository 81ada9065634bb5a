{{- /* What values.schema.json cannot say. Helm renders everything before it applies anything, so nothing is half installed. */}}
{{- $project := include "quicksand.project" . | fromYaml }}
{{- $values := .Values }}

{{- $built := concat (keys $project.services) (list "postgres" "tools" $project.room) }}
{{- range $project.simulators }}{{ with .builtImage }}{{ $built = append $built . }}{{ end }}{{ end }}
{{- range $field, $names := dict "services" (list $values.services (keys $project.services)) "images" (list $values.images (keys $project.images))
      "image.tags" (list $values.image.tags $built) "simulators.env" (list $values.simulators.env (keys $project.simulators)) }}
{{- range $name, $_ := first $names }}
{{- if not (has $name (last $names)) }}
{{- fail (printf "%s.%s names nothing in this project: choose from %s" $field $name (last $names | sortAlpha | join ", ")) }}
{{- end }}
{{- end }}
{{- end }}

{{- range $name, $_ := $project.simulators }}
{{- if and $values.simulators.enabled (contains "_" $name) }}
{{- fail (printf "the simulator's container %s cannot be a Service's name: rename it without the underscore" $name) }}
{{- end }}
{{- end }}
{{- if and (eq $values.environment "production") (not $values.existingSecret) }}
{{- fail "production rejects the development passwords: create a Secret with `quicksand kubernetes secret`, and set existingSecret" }}
{{- end }}
{{- range $server, $field := dict "postgres" "hosts" "rabbitmq" "host" "redis" "host" }}
{{- if not (or (get $values $server).enabled (get (get $values $server) $field)) }}
{{- fail (printf "%s.enabled is false: set %s.%s to your server's address" $server $server $field) }}
{{- end }}
{{- end }}
{{- if and $values.ingress.enabled (not $values.ingress.host) }}
{{- fail "ingress.enabled is true: set ingress.host" }}
{{- end }}
{{- $route := $values.httpRoute | default dict }}
{{- if and $route.enabled (not (and $route.parentRefs $route.hostnames)) }}
{{- fail "httpRoute.enabled is true: set httpRoute.parentRefs to your Gateway, and httpRoute.hostnames" }}
{{- end }}
{{- if and (or $values.ingress.enabled $route.enabled) (not $values.edge.trustedProxies) }}
{{- fail "behind an Ingress or a Gateway all clients would share one rate limit: set edge.trustedProxies to the network of the controller's pods" }}
{{- end }}
{{- if and $values.grafana.enabled (not $values.monitoring.enabled) }}
{{- fail "grafana.enabled needs the bundled Prometheus: set monitoring.enabled=true, or grafana.enabled=false" }}
{{- end }}
{{- if and (include "quicksand.hasControlRoom" .) (ne $values.edge.service.type "ClusterIP") }}
{{- fail (printf "the control room has no login, and a %s would publish it: set controlRoom.enabled=false" $values.edge.service.type) }}
{{- end }}
{{- $isPublic := or $values.ingress.enabled $route.enabled (ne $values.edge.service.type "ClusterIP") }}
{{- if and $isPublic (not $values.existingSecret) (not (has "public-development" $values.acceptRisks)) }}
{{- fail "anyone who reaches the edge could sign an admin's token with the committed key: set existingSecret (docs/how-to/kubernetes.md#production), or acceptRisks: [public-development]" }}
{{- end }}
{{- range $name, $declared := $project.services }}
{{- $env := (include "quicksand.service" (dict "root" $ "name" $name) | fromYaml).env }}
{{- range $server, $prefix := dict "postgres" "QS_DATABASE" "rabbitmq" "QS_BROKER" "redis" "QS_REDIS" }}
{{- $isBundled := and (get $values $server).enabled (not (and $declared.overriding (eq $server "postgres"))) }}
{{- if and $isBundled (has (get $env (print $prefix "_TLS") | toString | lower) (list "true" "1" "yes" "on")) }}
{{- fail (printf "the bundled %s has no TLS: remove %s_TLS%s from the services' env" $server $prefix (eq $server "rabbitmq" | ternary " and QS_BROKER_PORT" "")) }}
{{- end }}
{{- end }}
{{- end }}

{{- /* `lookup` finds nothing under `helm template`. */}}
{{- if and $values.preflight (lookup "v1" "Namespace" "" "kube-system") }}
{{- $namespace := .Release.Namespace }}

{{- $owner := dig "metadata" "annotations" "meta.helm.sh/release-name" .Release.Name (lookup "v1" "PodTemplate" $namespace "tools") }}
{{- if ne $owner .Release.Name }}
{{- fail (printf "the namespace %s already has the release %s, and holds only one: upgrade that, or choose another namespace" $namespace $owner) }}
{{- end }}

{{- range (lookup "v1" "PersistentVolumeClaim" $namespace "").items }}
{{- $owner := dig "metadata" "labels" "app.kubernetes.io/instance" $.Release.Name . }}
{{- if and (regexMatch "^data-(postgres|rabbitmq)-1$" .metadata.name) (ne $owner $.Release.Name) }}
{{- fail (printf "the namespace %s has the volumes of the release %s: install under that name, or choose another namespace" $namespace $owner) }}
{{- end }}
{{- end }}

{{- with $values.existingSecret }}
{{- $secret := lookup "v1" "Secret" $namespace . }}
{{- if not $secret }}
{{- fail (printf "the namespace %s has no Secret %s: create it with `quicksand kubernetes secret`" $namespace .) }}
{{- end }}
{{- $data := $secret.data | default dict }}
{{- range $key := include "quicksand.requiredKeys" $ | fromYamlArray }}
{{- if not (hasKey $data $key) }}
{{- fail (printf "the Secret %s has no key %s: add it, or print the Secret again with `quicksand kubernetes secret`" $values.existingSecret $key) }}
{{- end }}
{{- end }}
{{- range $key, $value := $data }}
{{- if and (eq $values.environment "production") (contains "dev-only-" (b64dec $value)) }}
{{- fail (printf "%s in the Secret %s is a development secret, which production rejects: make your own with `quicksand secrets`" $key $values.existingSecret) }}
{{- end }}
{{- end }}
{{- /* A server keeps the passwords that it was initialized with. */}}
{{- range $server, $key := dict "postgres" "postgres.replicator" "rabbitmq" "erlang.cookie" }}
{{- range dig "spec" "template" "spec" "volumes" list (lookup "apps/v1" "StatefulSet" $namespace $server) }}
{{- if and (get $values $server).enabled (eq .name "secrets") }}
{{- $inUse := (first .projected.sources).secret.name }}
{{- if ne (dig "data" $key (get $data $key) (lookup "v1" "Secret" $namespace $inUse)) (get $data $key) }}
{{- fail (printf "%s runs with the passwords of the Secret %s, and %s has others: install anew, or change passwords with `quicksand rotate`" $server $inUse $values.existingSecret) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- if or $values.postgres.enabled $values.rabbitmq.enabled $values.monitoring.enabled (and $values.simulators.enabled $project.simulators) }}
{{- $found := false }}
{{- range (lookup "storage.k8s.io/v1" "StorageClass" "" "").items }}
{{- $isDefault := eq (dig "metadata" "annotations" "storageclass.kubernetes.io/is-default-class" "" .) "true" }}
{{- if empty $values.storageClass | ternary $isDefault (eq .metadata.name $values.storageClass) }}{{ $found = true }}{{ end }}
{{- end }}
{{- if not $found }}
{{- fail (printf "the cluster has no %s: set storageClass to one that `kubectl get storageclass` lists" (empty $values.storageClass | ternary "default StorageClass" (print "StorageClass " $values.storageClass))) }}
{{- end }}
{{- end }}

{{- with lookup "apps/v1" "StatefulSet" $namespace "rabbitmq" }}
{{- if and $values.rabbitmq.enabled (lt (int $values.rabbitmq.members) (int .spec.replicas)) }}
{{- fail (printf "rabbitmq.members is %v now, and with fewer the queues lose their majority: keep it" .spec.replicas) }}
{{- end }}
{{- end }}
{{- end }}
