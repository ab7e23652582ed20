# SPDX-License-Identifier: Apache-2.0
# Shared configuration for Fabric peers that run without containers. Per-peer settings come from environment variables.
peer:
  networkId: interop
  localMspType: bccsp
  gateway: {enabled: false}
  BCCSP: {Default: SW, SW: {Hash: SHA2, Security: 256}}
  authentication: {timewindow: 15m}
  deliveryclient: {blockGossipEnabled: true}
  gossip:
    useLeaderElection: false
    state: {enabled: true}
    pvtData:
      pullRetryThreshold: 10s
      pushAckTimeout: 3s
      reconciliationEnabled: false
      # An endorsement succeeds only after another peer has received the private data.
      implicitCollectionDisseminationPolicy: {requiredPeerCount: 1, maxPeerCount: 1}
  handlers:
    endorsers: {escc: {name: DefaultEndorsement}}
    validators: {vscc: {name: DefaultValidation}}
  discovery: {enabled: true, authCacheEnabled: true, authCacheMaxSize: 1000, authCachePurgeRetentionRatio: 0.75, orgMembersAllowedAccess: true}
  limits: {concurrency: {endorserService: 2500, deliverService: 2500, gatewayService: 500}}
  tls: {enabled: true}
vm: {endpoint: ""}
chaincode:
  mode: net
  # A peer requires either Docker or an external builder. This builder is for chaincode that runs inside a test.
  externalBuilders: [{name: running, path: "${FOLDER}/builder"}]
  executetimeout: 30s
  startuptimeout: 30s
  installTimeout: 30s
  logging: {level: info, shim: warning}
  system: {_lifecycle: enable, cscc: enable, lscc: enable, qscc: enable}
ledger:
  state: {stateDatabase: goleveldb, totalQueryLimit: 1000}
  history: {enableHistoryDatabase: false}
  pvtdataStore: {collElgProcMaxDbBatchSize: 500, collElgProcDbBatchesInterval: 1000, deprioritizedDataReconcilerInterval: 60m, purgeInterval: 100}
metrics: {provider: disabled}
