# SPDX-License-Identifier: Apache-2.0
# The tutorial's core.yaml for peer1.org1. Paths are relative to this file, so copy it next to the node's keys.
peer:
  localMspId: Org1MSP
  mspConfigPath: msp
  fileSystemPath: data
  listenAddress: 127.0.0.1:7061
  gossip:
    endpoint: localhost:7061
    bootstrap: localhost:7051
  tls:
    enabled: true
    cert: {file: tls/server.crt}
    key: {file: tls/server.key}
    rootcert: {file: tls/ca.crt}
hearsay:
  adminAddress: 127.0.0.1:9445
