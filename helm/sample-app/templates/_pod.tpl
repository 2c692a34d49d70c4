{{/* The pod of the shop: root, tag of the image, env: more variables. */}}
{{- define "shop.pod" -}}
{{- with .root.Values.imagePullSecrets }}
imagePullSecrets: {{ toJson . }}
{{- end }}
automountServiceAccountToken: false
securityContext:
  {{- include "shop.podSecurityContext" .root | nindent 2 }}
# The time until no request comes any more, then 30 s for those that have begun.
terminationGracePeriodSeconds: 45
containers:
  - name: shop
    image: {{ include "shop.image" . }}
    imagePullPolicy: {{ .root.Values.image.pullPolicy }}
    env:
      - {name: DB_URL, value: {{ include "shop.databaseUrl" (list .root .root.Values.database.url) }}}
      {{- with .root.Values.database.migrationUrl }}
      - {name: DB_MIGRATION_URL, value: {{ . | quote }}}
      {{- end }}
      {{- with .root.Values.database.replicaUrl }}
      - {name: DB_REPLICA_URL, value: {{ include "shop.databaseUrl" (list $.root .) }}}
      {{- end }}
      {{- with .root.Values.database.poolerUrl }}
      - {name: DB_POOLER_URL, value: {{ include "shop.databaseUrl" (list $.root .) }}}
      {{- end }}
      - {name: DB_INSTANCES, value: {{ include "shop.instances" .root | quote }}}
      {{- with .root.Values.ratesUrl }}
      - {name: RATES_URL, value: {{ . | quote }}}
      {{- end }}
      - name: DB_USER
        valueFrom: {secretKeyRef: {name: {{ .root.Values.database.secretName }}, key: username}}
      - name: DB_PASSWORD
        valueFrom: {secretKeyRef: {name: {{ .root.Values.database.secretName }}, key: password}}
      {{- with .root.Values.adminSecretName }}
      - name: SHOP_ADMIN_PASSWORD
        valueFrom: {secretKeyRef: {name: {{ . }}, key: password}}
      {{- end }}
      - name: POD_NAME
        valueFrom: {fieldRef: {fieldPath: metadata.name}}
      - name: POD_NAMESPACE
        valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
      {{- with concat (.root.Values.gateway.networks | default list) (dig "edgeLimit" "trustedProxies" list .root.Values.gateway) }}
      - {name: SHOP_TRUSTED_PROXIES, value: {{ join "," . | quote }}}
      {{- end }}
      {{- range .env }}
      - {name: {{ .name }}, value: {{ .value | quote }}}
      {{- end }}
      {{- with .root.Values.extraEnv }}
      {{- toYaml . | nindent 6 }}
      {{- end }}
    ports:
      - {name: http, containerPort: 8080}
    startupProbe:
      httpGet: {path: /q/health/started, port: http}
      periodSeconds: 1
      failureThreshold: 120
    livenessProbe:
      httpGet: {path: /q/health/live, port: http}
      periodSeconds: 10
      timeoutSeconds: 3
    readinessProbe:
      httpGet: {path: /q/health/ready, port: http}
      periodSeconds: 2
      timeoutSeconds: 3
    lifecycle:
      # Requests on their way while gateways hear of it still find an open port.
      preStop: {exec: {command: [sleep, "10"]}}
    resources:
      {{- toYaml .root.Values.resources | nindent 6 }}
    securityContext:
      {{- include "shop.containerSecurityContext" .root | nindent 6 }}
    volumeMounts:
      - {name: tmp, mountPath: /tmp}
      - {name: redtier-policy, mountPath: /etc/redtier/policy, readOnly: true}
      - {name: redtier-binding, mountPath: /etc/redtier/binding, readOnly: true}
      {{- if .root.Values.database.caSecretName }}
      - {name: database-ca, mountPath: /etc/shop/database, readOnly: true}
      {{- end }}
volumes:
  - name: tmp
    emptyDir: {}
  # Not optional: a pod without policies would refuse payments, so it waits for them.
  - name: redtier-policy
    configMap: {name: httproute-{{ .root.Release.Name }}-redtier}
  - name: redtier-binding
    secret: {secretName: httproute-{{ .root.Release.Name }}-redtier-binding}
  {{- with .root.Values.database.caSecretName }}
  - name: database-ca
    secret: {secretName: {{ . }}, items: [{key: ca.crt, path: ca.crt}]}
  {{- end }}
{{- end }}
