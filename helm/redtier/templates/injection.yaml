{{- if .Values.injection.enabled }}
{{- $name := include "redtier.name" . }}
{{- $host := printf "%s.%s.svc" $name .Release.Namespace }}
{{- $secret := include "redtier.webhookSecret" . }}
{{- $given := .Values.injection.certificate }}
{{- $caBundle := $given.caBundle }}
{{- $annotations := dict "admissions.enforcer/disabled" "true" }}
{{- $manager := include "redtier.certificateManager" . }}
{{- if eq $manager "Operator" }}
{{- $caBundle = "" }}
{{- $_ := set $annotations "redtier.io/inject-ca" "true" }}
{{- else if eq $manager "Helm" }}
{{- $made := lookup "v1" "Secret" .Release.Namespace $secret }}
{{- $certificate := dict }}
{{- if and $made (hasKey (default dict $made.data) "ca.crt") }}
{{- $certificate = $made.data }}
{{- else }}
{{- $ca := genCA (printf "%s-ca" $name) 3650 }}
{{- /* Not RSA: the operator's JVM takes several times as long to sign by it, for each new connection of an API server. */ -}}
{{- $signed := genSignedCertWithKey $host nil (list $host) 3650 $ca (genPrivateKey "ecdsa") }}
{{- $certificate = dict "ca.crt" (b64enc $ca.Cert) "tls.crt" (b64enc $signed.Cert) "tls.key" (b64enc $signed.Key) }}
{{- end }}
# Made once, for ten years; an upgrade keeps it. Delete it before an upgrade to replace it.
apiVersion: v1
kind: Secret
type: kubernetes.io/tls
metadata:
  name: {{ $secret | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "redtier.labels" . | nindent 4 }}
data: {{- toYaml $certificate | nindent 2 }}
---
{{- $caBundle = index $certificate "ca.crt" }}
{{- end }}
# Asked only for pods that carry the label redtier.io/inject. Only those whose owner wants it so, by the value "required", wait
# for an operator; the others start as they are without one.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: {{ $name }}
  labels: {{- include "redtier.labels" . | nindent 4 }}
  {{- /* Without admissions.enforcer/disabled, AKS rewrites the namespaceSelectors, and the next server-side apply conflicts. */}}
  annotations: {{- merge (dict) (default dict $given.webhookAnnotations) $annotations | toYaml | nindent 4 }}
webhooks:
  {{- $unhindered := list "kube-system" .Release.Namespace | uniq | toJson }}
  {{- range list
    (dict "name" "inject" "failurePolicy" "Ignore" "path" "/inject" "value" "NotIn")
    (dict "name" "inject-required" "failurePolicy" "Fail" "value" "In" "namespaces" "NotIn"
      "path" (printf "/required/start-the-redtier-operator-or-open-the-firewall-to-its-port-%s-or-set-redtier.io-inject-to-true" (include "redtier.webhookPort" .)))
    (dict "name" "inject-system" "failurePolicy" "Ignore" "path" "/inject" "value" "In" "namespaces" "In")
  }}
  - name: {{ .name }}.redtier.io
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: {{ .failurePolicy }}
    # An answer takes milliseconds. Who waits for a node that is lost waits in vain, and a busy one may still answer.
    timeoutSeconds: 10
    # Another webhook may add a container or a port.
    reinvocationPolicy: IfNeeded
    clientConfig:
      service: {name: {{ $name }}, namespace: {{ $.Release.Namespace | quote }}, port: 8443, path: {{ .path }}}
      {{- with $caBundle }}
      caBundle: {{ . }}
      {{- end }}
    objectSelector:
      matchExpressions: [{key: redtier.io/inject, operator: Exists}, {key: redtier.io/inject, operator: {{ .value }}, values: [required]}]
    {{- if or .namespaces $.Values.watchNamespaces }}
    namespaceSelector:
      matchExpressions:
        {{- with .namespaces }}
        # The cluster and the operator must come up without an operator.
        - {key: kubernetes.io/metadata.name, operator: {{ . }}, values: {{ $unhindered }}}
        {{- end }}
        {{- with $.Values.watchNamespaces }}
        - {key: kubernetes.io/metadata.name, operator: In, values: {{ toJson . }}}
        {{- end }}
    {{- end }}
    rules:
      - {operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods], scope: Namespaced}
  {{- end }}
{{- end }}
