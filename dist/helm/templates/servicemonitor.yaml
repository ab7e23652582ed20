{{- /* SPDX-License-Identifier: Apache-2.0 */ -}}
{{- if .Values.serviceMonitor.enabled -}}
{{- if include "hearsay.operationsTls" . -}}
{{- fail "with operations.tls.enabled, Prometheus needs a client certificate: disable serviceMonitor and create your own" -}}
{{- end -}}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  {{- include "hearsay.metadata" (dict "root" . "labels" .Values.serviceMonitor.labels) | nindent 2 }}
spec:
  selector:
    matchLabels:
      {{- include "hearsay.selectorLabels" . | nindent 6 }}
      app.kubernetes.io/component: operations
  endpoints:
    - port: operations
      interval: {{ .Values.serviceMonitor.interval | quote }}
      relabelings:
        - action: replace
          targetLabel: job
          replacement: {{ .Values.serviceMonitor.job | default .Release.Namespace | quote }}
        # The default is the pod's IP address, which changes with every restart.
        - action: replace
          targetLabel: instance
          replacement: {{ printf "%s.%s" (include "hearsay.name" .) .Release.Namespace | quote }}
{{- end }}
