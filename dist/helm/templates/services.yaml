{{- /* SPDX-License-Identifier: Apache-2.0 */ -}}
apiVersion: v1
kind: Service
metadata:
  {{- include "hearsay.metadata" (dict "root" . "annotations" .Values.service.annotations) | nindent 2 }}
spec:
  # Not headless: peers cache DNS answers, and a cluster IP stays the same when the pod is replaced.
  type: {{ .Values.service.type | quote }}
  # A node catches up through its peers, so they must be able to reach it before it is ready.
  publishNotReadyAddresses: true
  selector:
    {{- include "hearsay.selectorLabels" . | nindent 4 }}
  ports:
    - {name: gossip, port: {{ int .Values.service.port }}, targetPort: gossip}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "hearsay.metadata" (dict "root" . "suffix" "-operations" "labels" (dict "app.kubernetes.io/component" "operations")) | nindent 2 }}
spec:
  # Metrics matter most while the node is not ready.
  publishNotReadyAddresses: true
  selector:
    {{- include "hearsay.selectorLabels" . | nindent 4 }}
  ports:
    - {name: operations, port: 9443, targetPort: operations}
    {{- if .Values.admin.expose }}
    - {name: admin, port: 9444, targetPort: admin}
    {{- end }}
