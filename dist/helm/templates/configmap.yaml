{{- /* SPDX-License-Identifier: Apache-2.0 */ -}}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "hearsay.metadata" (dict "root" . "suffix" "-config") | nindent 2 }}
data:
  core.yaml: |
    {{- include "hearsay.coreYaml" . | nindent 4 }}
  {{- if .Values.msp.nodeOUs }}
  msp-config.yaml: |
    {{- include "hearsay.nodeOUs" . | nindent 4 }}
  {{- end }}
