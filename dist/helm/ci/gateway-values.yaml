# SPDX-License-Identifier: Apache-2.0
# A node behind a Gateway.
image: {repository: hearsay, tag: local}
msp: {id: Org1MSP, secret: peer0-org1-msp}
tls: {secret: peer0-org1-tls}
channels: {configMap: channels}
tlsRoute: {enabled: true, host: peer0.org1.example.com, port: 8443, parentRefs: [{name: gateway}]}
