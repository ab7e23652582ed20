{{- /* SPDX-License-Identifier: Apache-2.0 */ -}}

{{/* The chart's alias in a parent chart, unless the node already runs under the name of the release. */}}
{{- define "hearsay.alias" -}}
{{- if and (not .Chart.IsRoot) (ne .Chart.Name "hearsay") -}}
{{- $owner := lookup "apps/v1" "StatefulSet" .Release.Namespace .Release.Name | dig "metadata" "labels" "helm.sh/chart" "" -}}
{{- if not (regexMatch (printf `^%s-\d+\.` .Chart.Name) $owner) }}{{ .Chart.Name | lower | replace "_" "-" }}{{ end -}}
{{- end -}}
{{- end -}}

{{/* The name of the node's resources. It is also a host name, so the rules are stricter than for a release name. */}}
{{- define "hearsay.name" -}}
{{- $suffix := .Values.nameOverride | default (include "hearsay.alias" .) -}}
{{- $name := .Values.fullnameOverride | default (list .Release.Name $suffix | compact | join "-") -}}
{{- if not (regexMatch "^[a-z]([a-z0-9-]{0,50}[a-z0-9])?$" $name) -}}
{{- fail (printf "%q is also the node's host name: choose a release name or fullnameOverride that starts with a letter, has no dots, and has at most 52 characters, as in peer0-org1" $name) -}}
{{- end -}}
{{- $name -}}
{{- end -}}

{{- define "hearsay.selectorLabels" -}}
app.kubernetes.io/name: hearsay
app.kubernetes.io/instance: {{ include "hearsay.name" . | quote }}
{{- end -}}

{{- define "hearsay.labels" -}}
{{ include "hearsay.selectorLabels" . }}
app.kubernetes.io/managed-by: {{ .Release.Service | quote }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" | quote }}
{{- end -}}

{{/* A resource's metadata. Takes a dict with the root context and, optionally, a name suffix, labels and annotations. */}}
{{- define "hearsay.metadata" -}}
name: {{ print (include "hearsay.name" .root) (.suffix | default "") | quote }}
namespace: {{ .root.Release.Namespace | quote }}
labels:
  {{- merge (include "hearsay.labels" .root | fromYaml) (.labels | default dict) | toYaml | nindent 2 }}
{{- with .annotations }}
annotations:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end -}}

{{- define "hearsay.endpoint" -}}
{{- .Values.gossip.endpoint | default (printf "%s.%s.svc:%d" (include "hearsay.name" .) .Release.Namespace (int .Values.service.port)) -}}
{{- end -}}

{{- define "hearsay.externalEndpoint" -}}
{{- $default := .Values.ingress.enabled | ternary (print .Values.ingress.host ":443") (include "hearsay.endpoint" .) -}}
{{- if (.Values.tlsRoute).enabled }}{{ $default = printf "%s:%d" .Values.tlsRoute.host (.Values.tlsRoute.port | default 443 | int) }}{{ end -}}
{{- if ne (.Values.gossip.externalEndpoint | default "") "none" }}{{ .Values.gossip.externalEndpoint | default $default }}{{ end -}}
{{- end -}}

{{/* Converts a quantity such as 1.5Gi to whole kilobytes. */}}
{{- define "hearsay.kilobytes" -}}
{{- $units := dict "" 1 "m" 1e-3 "k" 1e3 "K" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "P" 1e15 "Ki" 0x1p10 "Mi" 0x1p20 "Gi" 0x1p30 "Ti" 0x1p40 "Pi" 0x1p50 -}}
{{- mulf (regexFind "^[0-9.]+" .) (regexFind "[A-Za-z]*$" . | get $units) 1e-3 | int64 -}}
{{- end -}}

