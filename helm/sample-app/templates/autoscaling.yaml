{{- $root := . }}
{{- $scaling := .Values.autoscaling }}
{{- $minReplicas := include "shop.minReplicas" . }}
{{- $cooldown := $scaling.scaleOutCooldownSeconds | default 60 | int }}
{{- range $name, $colour := include "shop.colours" . | fromYaml }}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: {{ $root.Release.Name }}-{{ $name }}
  labels:
    {{- include "shop.labels" $root | nindent 4 }}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: {{ $root.Release.Name }}-{{ $name }}}
  minReplicas: {{ $minReplicas }}
  maxReplicas: {{ $scaling.maxReplicas }}
  metrics:
    - type: Resource
      resource: {name: cpu, target: {type: Utilization, averageUtilization: {{ $scaling.cpuPercent }}}}
    {{- with $scaling.memoryPercent }}
    - type: Resource
      resource: {name: memory, target: {type: Utilization, averageUtilization: {{ . }}}}
    {{- end }}
    {{- if include "shop.scalesOnRequests" $root }}
    - type: Pods
      pods:
        metric: {name: {{ $scaling.requests.metric }}}
        target: {type: AverageValue, averageValue: {{ $scaling.requests.perPod | quote }}}
    {{- end }}
  behavior:
    scaleUp:
      stabilizationWindowSeconds: 0
      policies:
        - {type: Percent, value: 100, periodSeconds: {{ $cooldown }}}
        - {type: Pods, value: 4, periodSeconds: {{ $cooldown }}}
    scaleDown:
      stabilizationWindowSeconds: {{ dig "scaleInDelaySeconds" 300 $scaling | int }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $root.Release.Name }}-{{ $name }}
  labels:
    {{- include "shop.labels" $root | nindent 4 }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "shop.selectorLabels" $root | nindent 6 }}
      shop/colour: {{ $name }}
{{- end }}
