{{- /* Values of an earlier chart have neither alarms nor dashboards. */}}
{{- with .Values.alarms }}
{{- if .enabled }}
{{- $rules := $.Files.Get "monitoring/alarms.yaml" }}
{{- range $name, $value := .thresholds }}
{{- $rules = regexReplaceAll (printf "[0-9.]+ # %s\n" $name) $rules (printf "%v\n" $value) }}
{{- end }}
{{- /* A threshold without a value keeps the number in the file. */}}
{{- $rules = regexReplaceAll "([0-9]) # [a-zA-Z]+\n" $rules "${1}\n" }}
{{- with .runbooks }}
{{- $rules = regexReplaceAll "runbook_url: [^#]+" $rules (printf "runbook_url: %s" .) }}
{{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "redtier.name" $ }}
  namespace: {{ $.Release.Namespace | quote }}
  labels:
    {{- include "redtier.labels" $ | nindent 4 }}
    {{- with ($.Values.monitoring | default dict).labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  {{- fromYaml $rules | toYaml | nindent 2 }}
{{- end }}
{{- end }}
{{- with .Values.dashboards }}
{{- if .enabled }}
{{- $labels := .labels | default (dict "grafana_dashboard" "1") }}
{{- range $path, $_ := $.Files.Glob "monitoring/dashboards/*.json" }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: redtier-dashboard-{{ base $path | trimSuffix ".json" }}
  namespace: {{ $.Release.Namespace | quote }}
  labels:
    {{- include "redtier.labels" $ | nindent 4 }}
    {{- toYaml $labels | nindent 4 }}
data:
  redtier-{{ base $path }}: |
    {{- $.Files.Get $path | nindent 4 }}
{{- end }}
{{- end }}
{{- end }}
