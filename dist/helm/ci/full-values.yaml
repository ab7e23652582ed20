# SPDX-License-Identifier: Apache-2.0
# Every optional feature. The odd strings would break the manifests if a template did not treat them as text.
image: {repository: hearsay, tag: "1.0", pullPolicy: Never}
imagePullSecrets: [{name: pull}]
msp:
  id: "Org: \"1\" #{{ fail }}\nkind: Injected"
  secret: "123"
  nodeOUs: false
  extraSources:
    - configMap: {name: org1-msp, items: [{key: crl.pem, path: crls/crl.pem}]}
tls: {secret: "true"}
channels: {configMap: "null"}
gossip:
  bootstrap: ["peer1-org1.hearsay.svc:7051", "[::1]:7051"]
  leader: election
config:
  peer: {gossip: {propagatePeerNum: 5}}
  hearsay: {transientStoreBytes: 1073741824}
extraArgs: [--tail, "a: b\n---\nkind: Injected"]
extraEnv: [{name: FABRIC_LOGGING_FORMAT, value: json}]
extraVolumes: [{name: scratch, emptyDir: {}}]
extraVolumeMounts: [{name: scratch, mountPath: /tmp}]
admin: {expose: true}
persistence: {existingClaim: blocks}
service: {type: LoadBalancer, port: 443, annotations: {note: "a\n---\nkind: Injected"}}
ingress: {enabled: true, host: peer0.org1.example.com, className: haproxy}
serviceMonitor: {enabled: true, job: mynetwork, labels: {release: prometheus}}
prometheusRule: {enabled: true, labels: {release: prometheus}}
podAnnotations: {note: "{{ fail }}"}
podLabels: {organization: org1}
priorityClassName: high
nodeSelector: {kubernetes.io/os: linux}
tolerations: [{key: dedicated, operator: Exists}]
affinity:
  podAntiAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {organization: org1}}}
topologySpreadConstraints:
  - maxSkew: 1
    topologyKey: topology.kubernetes.io/zone
    whenUnsatisfiable: ScheduleAnyway
    labelSelector: {matchLabels: {organization: org1}}
