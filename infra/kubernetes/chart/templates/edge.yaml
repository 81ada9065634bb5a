{{- $project := include "quicksand.project" . | fromYaml }}
{{- $it := dict "root" . "name" "edge" }}
{{- $domain := printf "%s.svc.%s" .Release.Namespace .Values.clusterDomain }}
{{- $keepAlive := coalesce .Values.edge.env.EDGE_KEEP_ALIVE_SECONDS .Values.edge.keepAliveSeconds 60 }}
{{- $stop := add 15 $keepAlive }}
{{- $env := dict "ENVIRONMENT" .Values.environment "EDGE_BIND" "0.0.0.0:8080" "EDGE_INTERNAL_BIND" "0.0.0.0:8081"
      "EDGE_METRICS_BIND" "0.0.0.0:8404" "EDGE_DOMAIN" $domain "EDGE_BALANCE" .Values.edge.balance "EDGE_VISITOR_TOKEN" "visitor"
      "EDGE_INIT_STATE" "down" "EDGE_PROXY_HOPS" (.Values.edge.proxyHops | default 1) "EDGE_KEEP_ALIVE_SECONDS" $keepAlive
      "EDGE_STOP_SECONDS" $stop }}
{{- with .Values.edge.trustedProxies }}{{ $_ := set $env "EDGE_TRUSTED_PROXIES" (join " " .) }}{{ end }}
{{- if include "quicksand.hasControlRoom" . }}
{{- $_ := set $env "EDGE_ROOM" (printf "%s.%s:8080 resolvers cluster init-addr none" $project.room $domain) }}
{{- end }}
{{- range $variable, $port := $project.hostPorts }}{{ $_ := set $env $variable $port }}{{ end }}
{{- $env = mergeOverwrite $env .Values.edge.env }}
{{- $checksums := list }}
{{- /* One ConfigMap for the edge's own files, and one for each front end. A key cannot hold a slash, so they are numbered. */}}
{{- range $name, $directory := $project.edgeDirectories }}
---
apiVersion: v1
kind: ConfigMap
{{ include "quicksand.metadata" (dict "root" $ "name" $name) }}
binaryData:
  {{- range $index, $file := $directory.files }}
  {{- $content := $.Files.Get (printf "files/%s/%s" $name $file) }}
  {{- $checksums = append $checksums (sha256sum $content) }}
  {{ $index }}-{{ regexReplaceAll "[^\\w.-]" $file "_" }}: {{ b64enc $content | quote }}
  {{- end }}
{{- end }}
---
apiVersion: apps/v1
kind: Deployment
{{ include "quicksand.metadata" $it }}
spec:
  replicas: {{ .Values.edge.replicas }}
  minReadySeconds: 3
  revisionHistoryLimit: 3
  strategy:
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  selector:
    matchLabels: {{- include "quicksand.selector" $it | nindent 6 }}
  template:
    {{- include "quicksand.pod" (dict "root" . "name" "edge" "user" 99 "networks" $project.components.edge.networks "values" .Values.edge.pod "graceSeconds" (add 10 $stop .Values.edge.preStopSeconds) "config" (join "" $checksums)) | nindent 4 }}
      containers:
        - {{- include "quicksand.container" (dict "root" . "name" "edge" "image" (include "quicksand.thirdPartyImage" (dict "root" . "name" "haproxy")) "resources" .Values.edge.resources "env" $env) | nindent 10 }}
          args: [haproxy, -db, -f, /etc/edge/haproxy.cfg, -f, /etc/edge/front.cfg, -f, /etc/edge/kubernetes.cfg]
          ports:
            - {name: http, containerPort: 8080}
            - {name: services, containerPort: 8081}
            - {name: metrics, containerPort: 8404}
          # A new edge responds with 503 until it has resolved and checked the services. A service that is down must not
          # make the edge unready, so this is a delay and not a condition. GKE's load balancer adopts this probe, but
          # only if it is on the serving port.
          readinessProbe: {httpGet: {path: /front/health, port: http}, initialDelaySeconds: 4, periodSeconds: 2, timeoutSeconds: 5}
          livenessProbe: {httpGet: {path: /alive, port: metrics}, periodSeconds: 10, timeoutSeconds: 10, failureThreshold: 6}
          lifecycle:  # until no node routes to it any more; then the image's SIGUSR1 stops it gracefully
            preStop: {sleep: {seconds: {{ .Values.edge.preStopSeconds }}}}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            {{- range $name, $directory := $project.edgeDirectories }}
            - {name: {{ $name }}, mountPath: {{ $directory.mountPath }}, readOnly: true}
            {{- end }}
      volumes:
        - {name: tmp, emptyDir: {}}
        {{- range $name, $directory := $project.edgeDirectories }}
        - name: {{ $name }}
          configMap:
            name: {{ $name }}
            items:
              {{- range $index, $file := $directory.files }}
              - {key: {{ $index }}-{{ regexReplaceAll "[^\\w.-]" $file "_" }}, path: {{ quote $file }}}
              {{- end }}
        {{- end }}
