{{- $root := . }}
# For clients in the cluster: the colours that receive requests, regardless of their weights.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  labels:
    {{- include "shop.labels" . | nindent 4 }}
spec:
  selector:
    {{- include "shop.selectorLabels" . | nindent 4 }}
    app.kubernetes.io/component: web
    {{- with include "shop.soleColour" . }}
    shop/colour: {{ . }}
    {{- end }}
  ports:
    - {name: http, port: 8080, targetPort: http}
{{- range $name, $colour := include "shop.colours" . | fromYaml }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $root.Release.Name }}-{{ $name }}
  labels:
    {{- include "shop.labels" $root | nindent 4 }}
spec:
  selector:
    {{- include "shop.selectorLabels" $root | nindent 4 }}
    shop/colour: {{ $name }}
  ports:
    - {name: http, port: 8080, targetPort: http}
{{- end }}
