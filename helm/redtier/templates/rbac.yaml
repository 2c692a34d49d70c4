{{- $rules := (include "redtier.rules" . | fromYaml).rules }}
{{- if .Values.watchNamespaces }}
{{- range .Values.watchNamespaces }}
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: redtier-operator-resources
  namespace: {{ . | quote }}
  labels: {{- include "redtier.labels" $ | nindent 4 }}
rules: {{- concat $rules (include "redtier.namespaceRules" $ | fromYaml).rules | toYaml | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: redtier-operator-resources
  namespace: {{ . | quote }}
  labels: {{- include "redtier.labels" $ | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: redtier-operator-resources
subjects:
  - kind: ServiceAccount
    name: {{ $.Values.serviceAccount.name | quote }}
    namespace: {{ $.Release.Namespace | quote }}
---
{{- end }}
{{- else }}
# Cluster-wide, because RedisClusters and policies live in any namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ include "redtier.name" . }}
  labels: {{- include "redtier.labels" . | nindent 4 }}
rules: {{- concat $rules (include "redtier.clusterRules" . | fromYaml).rules | toYaml | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ include "redtier.name" . }}
  labels: {{- include "redtier.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ include "redtier.name" . }}
subjects:
  - kind: ServiceAccount
    name: {{ .Values.serviceAccount.name | quote }}
    namespace: {{ .Release.Namespace | quote }}
---
{{- end }}
# The Lease by which one of several operators acts. Only here: other namespaces have those of other programs.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ include "redtier.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "redtier.labels" . | nindent 4 }}
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [redtier-operator]
    verbs: [get, patch]
  # A name can't be asked for here: who creates has none yet.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create]
  # The versions of Redis that the platform team names for RedisClusters with autoMinorUpgrade.
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [redtier-versions]
    verbs: [get]
  {{- if .Values.watchNamespaces }}
  # Events of the Lease, which report watched namespaces that are inaccessible.
  - apiGroups: [""]
    resources: [events]
    verbs: [get, create, patch]
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ include "redtier.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "redtier.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ include "redtier.name" . }}
subjects:
  - kind: ServiceAccount
    name: {{ .Values.serviceAccount.name | quote }}
    namespace: {{ .Release.Namespace | quote }}
