# SPDX-License-Identifier: Apache-2.0
# Two organizations with three nodes each, sharing one channel. Works with Compose 1.29 and 2. After `mvn package`, run:
#
#   docker compose up
#
# Prometheus metrics are served at http://127.0.0.1:9501/metrics, on ports 9501 to 9506. `docker compose down -v` also
# deletes the keys and blocks. Set HEARSAY_IMAGE to use a different image, such as one built by `.ci/image`.

x-node: &node
  image: ${HEARSAY_IMAGE:-hearsay}
  depends_on:
    channel:
      condition: service_completed_successfully
  command:
    - node
    - --config=/etc/hearsay/core.yaml
    - --channel=mychannel=/var/hearsay/mychannel.block

services:
  keys:
    image: ${HEARSAY_IMAGE:-hearsay}
    build: .
    volumes:
      - material:/var/hearsay
    command:
      - crypto
      - generate
      - --if-missing
      - --out=/var/hearsay/crypto
      - --org=Org1MSP:3
      - --org=Org2MSP:3
      - --orderer-org=OrdererMSP

  channel:
    image: ${HEARSAY_IMAGE:-hearsay}
    depends_on:
      keys:
        condition: service_completed_successfully
    volumes:
      - material:/var/hearsay
    command:
      - channel
      - create
      - --if-missing
      - --channel=mychannel
      - --org=/var/hearsay/crypto/peerOrganizations/org1
      - --anchor=peer0.org1:7051
      - --org=/var/hearsay/crypto/peerOrganizations/org2
      - --anchor=peer0.org2:7051
      - --orderer-org=/var/hearsay/crypto/ordererOrganizations/orderer
      - --out=/var/hearsay/mychannel.block

  peer0.org1:
    <<: *node
    volumes:
      - material:/var/hearsay:ro
      - peer0-org1:/var/hyperledger/production
    ports:
      - "127.0.0.1:9501:9443"
    environment:
      CORE_PEER_LOCALMSPID: Org1MSP
      CORE_PEER_MSPCONFIGPATH: /var/hearsay/crypto/peerOrganizations/org1/peers/peer0.org1/msp
      CORE_PEER_TLS_CERT_FILE: /var/hearsay/crypto/peerOrganizations/org1/peers/peer0.org1/tls/server.crt
      CORE_PEER_TLS_KEY_FILE: /var/hearsay/crypto/peerOrganizations/org1/peers/peer0.org1/tls/server.key
      CORE_PEER_TLS_ROOTCERT_FILE: /var/hearsay/crypto/peerOrganizations/org1/peers/peer0.org1/tls/ca.crt
      CORE_PEER_GOSSIP_ENDPOINT: peer0.org1:7051
      CORE_PEER_GOSSIP_EXTERNALENDPOINT: peer0.org1:7051
      CORE_PEER_GOSSIP_BOOTSTRAP: peer1.org1:7051

  peer1.org1:
    <<: *node
    volumes:
      - material:/var/hearsay:ro
      - peer1-org1:/var/hyperledger/production
    ports:
      - "127.0.0.1:9502:9443"
    environment:
      CORE_PEER_LOCALMSPID: Org1MSP
      CORE_PEER_MSPCONFIGPATH: /var/hearsay/crypto/peerOrganizations/org1/peers/peer1.org1/msp
      CORE_PEER_TLS_CERT_FILE: /var/hearsay/crypto/peerOrganizations/org1/peers/peer1.org1/tls/server.crt
      CORE_PEER_TLS_KEY_FILE: /var/hearsay/crypto/peerOrganizations/org1/peers/peer1.org1/tls/server.key
      CORE_PEER_TLS_ROOTCERT_FILE: /var/hearsay/crypto/peerOrganizations/org1/peers/peer1.org1/tls/ca.crt
      CORE_PEER_GOSSIP_ENDPOINT: peer1.org1:7051
      CORE_PEER_GOSSIP_EXTERNALENDPOINT: peer1.org1:7051
      CORE_PEER_GOSSIP_BOOTSTRAP: peer0.org1:7051

  peer2.org1:
    <<: *node
    volumes:
      - material:/var/hearsay:ro
      - peer2-org1:/var/hyperledger/production
    ports:
      - "127.0.0.1:9503:9443"
    environment:
      CORE_PEER_LOCALMSPID: Org1MSP
      CORE_PEER_MSPCONFIGPATH: /var/hearsay/crypto/peerOrganizations/org1/peers/peer2.org1/msp
      CORE_PEER_TLS_CERT_FILE: /var/hearsay/crypto/peerOrganizations/org1/peers/peer2.org1/tls/server.crt
      CORE_PEER_TLS_KEY_FILE: /var/hearsay/crypto/peerOrganizations/org1/peers/peer2.org1/tls/server.key
      CORE_PEER_TLS_ROOTCERT_FILE: /var/hearsay/crypto/peerOrganizations/org1/peers/peer2.org1/tls/ca.crt
      CORE_PEER_GOSSIP_ENDPOINT: peer2.org1:7051
      CORE_PEER_GOSSIP_EXTERNALENDPOINT: peer2.org1:7051
      CORE_PEER_GOSSIP_BOOTSTRAP: peer0.org1:7051

  peer0.org2:
    <<: *node
    volumes:
      - material:/var/hearsay:ro
      - peer0-org2:/var/hyperledger/production
    ports:
      - "127.0.0.1:9504:9443"
    environment:
      CORE_PEER_LOCALMSPID: Org2MSP
      CORE_PEER_MSPCONFIGPATH: /var/hearsay/crypto/peerOrganizations/org2/peers/peer0.org2/msp
      CORE_PEER_TLS_CERT_FILE: /var/hearsay/crypto/peerOrganizations/org2/peers/peer0.org2/tls/server.crt
      CORE_PEER_TLS_KEY_FILE: /var/hearsay/crypto/peerOrganizations/org2/peers/peer0.org2/tls/server.key
      CORE_PEER_TLS_ROOTCERT_FILE: /var/hearsay/crypto/peerOrganizations/org2/peers/peer0.org2/tls/ca.crt
      CORE_PEER_GOSSIP_ENDPOINT: peer0.org2:7051
      CORE_PEER_GOSSIP_EXTERNALENDPOINT: peer0.org2:7051
      CORE_PEER_GOSSIP_BOOTSTRAP: peer1.org2:7051

  peer1.org2:
    <<: *node
    volumes:
      - material:/var/hearsay:ro
      - peer1-org2:/var/hyperledger/production
    ports:
      - "127.0.0.1:9505:9443"
    environment:
      CORE_PEER_LOCALMSPID: Org2MSP
      CORE_PEER_MSPCONFIGPATH: /var/hearsay/crypto/peerOrganizations/org2/peers/peer1.org2/msp
      CORE_PEER_TLS_CERT_FILE: /var/hearsay/crypto/peerOrganizations/org2/peers/peer1.org2/tls/server.crt
      CORE_PEER_TLS_KEY_FILE: /var/hearsay/crypto/peerOrganizations/org2/peers/peer1.org2/tls/server.key
      CORE_PEER_TLS_ROOTCERT_FILE: /var/hearsay/crypto/peerOrganizations/org2/peers/peer1.org2/tls/ca.crt
      CORE_PEER_GOSSIP_ENDPOINT: peer1.org2:7051
      CORE_PEER_GOSSIP_EXTERNALENDPOINT: peer1.org2:7051
      CORE_PEER_GOSSIP_BOOTSTRAP: peer0.org2:7051

  peer2.org2:
    <<: *node
    volumes:
      - material:/var/hearsay:ro
      - peer2-org2:/var/hyperledger/production
    ports:
      - "127.0.0.1:9506:9443"
    environment:
      CORE_PEER_LOCALMSPID: Org2MSP
      CORE_PEER_MSPCONFIGPATH: /var/hearsay/crypto/peerOrganizations/org2/peers/peer2.org2/msp
      CORE_PEER_TLS_CERT_FILE: /var/hearsay/crypto/peerOrganizations/org2/peers/peer2.org2/tls/server.crt
      CORE_PEER_TLS_KEY_FILE: /var/hearsay/crypto/peerOrganizations/org2/peers/peer2.org2/tls/server.key
      CORE_PEER_TLS_ROOTCERT_FILE: /var/hearsay/crypto/peerOrganizations/org2/peers/peer2.org2/tls/ca.crt
      CORE_PEER_GOSSIP_ENDPOINT: peer2.org2:7051
      CORE_PEER_GOSSIP_EXTERNALENDPOINT: peer2.org2:7051
      CORE_PEER_GOSSIP_BOOTSTRAP: peer0.org2:7051

volumes:
  material:
  peer0-org1:
  peer1-org1:
  peer2-org1:
  peer0-org2:
  peer1-org2:
  peer2-org2:
