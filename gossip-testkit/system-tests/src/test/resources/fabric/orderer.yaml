# SPDX-License-Identifier: Apache-2.0
General:
  ListenAddress: 127.0.0.1
  ListenPort: ${ORDERER_PORT}
  BootstrapMethod: none
  LocalMSPID: OrdererMSP
  LocalMSPDir: ${ORDERER_NODE_MSP}
  TLS:
    Enabled: true
    PrivateKey: ${ORDERER_TLS}/server.key
    Certificate: ${ORDERER_TLS}/server.crt
    RootCAs: ["${ORDERER_TLS}/ca.crt"]
    ClientAuthRequired: ${CLIENT_CERTIFICATES}
    ClientRootCAs: ["${ORDERER_TLS}/ca.crt"]
  Cluster:
    ClientCertificate: ${ORDERER_TLS}/server.crt
    ClientPrivateKey: ${ORDERER_TLS}/server.key
  Authentication: {TimeWindow: 15m}
  BCCSP: {Default: SW, SW: {Hash: SHA2, Security: 256}}
FileLedger: {Location: "${FOLDER}/orderer/ledger"}
Consensus: {WALDir: "${FOLDER}/orderer/wal", SnapDir: "${FOLDER}/orderer/snap"}
Operations: {ListenAddress: "127.0.0.1:0"}
Metrics: {Provider: disabled}
ChannelParticipation: {Enabled: true, MaxRequestBodySize: 4 MB}
Admin:
  ListenAddress: 127.0.0.1:${ADMIN_PORT}
  TLS:
    Enabled: true
    PrivateKey: ${ORDERER_TLS}/server.key
    Certificate: ${ORDERER_TLS}/server.crt
    RootCAs: ["${ORDERER_TLS}/ca.crt"]
    ClientAuthRequired: true
    ClientRootCAs: ["${ORDERER_TLS}/ca.crt"]
