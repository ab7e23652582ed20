{{- /* SPDX-License-Identifier: Apache-2.0 */ -}}

{{/* The name of the node's resources. It is also a host name, so the rules are stricter than for a release name. */}}
{{- define "hearsay.name" -}}
{{- if not (regexMatch "^[a-z][a-z0-9-]{0,51}$" .Release.Name) -}}
{{- fail (printf "the release name %q is also the node's host name: start with a letter, omit dots, and use at most 52 characters, as in peer0-org1" .Release.Name) -}}
{{- end -}}
{{- .Release.Name -}}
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
{{- if ne (.Values.gossip.externalEndpoint | default "") "none" }}{{ .Values.gossip.externalEndpoint | default $default }}{{ end -}}
{{- end -}}

{{/* Whether the operations endpoint uses TLS: "true" or an empty string. */}}
{{- define "hearsay.operationsTls" -}}
{{- if eq (dig "operations" "tls" "enabled" false (.Values.config | default dict) | toString) "true" }}true{{ end -}}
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
{{- mergeOverwrite $defaults (.Values.config | default dict | deepCopy) $fixed | toYaml -}}
{{- end -}}

{{/* The config.yaml of the MSP directory, which a Secret in cert-manager's layout does not contain. */}}
{{- define "hearsay.nodeOUs" -}}
NodeOUs:
  Enable: true
  {{- range list "client" "peer" "admin" "orderer" }}
  {{ title . }}OUIdentifier: {OrganizationalUnitIdentifier: {{ . }}}
  {{- end }}
{{- end -}}
