{{- define "shop.backends" }}
      backendRefs:
        {{- $root := . }}
        {{- $sticky := .Values.gateway.stickySessions | default "" }}
        {{- if eq $sticky "Traefik" }}
        - {group: traefik.io, kind: TraefikService, name: {{ .Release.Name }}-sticky}
        {{- else }}
        {{- range $name, $colour := include "shop.colours" . | fromYaml }}
        - {name: {{ $root.Release.Name }}-{{ $name }}, port: 8080, weight: {{ $colour.weight }}}
        {{- end }}
        {{- end }}
      {{- if eq $sticky "GatewayAPI" }}
      sessionPersistence: {type: Cookie}
      {{- end }}
      {{- include "shop.filters" . }}
{{- end }}
{{- define "shop.filters" }}
      {{- $filters := .Values.gateway.filters | default list }}
      {{- if .Values.gateway.redirectListener }}
      {{- $header := dict "name" "Strict-Transport-Security" "value" "max-age=31536000" }}
      {{- $filters = append $filters (dict "type" "ResponseHeaderModifier" "responseHeaderModifier" (dict "set" (list $header))) }}
      {{- end }}
      {{- with $filters }}
      filters: {{ toJson . }}
      {{- end }}
{{- end }}
{{- if .Values.gateway.enabled }}
{{- $weight := 0 }}
{{- range include "shop.colours" . | fromYaml }}{{ $weight = add $weight .weight }}{{ end }}
{{- if ne (int $weight) 100 }}
{{- fail (printf "colours: the weights of the enabled colours add up to %d; they must add up to 100" (int $weight)) }}
{{- end }}
{{- if and .Values.adminNetworks (not .Values.gateway.networks) }}
{{- fail "adminNetworks: behind a gateway, all clients appear with the gateway's address; also set gateway.networks to the networks of the gateway" }}
{{- end }}
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: {{ .Release.Name }}
  labels:
    {{- include "shop.labels" . | nindent 4 }}
spec:
  parentRefs:
    - name: {{ .Values.gateway.name }}
      {{- with .Values.gateway.namespace }}
      namespace: {{ . }}
      {{- end }}
      {{- with .Values.gateway.listener }}
      sectionName: {{ . }}
      {{- end }}
  {{- with .Values.gateway.hostnames }}
  hostnames: {{ toJson . }}
  {{- end }}
  rules:
    - matches:
        - path: {type: PathPrefix, value: /api/v1}
      {{- include "shop.backends" . }}
    - matches:
        - path: {type: PathPrefix, value: /api/v2}
      {{- if .Values.gateway.v2Service }}
      backendRefs:
        - {name: {{ .Values.gateway.v2Service }}, port: 8080}
      {{- include "shop.filters" . }}
      {{- else }}
      {{- include "shop.backends" . }}
      {{- end }}
    {{- if .Values.adminNetworks }}
    # Who may is said by the limit `admin`.
    - matches:
        - path: {type: PathPrefix, value: /admin}
      {{- include "shop.backends" . }}
    {{- end }}
{{- end }}
