{{- with .Values.retire }}
{{- $colour := get $.Values.colours . }}
{{- if $colour.weight }}
{{- fail (printf "retire: %s still has weight %d; move its weight to the other colour first" . (int $colour.weight)) }}
{{- end }}
{{- $name := printf "%s-%s" $.Release.Name . }}
# Waits, then deletes the colour that requests have left. Going back (helm rollback) deletes this Job.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-retire-{{ $.Release.Revision }}
  labels:
    {{- include "shop.labels" $ | nindent 4 }}
spec:
  ttlSecondsAfterFinished: 3600
  template:
    spec:
      restartPolicy: OnFailure
      serviceAccountName: {{ $name }}-retire
      securityContext:
        {{- include "shop.podSecurityContext" $ | nindent 8 }}
      initContainers:
        - name: wait
          image: {{ include "shop.image" (dict "root" $ "tag" $colour.tag) }}
          command: [sleep, {{ $.Values.retireAfterSeconds | quote }}]
          resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {memory: 16Mi}}
          securityContext:
            {{- include "shop.containerSecurityContext" $ | nindent 12 }}
      containers:
        - name: delete
          image: registry.k8s.io/kubectl:v1.35.2
          command: [kubectl, delete, --ignore-not-found, deployment/{{ $name }}, horizontalpodautoscaler/{{ $name }}]
          resources: {requests: {cpu: 10m, memory: 64Mi}, limits: {memory: 128Mi}}
          securityContext:
            {{- include "shop.containerSecurityContext" $ | nindent 12 }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}-retire
  labels:
    {{- include "shop.labels" $ | nindent 4 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}-retire
  labels:
    {{- include "shop.labels" $ | nindent 4 }}
rules:
  - apiGroups: [apps]
    resources: [deployments]
    resourceNames: [{{ $name }}]
    verbs: [get, delete]
  - apiGroups: [autoscaling]
    resources: [horizontalpodautoscalers]
    resourceNames: [{{ $name }}]
    verbs: [get, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}-retire
  labels:
    {{- include "shop.labels" $ | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}-retire}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}-retire, namespace: {{ $.Release.Namespace }}}
{{- end }}
