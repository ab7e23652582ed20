# SPDX-License-Identifier: Apache-2.0
# Only the required values.
image: {repository: hearsay, tag: local}
msp: {id: Org1MSP, secret: peer0-org1-msp}
tls: {secret: peer0-org1-tls}
channels: {configMap: channels}