---
apiVersion: v1
kind: Service
{{ include "quicksand.metadata" (merge (dict "annotations" .Values.edge.service.annotations) $it) }}
spec:
  type: {{ .Values.edge.service.type }}
  {{- if ne .Values.edge.service.type "ClusterIP" }}
  externalTrafficPolicy: Local  # keeps the client's address, for the limits per client
  {{- end }}
  selector: {{- include "quicksand.selector" $it | nindent 4 }}
  ports:
    - name: http
      port: 8080
      {{- with .Values.edge.service.nodePort }}
      nodePort: {{ . }}
      {{- end }}
{{- include "quicksand.serviceObject" (dict "root" . "name" "edge-internal" "of" "edge" "ports" (dict "services" 8081)) }}
{{- include "quicksand.serviceObject" (dict "root" . "name" "edge-metrics" "of" "edge" "ports" (dict "metrics" 8404)) }}
{{- include "quicksand.disruptionBudget" $it }}
{{- with .Values.ingress }}
{{- if .enabled }}
{{- $annotations := deepCopy (.annotations | default dict) }}
{{- /* By default AWS's load balancer checks `/`, and sends requests to node ports. */}}
{{- if eq .className "alb" }}
{{- if not (hasKey $annotations "alb.ingress.kubernetes.io/healthcheck-port") }}
{{- $_ := merge $annotations (dict "alb.ingress.kubernetes.io/healthcheck-path" "/front/health") }}
{{- end }}
{{- if eq $.Values.edge.service.type "ClusterIP" }}
{{- $_ := merge $annotations (dict "alb.ingress.kubernetes.io/target-type" "ip") }}
{{- end }}
{{- end }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
{{ include "quicksand.metadata" (merge (dict "annotations" $annotations) $it) }}
spec:
  {{- with .className }}
  ingressClassName: {{ . }}
  {{- end }}
  {{- if .tlsSecret }}
  tls: [{hosts: [{{ quote .host }}], secretName: {{ .tlsSecret }}}]
  {{- end }}
  rules:
    - host: {{ quote .host }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend: {service: {name: edge, port: {name: http}}}
{{- end }}
{{- end }}
{{- with .Values.httpRoute }}
{{- if .enabled }}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
{{ include "quicksand.metadata" (merge (dict "annotations" .annotations) $it) }}
spec:
  parentRefs: {{- toYaml .parentRefs | nindent 4 }}
  hostnames: {{- toYaml .hostnames | nindent 4 }}
  rules:
    - matches: [{path: {type: PathPrefix, value: /}}]
      backendRefs: [{name: edge, port: 8080}]
      {{- with .requestTimeout }}
      timeouts: {request: {{ quote . }}}
      {{- end }}
{{- end }}
{{- end }}
