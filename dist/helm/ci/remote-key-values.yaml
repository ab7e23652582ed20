# SPDX-License-Identifier: Apache-2.0
# A node whose key is in Vault. The image contains the plugin from docs/examples/vault-signer.
image: {repository: hearsay, tag: vault}
msp:
  id: Org1MSP
  secret: peer0-org1-msp
  externalKey: true
  extraSources:
    # The key's name and version are in the same Secret as the certificate, so both change together.
    - secret: {name: peer0-org1-msp, items: [{key: vault-key, path: keystore/vault-key}]}
tls: {secret: peer0-org1-tls}
channels: {configMap: channels}
serviceAccountName: peer0-org1
config:
  hearsay: {crypto: vault}
extraEnv:
  - {name: VAULT_ADDR, value: "https://vault.example.com:8200"}
  - {name: VAULT_TOKEN_FILE, value: /etc/hearsay/vault/token}
extraVolumes: [{name: vault, secret: {secretName: peer0-org1-vault}}]
extraVolumeMounts: [{name: vault, mountPath: /etc/hearsay/vault, readOnly: true}]
