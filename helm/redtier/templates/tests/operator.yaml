# `helm test`: an operator answers, and API servers reach it where they have to. In the image of Redis, which so proves to be there.
{{- $asked := and .Values.injection.enabled (or (not .Values.watchNamespaces) (has .Release.Namespace .Values.watchNamespaces)) }}
# Not a Job: `helm test --logs` reads the log of the pod that has the hook's name.
apiVersion: v1
kind: Pod
metadata:
  name: {{ include "redtier.name" . }}-test
  namespace: {{ .Release.Namespace | quote }}
  labels:
    app.kubernetes.io/name: redtier
    app.kubernetes.io/component: test
    # A mesh's proxy would keep the pod running.
    sidecar.istio.io/inject: "false"
    {{- if $asked }}
    redtier.io/inject: check
    {{- end }}
  annotations:
    linkerd.io/inject: disabled
    helm.sh/hook: test
    {{- /* Older versions of Helm delete the pod before they read its log, so the pod stays until the next test. */}}
    helm.sh/hook-delete-policy: before-hook-creation{{ if semverCompare ">=4.1.4-0" .Capabilities.HelmVersion.Version }},hook-succeeded{{ end }}
spec:
  activeDeadlineSeconds: 240
  restartPolicy: Never
  automountServiceAccountToken: false
  {{- with concat (default list .Values.imagePullSecrets) (default list .Values.redisImagePullSecrets) | uniq }}
  imagePullSecrets: {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- with .Values.podSecurityContext }}
  securityContext: {{- toYaml . | nindent 4 }}
  {{- end }}
  containers:
    - name: test
      {{- /* Valkey has no version 8.8. */}}
      image: {{ printf "%s:%s" .Values.redisImageRepository (ternary "9.1" "8.8" (contains "valkey" .Values.redisImageRepository)) | quote }}
      terminationMessagePolicy: FallbackToLogsOnError
      command:
        - /bin/sh
        - -c
        - |
          {{- if $asked }}
          # Only the webhook sets this variable.
          if [ "${REDTIER_WEBHOOK:-}" != reached ]; then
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
      securityContext: {{- . | nindent 8 }}
      {{- end }}
      resources:
        requests: {cpu: 10m, memory: 16Mi}
        limits: {memory: 64Mi}
