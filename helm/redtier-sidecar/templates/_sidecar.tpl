{{/* The same as the webhook injects, see docs/sidecar.md; helm/check compares them. */}}

{{/* For the volumes of the pod. Takes the workload's `kind` and `name`. */}}
{{- define "redtier-sidecar.volumes" -}}
{{- $document := printf "%s-%s-redtier" (required "redtier-sidecar.volumes: kind is missing; set it to the workload's kind, such as Deployment" .kind | lower) (required "redtier-sidecar.volumes: name is missing; set it to the workload's name" .name) -}}
- name: redtier-policy
  configMap: {name: {{ $document }}, optional: true}
- name: redtier-binding
  secret: {secretName: {{ $document }}-binding, optional: true}
{{- end }}

{{/* For the initContainers of the pod. Takes the `port` on which the app listens, and if need be: `portName`, which the
     Service's targetPort names; `quietToken`, see preStop; `image`; `env`, more variables; `resources`; `waitForPolicy`;
     `sourceAddress`, Pod or Loopback.
     For the local API, see docs/local-api.md: `api`; `jobQueues`, a list, which needs `jobToken` and `quietToken`;
     `jobPort`, by default `port` or 15903; `jobPathPrefix`; the pod's `terminationGracePeriodSeconds`. With `api` or `jobQueues`, `port` may be left out. */}}
{{- define "redtier-sidecar.container" -}}
{{- $api := or .api .jobQueues -}}
{{- $proxy := or .port (not $api) -}}
- name: redtier
  image: {{ .image | default "docker.io/redtier/sidecar:2.0.0-SNAPSHOT" }}
  restartPolicy: Always
  env:
    {{- if $proxy }}
    - {name: REDTIER_LISTEN_PORT, value: "15080"}
    - {name: REDTIER_APP_PORT, value: {{ required "redtier-sidecar.container: port is missing; set it to the port that the app listens on" .port | toString | quote }}}
    {{- end }}
    - {name: REDTIER_MANAGEMENT_PORT, value: "15901"}
    {{- with .quietToken }}
    - {name: REDTIER_QUIET_TOKEN, value: {{ . | quote }}}
    {{- end }}
    {{- with .sourceAddress }}
    {{- if not (has . (list "Pod" "Loopback")) }}
    {{- fail (printf "redtier-sidecar.container: sourceAddress is %q; use Pod or Loopback" (toString .)) }}
    {{- end }}
    - {name: REDTIER_SOURCE_ADDRESS, value: {{ . }}}
    {{- end }}
    {{- if $api }}
    - {name: REDTIER_API_PORT, value: "15902"}
    {{- end }}
    {{- if .jobQueues }}
    - {name: REDTIER_JOB_QUEUES, value: {{ join "," .jobQueues | quote }}}
    {{- if or .jobPort (not .port) }}
    - {name: REDTIER_JOB_PORT, value: {{ .jobPort | default 15903 | toString | quote }}}
    {{- end }}
    {{- with .jobPathPrefix }}
    - {name: REDTIER_JOB_PATH_PREFIX, value: {{ . | quote }}}
    {{- end }}
    - {name: REDTIER_JOB_TOKEN, value: {{ required "redtier-sidecar.container: jobToken is missing; set it to a random string of at least 16 characters" .jobToken | quote }}}
    {{- with .terminationGracePeriodSeconds }}
    - {name: REDTIER_GRACE_PERIOD, value: "{{ min . 99999 }}s"}
    {{- end }}
    {{- end }}
    {{- with .env }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  ports:
    {{- if $proxy }}
    - {name: {{ .portName | default "http" }}, containerPort: 15080, protocol: TCP}
    {{- end }}
    - {name: redtier-metrics, containerPort: 15901, protocol: TCP}
  {{- if .jobQueues }}
  lifecycle:
    preStop: {httpGet: {path: "/health/quiet?longest=0s&exit=true", port: 15901, httpHeaders: [{name: Authorization, value: {{ required "redtier-sidecar.container: quietToken is missing, so other pods could stop the delivery of jobs; set it to a random string" .quietToken | printf "Bearer %s" | quote }}}]}}
  {{- end }}
  startupProbe: {httpGet: {path: /health/live, port: 15901}, periodSeconds: 1, timeoutSeconds: 3, failureThreshold: 60}
  readinessProbe: {httpGet: {path: "/health/ready{{ if .waitForPolicy }}?policy=true{{ end }}", port: 15901}, periodSeconds: 5, timeoutSeconds: 3, failureThreshold: 1}
  livenessProbe: {httpGet: {path: /health/live, port: 15901}, periodSeconds: 10, timeoutSeconds: 3, failureThreshold: 6}
  resources: {{ .resources | default (dict "requests" (dict "cpu" "50m" "memory" "96Mi") "limits" (dict "memory" "192Mi")) | toJson }}
  securityContext:
    runAsNonRoot: true
    {{- /* With `fixedUser` false, the cluster assigns the user ID, as OpenShift requires. */}}
    {{- if ne (toString .fixedUser) "false" }}
    runAsUser: 1001
    {{- end }}
    readOnlyRootFilesystem: true
    allowPrivilegeEscalation: false
    capabilities: {drop: [ALL]}
    seccompProfile: {type: RuntimeDefault}
  volumeMounts:
    - {name: redtier-policy, mountPath: /etc/redtier/policy, readOnly: true}
    - {name: redtier-binding, mountPath: /etc/redtier/binding, readOnly: true}
{{- end }}

{{/* For the app's container: it ends when no requests come any more, since the sidecar ends after it. Takes the `quietToken`
     that the container has: a random text, without which other pods could send this one's clients away. Running jobs may
     use all but 5 s of `terminationGracePeriodSeconds`, which is 30 by default if there is a `jobToken`. */}}
{{- define "redtier-sidecar.preStop" -}}
{{- $token := "" }}{{ $grace := 0 }}{{ if kindIs "map" . }}{{ $grace = .terminationGracePeriodSeconds | default (ternary 0 30 (empty .jobToken)) }}{{ $token = .quietToken }}{{ end -}}
{httpGet: {path: "/health/quiet?longest=15s{{ with $grace }}&jobs={{ sub . 5 | max 0 | min 99999 }}s{{ end }}", port: 15901{{ with $token }}, httpHeaders: [{name: Authorization, value: {{ printf "Bearer %s" . | quote }}}]{{ end }}}}
{{- end }}

{{/* For the env of the app's container, if the sidecar serves the local API. Takes the `jobToken` that the sidecar has,
     and the `jobPort` on which a client's worker listens, unless it is 15903. */}}
{{- define "redtier-sidecar.env" -}}
- {name: REDTIER_API_URL, value: "http://127.0.0.1:15902"}
{{- with .jobPort }}
- {name: REDTIER_JOB_PORT, value: {{ toString . | quote }}}
{{- end }}
{{- with .jobToken }}
- {name: REDTIER_JOB_TOKEN, value: {{ . | quote }}}
{{- end }}
{{- end }}
