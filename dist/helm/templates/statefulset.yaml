{{- /* SPDX-License-Identifier: Apache-2.0 */ -}}
{{- if eq (toString .Values.enabled) "false" -}}
{{- fail (printf "enabled takes effect only through a parent chart: add 'condition: %s.enabled' to the dependency" .Chart.Name) -}}
{{- end -}}
{{- $name := include "hearsay.name" . -}}
{{- $scheme := include "hearsay.operationsTls" . | empty | ternary "HTTP" "HTTPS" -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "hearsay.metadata" (dict "root" .) | nindent 2 }}
spec:
  # Two nodes must never use the same identity.
  replicas: 1
  serviceName: {{ quote $name }}
  # With the default policy, a pod that never becomes ready would block the upgrade that fixes it.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      {{- include "hearsay.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- merge (include "hearsay.selectorLabels" . | fromYaml) (.Values.podLabels | default dict) | toYaml | nindent 8 }}
      annotations:
        {{- $checksum := dict "checksum/config" (include "hearsay.coreYaml" . | sha256sum) }}
        {{- merge $checksum (.Values.podAnnotations | default dict) | toYaml | nindent 8 }}
    spec:
      automountServiceAccountToken: {{ .Values.automountServiceAccountToken | default false }}
      # The variables for a Service whose name starts with "core" would look like settings.
      enableServiceLinks: false
      {{- range $key := list "serviceAccountName" "imagePullSecrets" "priorityClassName" "nodeSelector" "tolerations" "affinity" "topologySpreadConstraints" }}
      {{- with get $.Values $key }}
      {{- dict $key . | toYaml | nindent 6 }}
      {{- end }}
      {{- end }}
      securityContext:
        {{- toYaml .Values.podSecurityContext | nindent 8 }}
      containers:
        - name: hearsay
          image: {{ print .Values.image.repository ":" .Values.image.tag | toJson }}
          imagePullPolicy: {{ .Values.image.pullPolicy | quote }}
          args:
            - node
            - --config=/etc/hearsay/config/core.yaml
            {{- range .Values.extraArgs }}
            - {{ toJson . }}
            {{- end }}
          {{- with .Values.extraEnv }}
          env:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          ports:
            - {name: gossip, containerPort: 7051}
            - {name: operations, containerPort: 9443}
            {{- if .Values.admin.expose }}
            - {name: admin, containerPort: 9444}
            {{- end }}
          {{- /* A restart does not repair a key service, and a node cannot start without its key. */}}
          {{- $live := "/healthz?exclude=signing" }}
          {{- range $probe, $path := dict "startupProbe" $live "livenessProbe" $live "readinessProbe" "/readyz" }}
          {{ $probe }}:
            {{- $request := dict "httpGet" (dict "path" $path "port" "operations" "scheme" $scheme) }}
            {{- merge $request (get $.Values $probe) | toYaml | nindent 12 }}
          {{- end }}
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          securityContext:
            {{- toYaml .Values.securityContext | nindent 12 }}
          terminationMessagePolicy: FallbackToLogsOnError
          # No mount uses subPath, so renewed certificates and new channels reach the running node.
          volumeMounts:
            - {name: data, mountPath: /var/hyperledger/production}
            - {name: config, mountPath: /etc/hearsay/config, readOnly: true}
            - {name: channels, mountPath: /etc/hearsay/channels, readOnly: true}
            - {name: msp, mountPath: /etc/hearsay/msp, readOnly: true}
            - {name: tls, mountPath: /etc/hearsay/tls, readOnly: true}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - name: config
          configMap:
            name: "{{ $name }}-config"
        - name: channels
          configMap:
            name: {{ .Values.channels.configMap | quote }}
        - name: msp
          projected:
            defaultMode: 288 # 0440
            sources:
              - secret:
                  name: {{ .Values.msp.secret | quote }}
                  items:
                    - {key: ca.crt, path: cacerts/ca.pem}
                    - {key: tls.crt, path: signcerts/cert.pem}
                    {{- if not .Values.msp.externalKey }}
                    - {key: tls.key, path: keystore/key.pem}
                    {{- end }}
              {{- if .Values.msp.nodeOUs }}
              - configMap:
                  name: "{{ $name }}-config"
                  items:
                    - {key: msp-config.yaml, path: config.yaml}
              {{- end }}
              {{- with .Values.msp.extraSources }}
              {{- toYaml . | nindent 14 }}
              {{- end }}
        - name: tls
          secret:
            secretName: {{ .Values.tls.secret | quote }}
            defaultMode: 288 # 0440
        {{- with .Values.persistence.existingClaim }}
        - name: data
          persistentVolumeClaim:
            claimName: {{ quote . }}
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  {{- if not .Values.persistence.existingClaim }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ include "hearsay.templateSize" . | quote }}
  {{- end }}
