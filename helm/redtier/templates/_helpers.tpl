{{/* Names are fixed: two operators in one cluster would fight over every RedisCluster, and Helm refuses to take over
     the first one's ClusterRole. */}}
{{- define "redtier.name" -}}redtier-operator{{- end }}

{{- define "redtier.webhookSecret" -}}
{{- .Values.injection.certificate.secretName | default (printf "%s-webhook" (include "redtier.name" .)) }}
{{- end }}

{{/* Who provides the webhook's certificate: User, Helm or Operator; empty without a webhook. An existing certificate
     stays, so that old and new pods are both trusted during an upgrade. A new installation with watchNamespaces gets no
     cluster-wide permission unless the values ask for it. */}}
{{- define "redtier.certificateManager" -}}
{{- if .Values.injection.enabled }}
{{- if .Values.injection.certificate.secretName }}User
{{- else if .Values.injection.certificate.managedBy }}{{ .Values.injection.certificate.managedBy }}
{{- else if and .Values.watchNamespaces (lookup "v1" "Secret" .Release.Namespace (printf "%s-certificate" (include "redtier.name" .))) }}Operator
{{- else if or .Values.watchNamespaces (lookup "v1" "Secret" .Release.Namespace (include "redtier.webhookSecret" .)) }}Helm
{{- else }}Operator
{{- end }}
{{- end }}
{{- end }}

{{- define "redtier.selectorLabels" -}}
app.kubernetes.io/name: redtier
app.kubernetes.io/component: operator
{{- end }}

{{- define "redtier.labels" -}}
{{ include "redtier.selectorLabels" . }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- end }}

{{/* The port of the webhook. Upgrades with --reuse-values bring the values of an earlier chart, which lack what is new. */}}
{{- define "redtier.webhookPort" -}}{{ .Values.injection.port | default 8443 }}{{- end }}

{{/* The port of probes and metrics. */}}
{{- define "redtier.httpPort" -}}
{{- $host := .Values.hostNetwork | default dict }}
{{- ternary ($host.httpPort | default 8080) 8080 ($host.enabled | default false) }}
{{- end }}

{{/* Of the operator's container and that of `helm test`. The value is absent when the user sets it to null, and in the values of 0.1.0.
     Other values that 0.1.0 lacks tell the two cases apart; the same upgrade may set some of them. */}}
{{- define "redtier.containerSecurityContext" -}}
{{- if .Values.containerSecurityContext }}
{{- toYaml .Values.containerSecurityContext }}
{{- else if not (and (hasKey .Values "watchNamespaces") (hasKey .Values "aggregateClusterRoles") (hasKey .Values "deletionProtection")) }}
{{- dict "allowPrivilegeEscalation" false "readOnlyRootFilesystem" true "capabilities" (dict "drop" (list "ALL")) | toYaml }}
{{- end }}
{{- end }}

{{/* Names out of a list of {name: ...}, separated by commas. */}}
{{- define "redtier.names" -}}
{{- $names := list }}{{ range . }}{{ $names = append $names .name }}{{ end }}{{ join "," $names }}
{{- end }}

{{/* Whether Java gets its options as arguments, about which it prints nothing. Those with quotes, which only Java can take apart, go into
     JAVA_TOOL_OPTIONS, as does what a user gives there. */}}
{{- define "redtier.javaArguments" -}}
{{- $own := false }}{{ range .Values.extraEnv }}{{ if eq .name "JAVA_TOOL_OPTIONS" }}{{ $own = true }}{{ end }}{{ end }}
{{- if not (or $own (regexMatch "[\"']" .Values.javaOptions)) }}
{{- regexFindAll "[^\\s]+" .Values.javaOptions -1 | toYaml }}
{{- end }}
{{- end }}

{{/* What the chart sets; a variable of extraEnv takes the place of the one of the same name. */}}
{{- define "redtier.env" -}}
- name: REDTIER_LEASE_HOLDER
  valueFrom: {fieldRef: {fieldPath: metadata.name}}
- name: REDTIER_LEASE_NAMESPACE
  valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
# Nobody waits for a single one, which may take its time on a busy machine.
- name: REDTIER_LEASE_DURATION
  value: {{ ternary "15s" "30s" (gt (int .Values.replicas) 1) }}
{{- if regexMatch "[\"']" .Values.javaOptions }}
- name: JAVA_TOOL_OPTIONS
  value: {{ .Values.javaOptions | quote }}
{{- end }}
- name: QUARKUS_LOG_CATEGORY__IO_REDTIER__LEVEL
  value: {{ .Values.logLevel | quote }}
- name: REDTIER_ROLLOUTS_MAX_CONCURRENT
  value: {{ (.Values.rollouts | default dict).maxConcurrent | default 3 | quote }}
{{- with (.Values.rollouts | default dict).continueAfter }}
- name: REDTIER_ROLLOUTS_CONTINUE_AFTER
  value: {{ . | quote }}
{{- end }}
- name: REDTIER_REDISCLUSTER_IMAGE_REPOSITORY
  value: {{ .Values.redisImageRepository | quote }}
- name: REDTIER_REDISCLUSTER_VALKEY_IMAGE_REPOSITORY
  value: {{ .Values.valkeyImageRepository | default "docker.io/valkey/valkey" | quote }}
