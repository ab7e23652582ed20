# SPDX-License-Identifier: Apache-2.0
# The test channel. Its orderers cut a block for every envelope.
Profiles:
  Interop:
    Policies: &rules
      Readers: {Type: ImplicitMeta, Rule: ANY Readers}
      Writers: {Type: ImplicitMeta, Rule: ANY Writers}
      Admins: {Type: ImplicitMeta, Rule: MAJORITY Admins}
    Capabilities: {${CHANNEL_CAPABILITY}: true}
    Orderer:
${CONSENSUS}
      BatchTimeout: 200ms
      BatchSize: {MaxMessageCount: 1, AbsoluteMaxBytes: 16 MB, PreferredMaxBytes: 8 MB}
      Policies:
        <<: *rules
        BlockValidation: {Type: ImplicitMeta, Rule: ANY Writers}
      Capabilities: {V2_0: true}
      Organizations:
        - Name: OrdererMSP
          ID: OrdererMSP
          MSPDir: ${ORDERER_MSP}
          OrdererEndpoints: ${ORDERERS}
          Policies:
            Readers: {Type: Signature, Rule: "OR('OrdererMSP.member')"}
            Writers: {Type: Signature, Rule: "OR('OrdererMSP.member')"}
            Admins: {Type: Signature, Rule: "OR('OrdererMSP.admin')"}
    Application:
      Policies:
        <<: *rules
        LifecycleEndorsement: {Type: ImplicitMeta, Rule: MAJORITY Endorsement}
        Endorsement: {Type: ImplicitMeta, Rule: MAJORITY Endorsement}
      Capabilities: {V2_5: true}
      Organizations:
        - Name: Org1MSP
          ID: Org1MSP
          MSPDir: ${ORG1_MSP}
          AnchorPeers: [{Host: 127.0.0.1, Port: ${ORG1_ANCHOR}}]
          Policies:
            Readers: {Type: Signature, Rule: "OR('Org1MSP.member')"}
            Writers: {Type: Signature, Rule: "OR('Org1MSP.member')"}
            Admins: {Type: Signature, Rule: "OR('Org1MSP.admin')"}
            Endorsement: {Type: Signature, Rule: "OR('Org1MSP.peer')"}
        - Name: Org2MSP
          ID: Org2MSP
          MSPDir: ${ORG2_MSP}
          AnchorPeers: [{Host: 127.0.0.1, Port: ${ORG2_ANCHOR}}]
          Policies:
            Readers: {Type: Signature, Rule: "OR('Org2MSP.member')"}
            Writers: {Type: Signature, Rule: "OR('Org2MSP.member')"}
            Admins: {Type: Signature, Rule: "OR('Org2MSP.admin')"}
            Endorsement: {Type: Signature, Rule: "OR('Org2MSP.peer')"}
