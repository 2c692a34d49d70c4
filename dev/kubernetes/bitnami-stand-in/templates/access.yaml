{{- $prefix := include "prefix" . }}
{{- $labels := include "labels" . }}
{{- $sentinel := .Values.sentinel.enabled }}
apiVersion: v1
kind: Secret
metadata: {name: {{ $prefix }}}
data: {redis-password: {{ required "set auth.password" .Values.auth.password | b64enc }}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: {{ $prefix }}}
spec:
  podSelector: {matchLabels: { {{ $labels }} }}
  ingress:
    - ports: [{port: 6379}{{ if $sentinel }}, {port: 26379}{{ end }}]
---
apiVersion: v1
kind: Service
metadata: {name: {{ $prefix }}-headless}
spec:
  clusterIP: None
  publishNotReadyAddresses: {{ $sentinel }}
  selector: { {{ $labels }} }
  ports:
    - {name: tcp-redis, port: 6379, targetPort: redis}
    {{- if $sentinel }}
    - {name: tcp-sentinel, port: 26379, targetPort: redis-sentinel}
    {{- end }}
{{- range $component, $suffix := ternary (dict "node" "") (dict "master" "-master" "replica" "-replicas") $sentinel }}
---
apiVersion: v1
kind: Service
metadata: {name: {{ $prefix }}{{ $suffix }}}
spec:
  selector: { {{ $labels }}, app.kubernetes.io/component: {{ $component }} }
  ports:
    - {name: tcp-redis, port: 6379, targetPort: {{ ternary 6379 "redis" $sentinel }}}
    {{- if $sentinel }}
    - {name: tcp-sentinel, port: 26379, targetPort: 26379}
    {{- end }}
{{- end }}