{{/* The size in the claim template. Kubernetes does not allow it to change, so a volume grows through its claim. */}}
{{- define "hearsay.templateSize" -}}
{{- $name := include "hearsay.name" . -}}
{{- $size := .Values.persistence.size -}}
{{- $claimed := lookup "v1" "PersistentVolumeClaim" .Release.Namespace (printf "data-%s-0" $name) | dig "spec" "resources" "requests" "storage" $size -}}
{{- range lookup "apps/v1" "StatefulSet" .Release.Namespace $name | dig "spec" "volumeClaimTemplates" list -}}
{{- $size = .spec.resources.requests.storage -}}
{{- $kilobytes := max (include "hearsay.kilobytes" $size) (include "hearsay.kilobytes" $claimed) -}}
{{- if gt (include "hearsay.kilobytes" $.Values.persistence.size | int64) $kilobytes -}}
{{- fail (printf `enlarge the volume before you raise persistence.size: kubectl -n %s patch pvc data-%s-0 -p '{"spec":{"resources":{"requests":{"storage":"%s"}}}}'` $.Release.Namespace $name $.Values.persistence.size) -}}
{{- end -}}
{{- end -}}
{{- $size -}}
{{- end -}}

{{/* Copies the settings in .from into .to, and replaces each dotted key with nested keys. */}}
{{- define "hearsay.nest" -}}
{{- range $key, $value := .from -}}
{{- if contains "." $key -}}
{{- $parts := splitn "." 2 $key -}}
{{- include "hearsay.nest" (dict "from" (dict $parts._0 (dict $parts._1 $value)) "to" $.to) -}}
{{- else if kindIs "map" $value -}}
{{- $_ := set $.to $key (get $.to $key | default dict) -}}
{{- include "hearsay.nest" (dict "from" $value "to" (get $.to $key)) -}}
{{- else if and (hasKey $.to $key) (ne (toJson $value) (get $.to $key | toJson)) -}}
{{- fail (printf "config sets %s twice, to different values; remove one" $key) -}}
{{- else -}}
{{- $_ := set $.to $key $value -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* The config value without dotted keys, so that it merges with the chart's settings. */}}
{{- define "hearsay.config" -}}
{{- $config := dict -}}
{{- include "hearsay.nest" (dict "from" .Values.config "to" $config) -}}
{{- toJson $config -}}
{{- end -}}

{{/* Whether the operations endpoint uses TLS: "true" or an empty string. */}}
{{- define "hearsay.operationsTls" -}}
{{- if eq (dig "operations" "tls" "enabled" false (include "hearsay.config" . | fromJson) | toString) "true" }}true{{ end -}}
{{- end -}}

{{/* The settings that follow from the values, and that the config value can override. */}}
{{- define "hearsay.defaultSettings" -}}
peer:
  localMspId: {{ toJson .Values.msp.id }}
  mspConfigPath: /etc/hearsay/msp
  fileSystemPath: /var/hyperledger/production
  gossip:
    endpoint: {{ include "hearsay.endpoint" . | toJson }}
    externalEndpoint: {{ include "hearsay.externalEndpoint" . | toJson }}
    bootstrap: {{ join " " .Values.gossip.bootstrap | toJson }}
    orgLeader: {{ eq .Values.gossip.leader "static" }}
    useLeaderElection: {{ eq .Values.gossip.leader "election" }}
  tls:
    enabled: true
    cert: {file: /etc/hearsay/tls/tls.crt}
    key: {file: /etc/hearsay/tls/tls.key}
    rootcert: {file: /etc/hearsay/tls/ca.crt}
hearsay:
  channelDirectory: /etc/hearsay/channels
{{- end -}}

{{/* The settings on which the Services and the probes depend. */}}
{{- define "hearsay.fixedSettings" -}}
peer:
  listenAddress: 0.0.0.0:7051
operations:
  listenAddress: 0.0.0.0:9443
metrics:
  provider: prometheus
hearsay:
  adminAddress: {{ .Values.admin.expose | ternary "0.0.0.0" "127.0.0.1" }}:9444
{{- end -}}

{{- define "hearsay.coreYaml" -}}
{{- $defaults := include "hearsay.defaultSettings" . | fromYaml -}}
{{- $fixed := include "hearsay.fixedSettings" . | fromYaml -}}
{{- mergeOverwrite $defaults (include "hearsay.config" . | fromJson) $fixed | toYaml -}}
{{- end -}}

{{/* The config.yaml of the MSP directory, which a Secret in cert-manager's layout does not contain. */}}
{{- define "hearsay.nodeOUs" -}}
NodeOUs:
  Enable: true
  {{- range list "client" "peer" "admin" "orderer" }}
  {{ title . }}OUIdentifier: {OrganizationalUnitIdentifier: {{ . }}}
  {{- end }}
{{- end -}}
