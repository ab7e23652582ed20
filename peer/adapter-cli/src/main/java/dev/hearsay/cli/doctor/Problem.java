// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.doctor;

import java.util.Locale;

/** The problems that {@code hearsay doctor} can detect. */
enum Problem {
  ENDPOINT_NOT_IN_CERTIFICATE(
      "Peers close the connection because the host that they dialed is not listed in the server's"
          + " TLS certificate.",
      "Obtain a TLS certificate that lists the host, or use an endpoint whose host is in the"
          + " certificate."),
  OWN_ENDPOINT_UNREACHABLE(
      "The node advertises an address that other peers cannot reach. They declare it dead unless it"
          + " connects to them first.",
      "Correct `peer.gossip.endpoint` or `peer.gossip.externalEndpoint`, or fix the DNS record,"
          + " port mapping, or firewall rule for that address."),
  PEER_UNREACHABLE(
      "The node cannot discover the network through this peer.",
      "Start the peer, or correct its address. If it is running, open its port in the firewall."),
  NO_GOSSIP_PEER(
      "The node cannot establish a gossip connection to this address.",
      "Correct the address or the port. `peer.tls.enabled` must be the same on both sides."),
  BOOTSTRAP_PEER_OF_ANOTHER_ORGANIZATION(
      "The node rejects the bootstrap peer and cannot use it to discover peers in the local"
          + " organization.",
      "List only peers of the node's own organization in `peer.gossip.bootstrap`. Peers of other"
          + " organizations are discovered through a channel's anchor peers."),
  ANCHOR_PEER_OF_ANOTHER_ORGANIZATION(
      "Peers that use this anchor peer reach the wrong organization or reject the connection.",
      "Update the organization's anchor peers in the channel configuration."),
  ANCHOR_PEERS_MISSING(
      "The peers of the two organizations cannot discover each other.",
      "Add an anchor peer for at least one of the two organizations to the channel configuration."),
  TLS_ROOTS_MISSING(
      "TLS connections to and from the organization's peers fail.",
      "Add the organization's TLS CAs to its MSP in the channel configuration (`tlscacerts`), and"
          + " give the node the latest configuration block. Also list the local organization's TLS"
          + " CAs in `peer.tls.rootcert.file`."),
  TLS_ENDED_BY_PROXY(
      "Each peer binds its identity to its own TLS certificate. If a proxy presents a different"
          + " certificate, every handshake fails.",
      "Configure the proxy or load balancer for TLS passthrough (TCP mode), or use the peer's"
          + " direct address."),
  CLIENT_CERTIFICATE_REFUSED(
      "The peer requires a client certificate from a CA that it trusts, so it closes every"
          + " connection from this node.",
      "Use a client certificate from the organization's TLS CA, and add that CA to the channel"
          + " configuration or to the peer's `peer.tls.clientRootCAs.files`."),
  CERTIFICATE_PURPOSE(
      "Clients reject a server whose TLS certificate is not valid for server authentication. Peers"
          + " and orderers that require client certificates reject a server-only certificate.",
      "Obtain a certificate with both extended key usages, `serverAuth` and `clientAuth`, or"
          + " specify a separate client certificate in `peer.tls.clientCert.file` and"
          + " `peer.tls.clientKey.file`."),
  OTHER_CONFIGURATION(
      "One side does not accept the other as a member, so they exchange no messages.",
      "Give both sides the latest configuration block of the same channel. If they already have it,"
          + " compare the CAs and CRLs in their MSP directories. A bad signature can instead be the"
          + " signer's fault: ECDSA signatures need DER encoding and a low S."),

  CERTIFICATE_ENDS(
      "Other peers reject connections and messages that use an expired certificate.",
      "Renew the certificate. A running node picks up the new files without a restart."),
  CLOCK_OFF(
      "Valid certificates appear to be not yet valid, so connections fail.",
      "Correct the machine's clock, and keep it synchronized with NTP."),
  ORDERERS_UNREACHABLE(
      "While this node is the leader, it cannot fetch blocks from the orderers for itself or its"
          + " organization.",
      "Start the orderers, or correct their addresses in the channel configuration or in"
          + " `peer.deliveryclient.addressOverrides`. If they are running, open their ports in the"
          + " firewall and check the TLS CAs."),
  ORDERERS_REFUSE(
      "The node cannot fetch blocks from the orderers while it is the leader. If they refuse only"
          + " header streams, it fetches blocks, but notices a failed leader or orderer later.",
      "For `FORBIDDEN`, renew the node's certificate, or add its organization to the channel and"
          + " its role to the Readers policy. For `BAD_REQUEST`, correct the machine's clock and"
          + " make sure that no proxy terminates TLS. For `NOT_FOUND`, use orderers that serve this"
          + " channel. If the orderers have lost blocks that the node has, see \"Restored or"
          + " re-created channels\" in the troubleshooting guide. For `SERVICE_UNAVAILABLE`, check"
          + " the orderers' logs, and raise the limit in `General.Limits.Concurrency` if they"
          + " report one."),
  BLOCKS_REJECTED(
      "The node rejects every block from the orderers, so its ledger stalls.",
      "Start the node with the latest configuration block, which you can download by number with"
          + " `peer channel fetch`. If the node already has that block, the orderers are signing"
          + " with certificates that it does not list, so contact their operators. If the rejected"
          + " block does not extend the ledger, ask them whether the orderers were restored from a"
          + " backup or the channel was re-created. If so, stop all nodes and Fabric peers that"
          + " have the old blocks, in every organization, or they will spread those blocks again."
          + " Move each node's block log aside, and roll back or rejoin each Fabric peer. Then"
          + " start the nodes with a join block from the current orderers. See \"Restored or"
          + " re-created channels\" in the troubleshooting guide."),
  JOIN_BLOCK_UNUSABLE(
      "The node does not use this block, so it may be missing a channel.",
      "Replace the file with the channel's genesis block or latest configuration block, or remove"
          + " it."),
  BLOCKS_TOO_LARGE(
      "The channel stalls at the first block that exceeds the node's limit.",
      "Give the node a heap of ten times the channel's largest block, for example with"
          + " `HEARSAY_OPTS=-Xmx1g`, and do not set `peer.maxRecvMsgSize` below that block size."
          + " Run the doctor with the node's JVM options and memory limit."),
  NOBODY_FETCHES_BLOCKS(
      "The orderers have new blocks, but no peer delivers them to this node.",
      "Set `peer.gossip.useLeaderElection` to `true` on all of the organization's peers, or"
          + " `peer.gossip.orgLeader` on one of them. If there is already a leader, find out why it"
          + " receives no blocks."),
  KEEPALIVE_TOO_FREQUENT(
      "Peers close connections on which they receive more keepalive pings than they allow.",
      "Set `peer.keepalive.client.interval` to at least the peers' `peer.keepalive.minInterval`,"
          + " which is 60 s by default.");

  private final String consequence;
  private final String remedy;

  Problem(String consequence, String remedy) {
    this.consequence = consequence;
    this.remedy = remedy;
  }

  /** Returns the name used in the output, such as {@code clock-off}. */
  String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns a description of the problem's effect. */
  String consequence() {
    return consequence;
  }

  /** Returns the suggested fix. */
  String remedy() {
    return remedy;
  }
}
