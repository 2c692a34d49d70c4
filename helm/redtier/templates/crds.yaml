{{/* Templates, since Helm installs a chart's crds/ folder once and never upgrades it. */}}
{{- if .Values.crds.install }}
{{- $files := .Files.Glob "crd-files/*.yml" }}
{{- if not $files }}
{{- fail "the chart is incomplete: crd-files/ is empty; run `./redtier crds`, or set crds.install to false if the CRDs are already installed" }}
{{- end }}
{{- range $path, $content := $files }}
{{- $crd := fromYaml (toString $content) }}
{{- $annotations := default dict $crd.metadata.annotations }}
{{- $_ := set $annotations "helm.sh/resource-policy" "keep" }}
{{- $_ := set $crd.metadata "annotations" $annotations }}
---
# {{ $path }}
{{ toYaml $crd }}
{{- end }}
{{- end }}
