# SPDX-License-Identifier: Apache-2.0
# Configuration for a Hearsay node that runs alongside Fabric peers.
hearsay:
  adminAddress: ${ADMIN}
  dissemination: ${STRATEGY}
peer:
  localMspId: ${MSPID}
  mspConfigPath: ${MSP}
  listenAddress: ${ENDPOINT}
  # Switch away from a silent orderer quickly if others have newer blocks.
  deliveryclient: {blockGossipEnabled: ${BLOCK_GOSSIP}, blockCensorshipTimeoutKey: 5s}
  gossip:
    orgLeader: ${ORG_LEADER}
    useLeaderElection: ${LEADER_ELECTION}
    # Wait long enough at startup to learn about an existing leader, and use short timeouts afterward.
    election: {startupGracePeriod: 6s, membershipSampleInterval: 6s, leaderAliveThreshold: 5s, leaderElectionDuration: 1s}
    endpoint: ${ENDPOINT}
    externalEndpoint: ${ENDPOINT}
    bootstrap: ${BOOTSTRAP}
  tls:
    enabled: true
    cert: {file: "${TLS}/server.crt"}
    key: {file: "${TLS}/server.key"}
    rootcert: {file: "${TLS}/ca.crt"}
