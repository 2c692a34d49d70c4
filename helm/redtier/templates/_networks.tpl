{{/* A list of NetworkPolicy peers as YAML, with networks that have no host bits, as Kubernetes requires from 1.36. */}}
{{- define "redtier.peers" -}}
{{- $peers := deepCopy . }}
{{- range $peers }}
{{- with $block := .ipBlock }}
{{- with .cidr }}{{ $_ := set $block "cidr" (include "redtier.network" (toString .)) }}{{ end }}
{{- with .except }}
{{- $except := list }}
{{- range . }}{{ $except = append $except (include "redtier.network" (toString .)) }}{{ end }}
{{- $_ := set $block "except" $except }}
{{- end }}
{{- end }}
{{- end }}
{{- toYaml $peers }}
{{- end }}

{{/* A network without its host bits. A malformed network is left to the API server, whose error names the field. */}}
{{- define "redtier.network" -}}
{{- $address := splitList "/" . | first }}
{{- $prefix := splitList "/" . | last | atoi }}
{{- $parts := list }}
{{- $width := 8 }}
{{- if regexMatch `^(([01]?\d?\d|2[0-4]\d|25[0-5])\.){3}([01]?\d?\d|2[0-4]\d|25[0-5])/\d{1,2}$` . }}
{{- range splitList "." $address }}{{ $parts = append $parts (atoi .) }}{{ end }}
{{- else if regexMatch `^(?i)([0-9a-f]{1,4}(:[0-9a-f]{1,4}){7}|([0-9a-f]{1,4}(:[0-9a-f]{1,4})*)?::([0-9a-f]{1,4}(:[0-9a-f]{1,4})*)?)/\d{1,3}$` . }}
{{- $width = 16 }}
{{- $zeros := repeat (splitList ":" $address | compact | len | sub 8 | max 0 | int) ":0" }}
{{- range replace "::" (print $zeros ":") $address | splitList ":" | compact }}{{ $parts = append $parts (print "0x" . | int) }}{{ end }}
{{- end }}
{{- $masked := list }}
{{- range $i, $part := $parts }}
{{- $step := 1 }}
{{- range until (sub (mul (add1 $i) $width) $prefix | min $width | max 0 | int) }}{{ $step = mul $step 2 }}{{ end }}
{{- $masked = append $masked (sub $part (mod $part $step) | printf (eq $width 8 | ternary "%d" "%x")) }}
{{- end }}
{{- if and (eq $width 8) $masked }}
{{- join "." $masked }}/{{ $prefix }}
{{- else if eq (len $masked) 8 }}
{{- regexReplaceAll `^(.*?)(^|:)0(:0)+(:|$)(.*)$` (join ":" $masked) "${1}::${5}" }}/{{ $prefix }}
{{- else }}
{{- . }}
{{- end }}
{{- end }}
