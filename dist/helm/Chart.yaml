# SPDX-License-Identifier: Apache-2.0
apiVersion: v2
name: hearsay
description: One Hearsay node, which takes part in the gossip of a Hyperledger Fabric network
type: application
version: 0.1.0
appVersion: "0.1.0-SNAPSHOT"
kubeVersion: ">=1.25.0-0"
keywords: [hyperledger, fabric, gossip]
