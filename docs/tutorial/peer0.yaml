# SPDX-License-Identifier: Apache-2.0
# The tutorial's core.yaml for peer0.org1. Paths are relative to this file, so copy it next to the node's keys.
peer:
  localMspId: Org1MSP
  mspConfigPath: msp
  fileSystemPath: data
  listenAddress: 127.0.0.1:7051
  gossip:
    endpoint: localhost:7051
    bootstrap: localhost:7051
  tls:
    enabled: true
    cert: {file: tls/server.crt}
    key: {file: tls/server.key}
    rootcert: {file: tls/ca.crt}
hearsay:
  adminAddress: 127.0.0.1:9444
