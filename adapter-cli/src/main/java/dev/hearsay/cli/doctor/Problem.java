// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.doctor;

import java.util.Locale;

/** The problems that {@code hearsay doctor} can detect. */
enum Problem {
  ENDPOINT_NOT_IN_CERTIFICATE(
      "Peers compare the host that they dial with the names in the server's TLS certificate, and"
          + " close the connection.",
      "Have a TLS certificate issued that contains the host, or use an endpoint with a host that is"
          + " in it."),
  EXTERNAL_ENDPOINT_EMPTY(
      "Peers of other organizations never learn of this node, and it does not contact them.",
      "Set `peer.gossip.externalEndpoint` to the address at which other organizations reach the"
          + " node."),
  OWN_ENDPOINT_UNREACHABLE(
      "The node tells others an address at which they do not reach it. They take it for dead"
          + " whenever it does not connect to them itself.",
      "Correct `peer.gossip.endpoint` or `peer.gossip.externalEndpoint`, or the name server, port"
          + " mapping or firewall that the address leads through."),
  PEER_UNREACHABLE(
      "The node cannot make contact through this peer.",
      "Start the peer, or correct its address. If it runs, open its port in the firewall."),
  NO_GOSSIP_PEER(
      "The node cannot make contact there.",
      "Correct the address or the port. Both sides need the same `peer.tls.enabled`."),
  BOOTSTRAP_PEER_OF_ANOTHER_ORGANIZATION(
      "The node refuses it, and does not meet the peers of its own organization through it.",
      "Name peers of the node's own organization in `peer.gossip.bootstrap`. Those of others are"
          + " found by the anchor peers of a channel."),
  ANCHOR_PEER_OF_ANOTHER_ORGANIZATION(
      "Peers that look for the organization there find another one, or refuse the contact.",
      "Update the anchor peers of the organization in the channel's configuration."),
  ANCHOR_PEERS_MISSING(
      "The peers of the two organizations do not find each other.",
      "Add an anchor peer of at least one of the two to the channel's configuration."),
  TLS_ROOTS_MISSING(
      "TLS connections with peers of the organization fail.",
      "Add the organization's TLS authorities to its MSP in the channel's configuration"
          + " (`tlscacerts`), and give the node the newest configuration block. Name those of the"
          + " node's own organization in `peer.tls.rootcert.file`, too."),
  TLS_ENDED_BY_PROXY(
      "Each peer proves its identity for the TLS certificate that it uses itself. With another one"
          + " in between, all handshakes fail.",
      "Have the proxy or load balancer pass TLS through (TCP mode), or name the peer's own"
          + " address."),
  CLIENT_CERTIFICATE_REFUSED(
      "The peer demands a client certificate of an authority that it knows, and closes all"
          + " connections of this node.",
      "Use a client certificate of the organization's TLS authority, and have that authority in the"
          + " channel's configuration, or in `peer.tls.clientRootCAs.files` of the peer."),
  CERTIFICATE_PURPOSE(
      "Clients refuse a server whose TLS certificate was not issued for servers. Peers and orderers"
          + " that demand client certificates refuse one that was issued for servers only.",
      "Have the certificate issued for both, with the extended key usages `serverAuth` and"
          + " `clientAuth`, or name another one for clients in `peer.tls.clientCert.file` and"
          + " `peer.tls.clientKey.file`."),
  OTHER_CONFIGURATION(
      "One side does not accept the other as a member, so they exchange nothing.",
      "Give both the newest configuration block of the same channel. If they have it, compare the"
          + " authorities and revocation lists in their MSP folders."),
  SECURITY_CHECK_MISSING(
      "The node runs with weaker security than a Fabric peer.",
      "Implement the method in the crypto adapter, or select another adapter with"
          + " `hearsay.crypto`."),
  CERTIFICATE_ENDS(
      "Others refuse connections and messages with a certificate that has ended.",
      "Renew the certificate. A running node uses new files without a restart."),
  CLOCK_OFF(
      "Valid certificates count as not valid yet, so connections fail.",
      "Set the clock of the machine, and keep it right by NTP."),
  ORDERERS_UNREACHABLE(
      "The node gets no blocks from orderers when it leads, nor does its organization through it.",
      "Start the orderers, or correct their addresses in the channel's configuration or in"
          + " `peer.deliveryclient.addressOverrides`. If they run, open their ports in the"
          + " firewall, and compare the TLS authorities."),
  ORDERERS_REFUSE(
      "The node gets no blocks from orderers when it leads, nor does its organization through it.",
      "With `FORBIDDEN`, have the node's certificate renewed, or its organization added to the"
          + " channel. With `BAD_REQUEST`, set the clock of the machine, and let no proxy end TLS."
          + " With `NOT_FOUND`, name orderers of this channel."),
  BLOCKS_REJECTED(
      "The node rejects all blocks that the orderers send, and stays at its height.",
      "Start the node with the block in which the last configuration is: `peer channel fetch` with"
          + " its number gets it. If the node has that one, the orderers sign with other"
          + " certificates than it names: tell those who run them. If the block does not continue"
          + " the ledger, the network was created again: move the node's block log away, and start"
          + " it with the new genesis block."),
  NOBODY_FETCHES_BLOCKS(
      "The orderers have new blocks, but no peer brings them to this node.",
      "Set `peer.gossip.useLeaderElection` to `true` at all peers of the organization, or"
          + " `peer.gossip.orgLeader` at one. If one leads already, see why it gets no blocks."),
  KEEPALIVE_TOO_FREQUENT(
      "Peers close connections on which they get more keepalive pings than they allow.",
      "Set `peer.keepalive.client.interval` to at least the `peer.keepalive.minInterval` of the"
          + " peers, which is 60 s by default.");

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
