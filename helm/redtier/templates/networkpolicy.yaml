{{- $policy := .Values.networkPolicy | default dict }}
{{- if $policy.enabled }}
{{- if (.Values.hostNetwork | default dict).enabled }}
{{- fail "networkPolicy.enabled has no effect on pods with hostNetwork.enabled; set it to false, and use the firewall of the Kubernetes nodes" }}
{{- end }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- /* docs/security.md has users create a NetworkPolicy with the operator's plain name. */}}
  name: {{ include "redtier.name" . }}-ingress
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "redtier.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "redtier.selectorLabels" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: {{ include "redtier.httpPort" . }}, protocol: TCP}]
      from:
        - podSelector: {}
        {{- with $policy.metricsFrom }}
        {{- include "redtier.peers" . | nindent 8 }}
        {{- end }}
    {{- if .Values.injection.enabled }}
    - ports: [{port: {{ include "redtier.webhookPort" . }}, protocol: TCP}]
      {{- with $policy.webhookFrom }}
      from: {{- include "redtier.peers" . | nindent 8 }}
      {{- end }}
    {{- end }}
{{- end }}
