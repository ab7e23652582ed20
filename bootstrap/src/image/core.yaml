# Base configuration for a node in a container. Set everything else with Fabric's environment variables:
# CORE_PEER_LOCALMSPID, CORE_PEER_GOSSIP_ENDPOINT, CORE_PEER_GOSSIP_BOOTSTRAP, and so on.
# Relative paths are resolved against this file's directory, /etc/hearsay. Mount msp and tls there.
peer:
  listenAddress: 0.0.0.0:7051
  mspConfigPath: msp
  fileSystemPath: /var/hyperledger/production
  tls:
    enabled: true
    cert: {file: tls/server.crt}
    key: {file: tls/server.key}
    rootcert: {file: tls/ca.crt}
metrics:
  address: 0.0.0.0:9443
