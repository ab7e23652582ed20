{{- /* SPDX-License-Identifier: Apache-2.0 */ -}}
{{- if .Values.ingress.enabled -}}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  {{- include "hearsay.metadata" (dict "root" . "annotations" .Values.ingress.annotations) | nindent 2 }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  rules:
    - host: {{ required "ingress.host is required if ingress.enabled is true" .Values.ingress.host | quote }}
      http:
        paths:
          {{- if eq (dig "annotations" "route.openshift.io/termination" "" .Values.ingress | lower) "passthrough" }}
          # OpenShift rejects a passthrough route that has a path.
          - pathType: ImplementationSpecific
          {{- else }}
          - path: /
            pathType: Prefix
          {{- end }}
            backend:
              service:
                name: {{ include "hearsay.name" . | quote }}
                port: {name: gossip}
{{- end }}
