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
     Service's targetPort names; `quietToken`, see preStop; `image`; `env`, more variables; `resources`. */}}
{{- define "redtier-sidecar.container" -}}
- name: redtier
  image: {{ .image | default "docker.io/redtier/sidecar:0.3.0-SNAPSHOT" }}
  restartPolicy: Always
  env:
    - {name: REDTIER_LISTEN_PORT, value: "15080"}
    - {name: REDTIER_APP_PORT, value: {{ required "redtier-sidecar.container: port is missing; set it to the port that the app listens on" .port | toString | quote }}}
    - {name: REDTIER_MANAGEMENT_PORT, value: "15901"}
    {{- with .quietToken }}
    - {name: REDTIER_QUIET_TOKEN, value: {{ . | quote }}}
    {{- end }}
    {{- with .env }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  ports:
    - {name: {{ .portName | default "http" }}, containerPort: 15080, protocol: TCP}
    - {name: redtier-metrics, containerPort: 15901, protocol: TCP}
  startupProbe: {httpGet: {path: /health/live, port: 15901}, periodSeconds: 1, timeoutSeconds: 3, failureThreshold: 60}
  readinessProbe: {httpGet: {path: /health/ready, port: 15901}, periodSeconds: 5, timeoutSeconds: 3, failureThreshold: 1}
  resources: {{ .resources | default (dict "requests" (dict "cpu" "50m" "memory" "96Mi") "limits" (dict "memory" "192Mi")) | toJson }}
  securityContext:
    runAsNonRoot: true
    runAsUser: 1001
    readOnlyRootFilesystem: true
    allowPrivilegeEscalation: false
    capabilities: {drop: [ALL]}
    seccompProfile: {type: RuntimeDefault}
  volumeMounts:
    - {name: redtier-policy, mountPath: /etc/redtier/policy, readOnly: true}
    - {name: redtier-binding, mountPath: /etc/redtier/binding, readOnly: true}
{{- end }}

{{/* For the app's container: it ends when no requests come any more, since the sidecar ends after it. Takes the `quietToken`
     that the container has: a random text, without which other pods could send this one's clients away. */}}
{{- define "redtier-sidecar.preStop" -}}
{{- $token := "" }}{{ if kindIs "map" . }}{{ $token = .quietToken }}{{ end -}}
{httpGet: {path: "/health/quiet?longest=15s", port: 15901{{ with $token }}, httpHeaders: [{name: Authorization, value: {{ printf "Bearer %s" . | quote }}}]{{ end }}}}
{{- end }}
