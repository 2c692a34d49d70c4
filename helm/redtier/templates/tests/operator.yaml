# `helm test`: an operator answers, and API servers reach it where they have to. In the image of Redis, which so proves to be there.
{{- $asked := and .Values.injection.enabled (or (not .Values.watchNamespaces) (has .Release.Namespace .Values.watchNamespaces)) }}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "redtier.name" . }}-test
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "redtier.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 3
  activeDeadlineSeconds: 240
  template:
    metadata:
      labels:
        app.kubernetes.io/name: redtier
        app.kubernetes.io/component: test
        {{- if $asked }}
        redtier.io/inject: mount
        {{- end }}
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      {{- with concat (default list .Values.imagePullSecrets) (default list .Values.redisImagePullSecrets) | uniq }}
      imagePullSecrets: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.podSecurityContext }}
      securityContext: {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
        - name: test
          {{- /* Valkey has no version 8.2. */}}
          image: {{ printf "%s:%s" .Values.redisImageRepository (ternary "8.0" "8.2" (contains "valkey" .Values.redisImageRepository)) | quote }}
          terminationMessagePolicy: FallbackToLogsOnError
          command:
            - /bin/sh
            - -c
            - |
              {{- if $asked }}
              # Only the webhook mounts it.
              if [ ! -d /etc/redtier/policy ]; then
                echo "The API server cannot reach the operator's webhook. If 'kubectl -n {{ .Release.Namespace }} rollout status deployment/{{ include "redtier.name" . }}' reports that the operator is ready, allow the API server through the firewall to port {{ include "redtier.webhookPort" . }} of the operator pods, or set injection.port to an open port (10250 on private GKE clusters)."
                exit 1
              fi
              {{- else }}
              # Redis' client does not understand the answer, but there is one.
              case "$(redis-cli -h {{ include "redtier.name" . }}.{{ .Release.Namespace }}.svc -p 8080 PING 2>&1)" in
                *"Could not connect"*)
                  echo "No operator pod is ready. Check the pods with: kubectl -n {{ .Release.Namespace }} describe pods -l app.kubernetes.io/component=operator"
                  exit 1
                  ;;
              esac
              {{- end }}
              echo "Redtier is ready"
          {{- with include "redtier.containerSecurityContext" . }}
          securityContext: {{- . | nindent 12 }}
          {{- end }}
          resources:
            requests: {cpu: 10m, memory: 16Mi}
            limits: {memory: 64Mi}
