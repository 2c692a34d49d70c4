{{- $host := .Values.hostNetwork | default dict }}
{{- $mountsCertificate := has (include "redtier.certificateManager" .) (list "User" "Helm") }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "redtier.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "redtier.labels" . | nindent 4 }}
spec:
  # Only the one that holds the Lease acts; the others wait for it, and answer admission reviews.
  replicas: {{ .Values.replicas }}
  {{- if $host.enabled }}
  # A new pod cannot run on a Kubernetes node whose ports an old pod still uses.
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}
  {{- end }}
  selector:
    matchLabels: {{- include "redtier.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "redtier.selectorLabels" . | nindent 8 }}
        app.kubernetes.io/instance: {{ .Release.Name | quote }}
        app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- $annotations := dict "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes" "tmp" }}
      {{- if .Values.injection.enabled }}
      {{- /* The API server is not in any service mesh. */}}
      {{- range list "traffic.sidecar.istio.io/excludeInboundPorts" "config.linkerd.io/skip-inbound-ports" }}
      {{- $_ := set $annotations . (include "redtier.webhookPort" $) }}
      {{- end }}
      {{- end }}
      {{- range $key, $value := .Values.podAnnotations }}{{ $_ := set $annotations $key $value }}{{ end }}
      annotations: {{- toYaml $annotations | nindent 8 }}
    spec:
      {{- if $host.enabled }}
      hostNetwork: true
      dnsPolicy: ClusterFirstWithHostNet
      {{- end }}
      serviceAccountName: {{ .Values.serviceAccount.name | quote }}
      terminationGracePeriodSeconds: 20
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.podSecurityContext }}
      securityContext: {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
        - name: operator
          image: {{ printf "%s:%s" .Values.image.repository (default .Chart.AppVersion .Values.image.tag) | quote }}
          {{- with .Values.image.pullPolicy }}
          imagePullPolicy: {{ . }}
          {{- end }}
          command:
            - java
            {{- /* Java prints warnings about Netty without these options. */}}
            - --enable-native-access=ALL-UNNAMED
            - -Dsun.misc.unsafe.memory.access=allow
            {{- with include "redtier.javaArguments" . | fromYamlArray }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
            - -jar
            - /deployments/quarkus-run.jar
          env:
            {{- $given := dict }}
            {{- range .Values.extraEnv }}{{ $_ := set $given .name true }}{{ end }}
            {{- range include "redtier.env" . | fromYamlArray }}
            {{- if not (hasKey $given .name) }}
            {{- toYaml (list .) | nindent 12 }}
            {{- end }}
            {{- end }}
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports:
            - {name: http, containerPort: {{ include "redtier.httpPort" . }}}
            {{- if .Values.injection.enabled }}
            - {name: webhook, containerPort: {{ include "redtier.webhookPort" . }}}
            {{- end }}
          # On a busy node it takes minutes to start, and seconds to answer; killed for that it would begin anew.
          startupProbe:
            httpGet: {path: /q/health/started, port: http}
            periodSeconds: 1
            timeoutSeconds: 5
            failureThreshold: 300
          livenessProbe:
            httpGet: {path: /q/health/live, port: http}
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /q/health/ready, port: http}
            periodSeconds: 5
            timeoutSeconds: 3
          {{- with .Values.resources }}
          resources: {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- with include "redtier.containerSecurityContext" . }}
          securityContext: {{- . | nindent 12 }}
          {{- end }}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            {{- if $mountsCertificate }}
            - {name: webhook, mountPath: /etc/redtier/webhook, readOnly: true}
            {{- end }}
      volumes:
        - name: tmp
          emptyDir: {}
        {{- if $mountsCertificate }}
        - name: webhook
          secret: {secretName: {{ include "redtier.webhookSecret" . | quote }}}
        {{- end }}
      # A machine that is lost takes one of them, and perhaps a primary whose replacement the other one has to see.
      topologySpreadConstraints:
        {{- range list "kubernetes.io/hostname" "topology.kubernetes.io/zone" }}
        - maxSkew: 1
          topologyKey: {{ . }}
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- include "redtier.selectorLabels" $ | nindent 14 }}
          # Those that an upgrade replaces do not count: both new ones would go where there was none.
          matchLabelKeys: [pod-template-hash]
        {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . | quote }}
      {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
{{- if gt (int .Values.replicas) 1 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "redtier.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "redtier.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "redtier.selectorLabels" . | nindent 6 }}
{{- end }}
