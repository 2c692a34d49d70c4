{{/* The names of the enabled colours that receive requests, separated by spaces. */}}
{{- define "shop.serving" -}}
{{- $names := list }}
{{- range $name, $colour := include "shop.colours" . | fromYaml }}
{{- if $colour.weight }}{{ $names = append $names $name }}{{ end }}
{{- end }}
{{- join " " $names }}
{{- end }}

{{/* The colour that receives all requests while the other one runs with weight 0. Empty otherwise. */}}
{{- define "shop.soleColour" -}}
{{- $serving := include "shop.serving" . }}
{{- if and .Values.colours.blue.enabled .Values.colours.green.enabled (not (contains " " $serving)) }}{{ $serving }}{{ end }}
{{- end }}

{{/* The image tag of the colour that receives most requests. */}}
{{- define "shop.mainTag" -}}
{{- $blue := .Values.colours.blue }}
{{- $green := .Values.colours.green }}
{{- $isGreen := and $green.enabled (or (not $blue.enabled) (gt (int $green.weight) (int $blue.weight))) }}
{{- (ternary $green $blue $isGreen).tag }}
{{- end }}

{{/* The least number of pods of each colour. During a blue/green release, either colour must be able to take all requests. */}}
{{- define "shop.minReplicas" -}}
{{- $scaling := .Values.autoscaling }}
{{- $needed := 0 }}
{{- if and $scaling.releaseReplicas .Values.colours.blue.enabled .Values.colours.green.enabled }}
{{- $needed = $scaling.releaseReplicas }}
{{- else if include "shop.soleColour" . }}
{{- /* Without access to the cluster, lookup does not even return an empty list. */}}
{{- with lookup "apps/v1" "Deployment" .Release.Namespace "" }}
{{- range .items }}
{{- if has .metadata.name (list (printf "%s-blue" $.Release.Name) (printf "%s-green" $.Release.Name)) }}
{{- $needed = max $needed .spec.replicas }}
{{- end }}
{{- end }}
{{- else }}
{{- $needed = $scaling.maxReplicas }}
{{- end }}
{{- end }}
{{- min $needed $scaling.maxReplicas | max $scaling.minReplicas }}
{{- end }}

{{/* The ready pods of a colour, given (list $ COLOUR). 0 without access to the cluster. */}}
{{- define "shop.readyPods" -}}
{{- $root := index . 0 }}
{{- lookup "apps/v1" "Deployment" $root.Release.Namespace (printf "%s-%s" $root.Release.Name (index . 1)) | dig "status" "readyReplicas" 0 }}
{{- end }}

{{/* Not empty if the autoscaler uses the request rate. The values that --reuse-values keeps from 1.0.0 have no `enabled`. */}}
{{- define "shop.scalesOnRequests" -}}
{{- if and (dig "requests" "enabled" true .Values.autoscaling) (.Capabilities.APIVersions.Has "custom.metrics.k8s.io/v1beta1") }}true{{ end }}
{{- end }}
