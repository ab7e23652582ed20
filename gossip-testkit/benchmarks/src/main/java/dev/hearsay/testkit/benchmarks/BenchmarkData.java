// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.benchmarks;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.message.TagRules;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.time.Now;
import dev.hearsay.wire.ProtobufCodec;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Random;

/** Messages of typical sizes. They are the same in every run. */
final class BenchmarkData {

  static final ChannelId CHANNEL = ChannelId.of("mychannel");
  static final OrgId ORG = new OrgId("Org1MSP");
  static final MessageCodec CODEC = new ProtobufCodec();

  private static final int SIGNATURE_BYTES = 71;

  private BenchmarkData() {}

  static Now now(long millis) {
    return new Now(millis * 1_000_000, Instant.EPOCH.plusMillis(millis));
  }

  static Bytes bytes(long seed, int count) {
    byte[] array = new byte[count];
    new Random(seed).nextBytes(array);
    return Bytes.wrap(array);
  }

  static PkiId pkiId(long number) {
    return new PkiId(
        Bytes.wrap(
            ByteBuffer.allocate(PkiId.LENGTH).putLong(number * 0x9E3779B97F4A7C15L).array()));
  }

  static GossipMessage block(long number, int size) {
    Content.Payload payload = new Content.Payload(number, bytes(number, size), List.of());
    Content block = new Content.DataMessage(payload);
    return new GossipMessage(0, CHANNEL, TagRules.tagFor(block), block);
  }

  static GossipMessage alive(long author, long sequence) {
    Content.Member member =
        new Content.Member(Endpoint.of("peer" + author, 7051), Bytes.EMPTY, pkiId(author));
    return GossipMessage.of(
        new Content.AliveMessage(member, new PeerTime(1, sequence), PeerIdentity.NONE));
  }

  static SignedMessage signed(GossipMessage message) {
    return new SignedMessage(
        Envelope.signed(CODEC.encode(message), bytes(1, SIGNATURE_BYTES)), message);
  }

  static SignedMessage unsigned(GossipMessage message) {
    return new SignedMessage(Envelope.unsigned(CODEC.encode(message)), message);
  }

  /** Returns an equal envelope that is backed by new arrays, as if another node had sent it. */
  static Envelope copy(Envelope original) {
    return Envelope.signed(
        Bytes.wrap(original.payload().toArray()), Bytes.wrap(original.signature().toArray()));
  }
}
