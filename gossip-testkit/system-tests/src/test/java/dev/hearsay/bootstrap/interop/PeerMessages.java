// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import dev.hearsay.bootstrap.it.SigningPeer;
import dev.hearsay.domain.channel.ChannelMac;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.AliveMessage;
import dev.hearsay.domain.message.Content.Member;
import dev.hearsay.domain.message.Content.MembershipRequest;
import dev.hearsay.domain.message.Content.Properties;
import dev.hearsay.domain.message.Content.StateInfo;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Creates the messages of one peer, with increasing times. */
final class PeerMessages {
  /** An unknown protobuf field: number 126, a varint. */
  static final Bytes UNKNOWN_FIELD = Bytes.hex("f00701");

  /** An endpoint without a server. */
  static final Endpoint UNUSED_ENDPOINT = Endpoint.of("127.0.0.1", 9);

  private final SigningPeer peer;
  private final Endpoint endpoint;
  private final long incarnation;
  private final AtomicLong sequence = new AtomicLong();

  /** A peer that was started now, with an endpoint without a server. */
  PeerMessages(SigningPeer peer) {
    this(peer, UNUSED_ENDPOINT);
  }

  /** A peer that was started now and publishes {@code endpoint}. */
  PeerMessages(SigningPeer peer, Endpoint endpoint) {
    this(peer, endpoint, nanosNow());
  }

  /** A peer with the given incarnation. */
  PeerMessages(SigningPeer peer, Endpoint endpoint, long incarnation) {
    this.peer = peer;
    this.endpoint = endpoint;
    this.incarnation = incarnation;
  }

  static long nanosNow() {
    Instant now = Instant.now();
    return now.getEpochSecond() * 1_000_000_000L + now.getNano();
  }

  /** The next alive message, with the identity. */
  GossipMessage alive() {
    return alive(peer.self().identity());
  }

  /** The next alive message, without the identity. */
  GossipMessage aliveWithoutIdentity() {
    return alive(PeerIdentity.NONE);
  }

  private GossipMessage alive(PeerIdentity identity) {
    return GossipMessage.of(
        new AliveMessage(
            new Member(endpoint, Bytes.EMPTY, peer.self().pkiId()),
            new PeerTime(incarnation, sequence.incrementAndGet()),
            identity));
  }

  /** The next alive message, signed. */
  Envelope signedAlive() {
    return peer.sign(alive());
  }

  /** The next alive message, signed, with an unknown field at its end. */
  Envelope signedAliveWithUnknownField() {
    String known = SigningPeer.CODEC.encode(alive()).toHex();
    Bytes payload = Bytes.hex(known + UNKNOWN_FIELD.toHex());
    return Envelope.signed(payload, peer.crypto().sign(payload));
  }

  /** The endpoint that the peer publishes. */
  Endpoint endpoint() {
    return endpoint;
  }

  /** A membership request. */
  GossipMessage membershipRequest(long nonce) {
    return GossipMessage.of(nonce, new MembershipRequest(signedAlive(), List.of()));
  }

  /** A StateInfo with a ledger height in the test channel. */
  Envelope stateInfo(long height) {
    return stateInfo(height, ChannelMac.of(peer.self().pkiId(), FabricNetwork.CHANNEL));
  }

  /** A StateInfo with a ledger height and a given channel MAC. */
  Envelope stateInfo(long height, Bytes mac) {
    return peer.sign(
        GossipMessage.of(
            new StateInfo(
                new PeerTime(incarnation, nanosNow()),
                peer.self().pkiId(),
                mac,
                new Properties(height, false, List.of()))));
  }

  /** A request for the StateInfos of the test channel. */
  GossipMessage stateInfoRequest() {
    return GossipMessage.of(
        new Content.StateInfoPullRequest(
            ChannelMac.of(peer.self().pkiId(), FabricNetwork.CHANNEL)));
  }
}