- name: REDTIER_REDISCLUSTER_EXPORTER_IMAGE
  value: {{ .Values.exporterImage | default "docker.io/oliver006/redis_exporter:v1.89.0" | quote }}
{{- if (.Values.hostNetwork | default dict).enabled }}
{{- if not .Values.hostNetwork.nodeCidrs }}
{{- fail "hostNetwork.nodeCidrs is empty, so the NetworkPolicies of RedisClusters would block the operator; set it to the networks of your Kubernetes nodes, such as [10.0.0.0/16]" }}
{{- end }}
{{- if and .Values.injection.enabled (eq (include "redtier.httpPort" .) (include "redtier.webhookPort" .)) }}
{{- fail "hostNetwork.httpPort and injection.port are the same; use two different ports" }}
{{- end }}
- name: QUARKUS_HTTP_PORT
  value: {{ include "redtier.httpPort" . | quote }}
- name: REDTIER_REDISCLUSTER_OPERATOR_NETWORKS
  value: {{ join "," .Values.hostNetwork.nodeCidrs | quote }}
{{- end }}
{{- $egress := (.Values.egress | default dict).allowedCidrs | default list }}
{{- range (.Values.egress | default dict).deniedCidrs }}{{ $egress = append $egress (printf "!%s" .) }}{{ end }}
{{- with $egress }}
- name: REDTIER_EGRESS
  value: {{ join "," . | quote }}
{{- end }}
{{- if and (kindIs "slice" .Values.allowedClusterIssuers) (not (has "*" .Values.allowedClusterIssuers)) }}
- name: REDTIER_REDISCLUSTER_ALLOWED_CLUSTER_ISSUERS
  value: {{ join "," .Values.allowedClusterIssuers | default "," | quote }}
{{- end }}
{{- with .Values.clusterDomain }}
- name: REDTIER_CLUSTER_DOMAIN
  value: {{ . | quote }}
{{- end }}
{{- with .Values.redisImagePullSecrets }}
- name: REDTIER_REDISCLUSTER_IMAGE_PULL_SECRETS
  value: {{ include "redtier.names" . | quote }}
{{- end }}
{{- with (.Values.monitoring | default dict).labels }}
- name: REDTIER_MONITORING_LABELS
  value: {{ $labels := list }}{{ range $name, $value := . }}{{ $labels = append $labels (printf "%s=%s" $name $value) }}{{ end }}{{ join "," $labels | quote }}
{{- end }}
{{- with .Values.watchNamespaces }}
- name: REDTIER_WATCH_NAMESPACES
  value: {{ join "," . | quote }}
{{- end }}
{{- if .Values.injection.enabled }}
- name: REDTIER_INJECTION_WEBHOOK_PORT
  value: {{ include "redtier.webhookPort" . | quote }}
{{- if eq (include "redtier.certificateManager" .) "Operator" }}
- name: REDTIER_INJECTION_WEBHOOK_CERTIFICATE_NAMESPACE
  valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
{{- end }}
- name: REDTIER_INJECTION_EVICT_WITHOUT_SIDECAR
  value: {{ .Values.injection.evictWithoutSidecar | default false | quote }}
{{- end }}
{{- /* Also for the gateways of RedisClusters, which run the same image. */}}
- name: REDTIER_INJECTION_IMAGE
  value: {{ printf "%s:%s" .Values.injection.image.repository (default .Chart.AppVersion .Values.injection.image.tag) | quote }}
{{- with .Values.injection.imagePullSecrets }}
- name: REDTIER_INJECTION_IMAGE_PULL_SECRETS
  value: {{ include "redtier.names" . | quote }}
{{- end }}
- name: REDTIER_INJECTION_FIXED_USER
  value: {{ ne (toString .Values.injection.fixedUser) "false" | quote }}
- name: REDTIER_INJECTION_CPU_REQUEST
  value: {{ .Values.injection.cpuRequest | quote }}
- name: REDTIER_INJECTION_MEMORY_REQUEST
  value: {{ .Values.injection.memoryRequest | quote }}
- name: REDTIER_INJECTION_MEMORY_LIMIT
  value: {{ .Values.injection.memoryLimit | quote }}
- name: REDTIER_INJECTION_CPU_LIMIT
  value: {{ .Values.injection.cpuLimit | quote }}
- name: REDTIER_INJECTION_TRUSTED_PROXIES
  value: {{ join "," .Values.injection.trustedProxies | default "none" | quote }}
- name: REDTIER_INJECTION_LOG_FORMAT
  value: {{ .Values.injection.logFormat | default "Text" }}
{{- with .Values.tracing }}
{{- if .endpoint }}
- name: REDTIER_INJECTION_TRACING_ENDPOINT
  value: {{ .endpoint | quote }}
- name: REDTIER_INJECTION_TRACING_PROTOCOL
  value: {{ .protocol | default "http/protobuf" | quote }}
- name: REDTIER_INJECTION_TRACING_SAMPLE_RATIO
  value: {{ ternary .sampleRatio 1 (hasKey . "sampleRatio") | quote }}
{{- with .headersSecret }}
- name: REDTIER_INJECTION_TRACING_HEADERS_SECRET
  value: {{ . | quote }}
{{- end }}
{{- end }}
{{- end }}
{{- with .Values.injection.httpsProxy }}
- name: REDTIER_INJECTION_HTTPS_PROXY
  value: {{ . | quote }}
{{- end }}
{{- with .Values.injection.noProxy }}
- name: REDTIER_INJECTION_NO_PROXY
  value: {{ . | quote }}
{{- end }}
{{- end }}
