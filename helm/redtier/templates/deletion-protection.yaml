{{- if .Capabilities.APIVersions.Has "admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy" }}
{{/* An upgrade with --reuse-values brings the values of an earlier chart, which do not say it. */}}
{{- if and (not .Values.watchNamespaces) (ne (toString .Values.deletionProtection) "false") }}
# Refuses to delete a RedisCluster that its owner protects. The API server does so by itself, with or without an operator.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: redtier-deletion-protection
  labels: {{- include "redtier.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [redtier.io]
        apiVersions: ["*"]
        operations: [DELETE]
        resources: [redisclusters]
  validations:
    - expression: >-
        !has(oldObject.metadata.annotations) ||
        !('redtier.io/protected' in oldObject.metadata.annotations) ||
        oldObject.metadata.annotations['redtier.io/protected'] != 'true'
      reason: Forbidden
      message: the RedisCluster is protected from deletion; remove its annotation redtier.io/protected first
      messageExpression: >-
        'the RedisCluster is protected from deletion. To allow deletion, run: kubectl annotate rdc ' + oldObject.metadata.name +
        ' -n ' + oldObject.metadata.namespace + ' redtier.io/protected-'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: redtier-deletion-protection
  labels: {{- include "redtier.labels" . | nindent 4 }}
spec:
  policyName: redtier-deletion-protection
  validationActions: [Deny]
{{- end }}
{{- end }}
