// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import dev.hearsay.domain.compression.CompressionQueue;
import dev.hearsay.domain.connection.Messenger;
import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.time.Now;
import java.util.BitSet;
import java.util.List;

/** The services that the classes in this package use to communicate with other members. */
record PartServices(
    ChannelId channel,
    PartPeers peers,
    PartCodec codec,
    CompressionQueue compression,
    Messenger messenger,
    GossipMetrics metrics) {

  Rejections rejections() {
    return new Rejections(metrics);
  }

  /** Returns the members whose ledgers do not contain the block yet, as far as this node knows. */
  List<Reachable> membersWithout(long number) {
    return peers.members().stream()
        .filter(member -> !BlockNumbers.isBelow(number, peers.heightClaimedBy(member.pkiId())))
        .toList();
  }

  /** Returns the members that need the block and can read its parts. */
  List<Reachable> recipientsOf(Manifest manifest) {
    return membersWithout(manifest.number()).stream()
        .filter(member -> !manifest.isCompressed() || peers.acceptsCompression(member.pkiId()))
        .toList();
  }

  /** Returns whether compression is on, and every member that needs the block accepts it. */
  boolean mayCompress(long number) {
    return compression.isEnabled()
        && membersWithout(number).stream()
            .map(Reachable::pkiId)
            .allMatch(peers::acceptsCompression);
  }

  void sendStatus(Reachable source, Manifest manifest, BitSet missing, Now now) {
    send(
        source,
        codec.encode(new PartMessage.Status(manifest.number(), manifest.root(), missing)),
        now);
  }

  void send(Reachable member, SignedMessage message, Now now) {
    messenger.send(member.address(), message, now);
  }

  /** Reports this node's contribution to distributing a block, measured in whole copies. */
  void reportCopies(long number, int copies) {
    metrics.on(new GossipEvent.BlockPushed(channel, number, copies));
  }
}
