{{- $root := . }}
{{- range $name, $colour := include "shop.colours" . | fromYaml }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $root.Release.Name }}-{{ $name }}
  labels:
    {{- include "shop.labels" $root | nindent 4 }}
    shop/colour: {{ $name }}
spec:
  # No replicas: their number is the autoscaler's.
  strategy:
    type: RollingUpdate
    # All new pods at once, and none of the old ones goes before a new one is ready.
    rollingUpdate: {maxUnavailable: 0, maxSurge: 100%}
  # A version that does not get ready stays beside the old one; helm upgrade --rollback-on-failure takes it back.
  progressDeadlineSeconds: 300
  selector:
    matchLabels:
      {{- include "shop.selectorLabels" $root | nindent 6 }}
      shop/colour: {{ $name }}
  template:
    metadata:
      labels:
        {{- include "shop.selectorLabels" $root | nindent 8 }}
        app.kubernetes.io/component: web
        shop/colour: {{ $name }}
    spec:
      topologySpreadConstraints:
        {{- range list "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
        - topologyKey: {{ . }}
          maxSkew: 1
          # Better together than not at all.
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "shop.selectorLabels" $root | nindent 14 }}
              shop/colour: {{ $name }}
          matchLabelKeys: [pod-template-hash]
        {{- end }}
      {{- include "shop.pod" (dict "root" $root "tag" $colour.tag) | nindent 6 }}
{{- end }}
{{- if .Values.mail.host }}
---
# Sends the mails of campaigns, five at once in each pod.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}-mailer
  labels:
    {{- include "shop.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.mail.replicas }}
  selector:
    matchLabels:
      {{- include "shop.selectorLabels" . | nindent 6 }}
      app.kubernetes.io/component: mailer
  template:
    metadata:
      labels:
        {{- include "shop.selectorLabels" . | nindent 8 }}
        app.kubernetes.io/component: mailer
    spec:
      {{- $env := list (dict "name" "SMTP_HOST" "value" .Values.mail.host) (dict "name" "SMTP_PORT" "value" (toString .Values.mail.port)) }}
      {{- include "shop.pod" (dict "root" . "tag" (include "shop.mainTag" .) "env" $env) | nindent 6 }}
{{- end }}
