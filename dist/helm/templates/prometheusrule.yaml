{{- /* SPDX-License-Identifier: Apache-2.0 */ -}}
{{- if .Values.prometheusRule.enabled -}}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  {{- include "hearsay.metadata" (dict "root" . "labels" .Values.prometheusRule.labels) | nindent 2 }}
spec:
  {{- .Files.Get "files/prometheus-rules.yml" | nindent 2 }}
{{- end }}
