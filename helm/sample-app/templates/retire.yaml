{{- with .Values.retire }}
{{- $colour := get $.Values.colours . }}
{{- if $colour.weight }}
{{- fail (printf "retire: %s still has weight %d; move its weight to the other colour first" . (int $colour.weight)) }}
{{- end }}
{{- $successor := ternary "green" "blue" (eq . "blue") }}
{{- $ready := include "shop.readyPods" (list $ $successor) | int }}
{{- $needed := min (include "shop.readyPods" (list $ .)) (include "shop.minReplicas" $) }}
{{- if lt $ready $needed }}
{{- fail (printf "retire: %s has %d ready pods, but needs %d to take the requests of %s; first upgrade with %s enabled and autoscaling.releaseReplicas=%d, and wait for its pods. A lower releaseReplicas accepts fewer pods" $successor $ready $needed . $successor $needed) }}
{{- end }}
{{- $name := printf "%s-%s" $.Release.Name . }}
# Waits, then deletes the colour that requests have left. Going back (helm rollback) deletes this Job.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-retire-{{ $.Release.Revision }}
  labels:
    {{- include "shop.labels" $ | nindent 4 }}
  annotations:
    # Argo CD's self-heal would re-create what the Job deletes. There, the colour runs until it is disabled in Git.
    argocd.argoproj.io/hook: Skip
spec:
  ttlSecondsAfterFinished: 3600
  template:
    spec:
      restartPolicy: OnFailure
      serviceAccountName: {{ $name }}-retire
      {{- with $.Values.imagePullSecrets }}
      imagePullSecrets: {{ toJson . }}
      {{- end }}
      securityContext:
        {{- include "shop.podSecurityContext" $ | nindent 8 }}
      initContainers:
        - name: wait
          # The image of the retired colour may be the reason why its release failed.
          image: {{ include "shop.image" (dict "root" $ "tag" (include "shop.mainTag" $)) }}
          command: [sleep, {{ $.Values.retireAfterSeconds | quote }}]
          resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {memory: 16Mi}}
          securityContext:
            {{- include "shop.containerSecurityContext" $ | nindent 12 }}
      containers:
        - name: delete
          image: registry.k8s.io/kubectl:v1.35.2
          command: [kubectl, delete, --ignore-not-found, --wait=false, deployment/{{ $name }}, horizontalpodautoscaler/{{ $name }}]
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
