{{- /* SPDX-License-Identifier: Apache-2.0 */ -}}
{{- /* With --reuse-values, a release that was installed without the tlsRoute value does not get its defaults. */ -}}
{{- if (.Values.tlsRoute).enabled -}}
{{- $version := "v1" -}}
{{- range list "v1alpha2" "v1alpha3" "v1" -}}
{{- if $.Capabilities.APIVersions.Has (printf "gateway.networking.k8s.io/%s/TLSRoute" .) }}{{ $version = . }}{{ end -}}
{{- end -}}
apiVersion: gateway.networking.k8s.io/{{ $version }}
kind: TLSRoute
metadata:
  {{- include "hearsay.metadata" (dict "root" . "annotations" .Values.tlsRoute.annotations) | nindent 2 }}
spec:
  parentRefs:
    {{- .Values.tlsRoute.parentRefs | default "" | required "tlsRoute.parentRefs is required if tlsRoute.enabled is true" | toYaml | nindent 4 }}
  hostnames:
    - {{ required "tlsRoute.host is required if tlsRoute.enabled is true" .Values.tlsRoute.host | quote }}
  rules:
    - backendRefs:
        - name: {{ include "hearsay.name" . | quote }}
          port: {{ int .Values.service.port }}
{{- end }}
