{{- define "prefix" }}{{ .Release.Name }}{{ if not (contains "redis" .Release.Name) }}-redis{{ end }}{{ end }}
{{- define "labels" }}app.kubernetes.io/name: redis, app.kubernetes.io/instance: {{ .Release.Name }}{{ end }}
