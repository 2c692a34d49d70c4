{{- $prefix := include "prefix" . }}
{{- $sentinel := .Values.sentinel.enabled }}
{{- $domain := printf "%s-headless.%s.svc" $prefix .Release.Namespace }}
{{- $primary := printf "%s-%s-0.%s" $prefix (ternary "node" "master" $sentinel) $domain }}
{{- range $component, $suffix := ternary (dict "node" "node") (dict "master" "master" "replica" "replicas") $sentinel }}
{{- $labels := printf "{%s, app.kubernetes.io/component: %s}" (include "labels" $) $component }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: {{ $prefix }}-{{ $suffix }}}
spec:
  replicas: {{ ternary 2 1 $sentinel }}
  serviceName: {{ $prefix }}-headless
  selector: {matchLabels: {{ $labels }}}
  template:
    metadata: {labels: {{ $labels }}}
    spec:
      securityContext: {runAsNonRoot: true, runAsUser: 1001, seccompProfile: {type: RuntimeDefault}}
      volumes: [{name: password, secret: {secretName: {{ $prefix }}}}]
      containers:
        {{- range ternary (list "redis" "sentinel") (list "redis") $sentinel }}
        {{- $port := ternary 6379 26379 (eq . "redis") }}
        - name: {{ . }}
          image: docker.io/library/redis:8.0
          ports: [{name: {{ ternary "redis" "redis-sentinel" (eq . "redis") }}, containerPort: {{ $port }}}]
          readinessProbe: {tcpSocket: {port: {{ $port }}}, periodSeconds: 2, timeoutSeconds: 5}
          resources: {requests: {cpu: 20m}}
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          env: [{name: REDIS_PASSWORD_FILE, value: /opt/bitnami/redis/secrets/redis-password}]
          volumeMounts: [{name: password, mountPath: /opt/bitnami/redis/secrets}]
          workingDir: /tmp
          command: [sh, -ec]
          args:
            - |
              password=$(cat "$REDIS_PASSWORD_FILE") self=$HOSTNAME.{{ $domain }}
              echo "requirepass $password" >server.conf
              {{- if eq . "redis" }}
              printf '%s\n' "masterauth $password" "replica-announce-ip $self" 'appendonly yes' 'save ""' \
                'rename-command FLUSHDB ""' 'rename-command FLUSHALL ""' >>server.conf
              [ "$self" = {{ $primary }} ] || echo 'replicaof {{ $primary }} 6379' >>server.conf
              exec redis-server server.conf
              {{- else }}
              until getent hosts {{ $primary }}; do sleep 1; done
              printf 'sentinel %s\n' 'resolve-hostnames yes' 'announce-hostnames yes' "announce-ip $self" \
                'monitor mymaster {{ $primary }} 6379 2' "auth-pass mymaster $password" \
                'down-after-milliseconds mymaster 60000' >>server.conf
              exec redis-server server.conf --sentinel
              {{- end }}
        {{- end }}
{{- end }}
