# SPDX-License-Identifier: Apache-2.0
# A release runs one node, because every node has its own identity. See docs/howto/kubernetes.md.

# The node's NAME, which is also its host name. The default is RELEASE, or RELEASE-ALIAS for a dependency with an alias.
# Changing the name creates a new node with an empty volume.
fullnameOverride: ""
# Sets the name to RELEASE-nameOverride.
nameOverride: ""

image:
  # Required. The repository to which you pushed the Hearsay image.
  repository: ""
  # Required. To pin the image, append its digest, as in 1.0@sha256:...
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

msp:
  # Required. The MSP ID of the node's organization, such as Org1MSP.
  id: ""
  # Required. A Secret with the enrollment certificate (tls.crt), its key (tls.key), and the root CA (ca.crt).
  secret: ""
  # Whether the key is in a key service or an HSM. The Secret then needs no tls.key.
  externalKey: false
  # Whether certificates carry their role in an organizational unit: peer, admin, client, or orderer.
  nodeOUs: true
  # Volume projections that add files to the MSP directory, such as intermediate CAs and CRLs:
  #   - configMap: {name: org1-msp, items: [{key: crl.pem, path: crls/crl.pem}]}
  extraSources: []

tls:
  # Required. A Secret with the TLS certificate (tls.crt), its key (tls.key), and the TLS root CA (ca.crt).
  secret: ""

channels:
  # Required. A ConfigMap with one configuration block per channel, under keys such as mychannel.block.
  configMap: ""

gossip:
  # Other peers in the same organization, as host:port.
  bootstrap: []
  # The address for peers in the same organization. The default is NAME.NAMESPACE.svc:PORT.
  endpoint: ""
  # The address for other organizations. The default is the host of the TLSRoute or Ingress, or else the endpoint.
  # Use "none" in an organization that has Fabric peers, so that service discovery does not list the node.
  externalEndpoint: ""
  # Whether the node fetches blocks from the orderers: always (static), when it is elected (election), or never (none).
  leader: static

# Additional core.yaml settings, which take precedence over the values above. The chart manages the listen addresses.
config: {}
# Additional arguments for hearsay node, such as --tail.
extraArgs: []
# Additional environment variables, in the format of a container's env list.
extraEnv: []
extraVolumes: []
extraVolumeMounts: []

admin:
  # Opens the admin API on port 9444 of the NAME-operations Service, for hearsay publish. kubectl exec works either way.
  expose: false

persistence:
  # Before you raise the size of an existing volume, enlarge its claim. See "Enlarge a volume" in the manual.
  size: 10Gi
  # The default is the cluster's default storage class.
  storageClass: ""
  # A PersistentVolumeClaim to use instead of creating one.
  existingClaim: ""

# The Service for gossip. Metrics and the admin API have a separate Service, which is always internal to the cluster.
service:
  type: ClusterIP
  port: 7051
  annotations: {}

# A Gateway API route for peers outside the cluster. The Gateway needs a TLS listener in Passthrough mode.
tlsRoute:
  enabled: false
  host: ""
  # The port on which peers reach the listener.
  port: 443
  # The Gateway, as in [{name: gateway, namespace: infrastructure, sectionName: passthrough}].
  parentRefs: []
  annotations: {}

# An Ingress for peers outside the cluster. The controller must pass TLS through instead of terminating it.
ingress:
  enabled: false
  host: ""
  className: ""
  # On OpenShift, add route.openshift.io/termination: passthrough.
  annotations:
    haproxy.org/ssl-passthrough: "true"
    # For existing installations of ingress-nginx, which is retired.
    nginx.ingress.kubernetes.io/ssl-passthrough: "true"

# The next two resources require the Prometheus Operator.
serviceMonitor:
  enabled: false
  interval: 30s
  # The alerts and the dashboard compare the nodes within a job. The default is the name of the namespace.
  job: ""
  labels: {}

# Hearsay's alert rules. They cover all nodes, so enable them in one release only.
prometheusRule:
  enabled: false
  labels: {}

# The memory limit determines the heap size, and therefore the maximum block size: 25 MB for 1Gi.
resources:
  requests: {cpu: 100m, memory: 256Mi}
  limits: {memory: 1Gi}

# The defaults satisfy the restricted Pod Security profile. On platforms that assign IDs, set the three IDs to null.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  seccompProfile: {type: RuntimeDefault}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}

# The timing of the probes. A node may take ten minutes to start, because it checks its block logs first.
startupProbe: {periodSeconds: 1, timeoutSeconds: 6, failureThreshold: 600}
livenessProbe: {periodSeconds: 10, timeoutSeconds: 6, failureThreshold: 6}
readinessProbe: {periodSeconds: 2, timeoutSeconds: 6, failureThreshold: 3}

# An existing ServiceAccount for the pod, such as one that a key service trusts.
serviceAccountName: ""
# Mounts the ServiceAccount's token. Hearsay does not need the token, but Vault's Agent Injector does.
automountServiceAccountToken: false
podAnnotations: {}
podLabels: {}
priorityClassName: ""
nodeSelector: {}
tolerations: []
affinity: {}
topologySpreadConstraints: []
