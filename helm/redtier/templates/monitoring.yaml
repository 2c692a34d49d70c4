{{- /* An upgrade with --reuse-values brings the values of an earlier chart, which do not have it. */}}
{{- $monitoring := .Values.monitoring | default dict }}
{{- if $monitoring.podMonitor }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "redtier.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "redtier.labels" . | nindent 4 }}
    {{- with $monitoring.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels: {{- include "redtier.selectorLabels" . | nindent 6 }}
  podMetricsEndpoints:
    - port: http
      path: /q/metrics
      # The namespace in a metric is that of the RedisCluster, not that of the operator.
      honorLabels: true
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: redtier-ratelimit
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "redtier.labels" . | nindent 4 }}
    {{- with $monitoring.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  namespaceSelector:
    {{- if .Values.watchNamespaces }}
    matchNames: {{- toYaml .Values.watchNamespaces | nindent 6 }}
    {{- else }}
    any: true
    {{- end }}
  selector:
    matchLabels: {redtier.io/component: ratelimit}
  podMetricsEndpoints:
    - port: redtier-metrics
{{- if .Values.injection.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: redtier-sidecars
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "redtier.labels" . | nindent 4 }}
    {{- with $monitoring.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  namespaceSelector:
    {{- if .Values.watchNamespaces }}
    matchNames: {{- toYaml .Values.watchNamespaces | nindent 6 }}
    {{- else }}
    any: true
    {{- end }}
  selector:
    matchExpressions:
      - {key: redtier.io/inject, operator: Exists}
  podMetricsEndpoints:
    - port: redtier-metrics
{{- end }}
{{- end }}
