{{- /*
Only a Helm that reaches the cluster runs the hook, and only there does lookup return a list. Argo CD renders without a cluster.
It excludes Leases, so it would warn about this one, and could not delete it.
*/}}
{{- if lookup "v1" "Secret" .Release.Namespace "" }}
# The Lease that operators have made goes with the release: a hook is deleted before it is made, and once more after that.
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: {{ include "redtier.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "redtier.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: post-delete
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
{{- end }}
