// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.SecretEnvelope;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.wire.ProtobufCodec;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SharedDecodingTest {
  private final MessageCodec codec = new SharedDecoding(new ProtobufCodec(), 2);

  @Test
  void copiesOfASignedMessageAreDecodedOnce() {
    assertThat(codec.decode(signed(1))).isSameAs(codec.decode(signed(1)));
    assertThat(codec.decode(signed(1))).isNotEqualTo(codec.decode(signed(2)));
  }

  @Test
  void copyKeepsItsOwnSecret() {
    Envelope secret = signed(1).withSecret(new SecretEnvelope(Bytes.utf8("a"), Bytes.utf8("b")));

    assertThat(codec.decode(signed(1))).isEqualTo(new ProtobufCodec().decode(signed(1)));
    assertThat(codec.decode(secret)).isEqualTo(new ProtobufCodec().decode(secret));
  }

  @Test
  void oldestMessageIsForgottenFirst() {
    Object first = codec.decode(signed(1));
    Object second = codec.decode(signed(2));

    codec.decode(signed(3));

    assertThat(codec.decode(signed(2))).isSameAs(second);
    assertThat(codec.decode(signed(1))).isEqualTo(first).isNotSameAs(first);
  }

  @Test
  void copiesOfALargeBlockAreSharedAlthoughTheyAreUnsigned() {
    assertThat(codec.decode(block(100_000))).isSameAs(codec.decode(block(100_000)));
    assertThat(codec.decode(block(1_000))).isNotSameAs(codec.decode(block(1_000)));
  }

  private static Envelope block(int bytes) {
    Content.Payload payload = new Content.Payload(1, Bytes.wrap(new byte[bytes]), List.of());
    GossipMessage message = GossipMessage.of(new Content.DataMessage(payload));
    return Envelope.unsigned(new ProtobufCodec().encode(message));
  }

  private static Envelope signed(long nonce) {
    GossipMessage message = GossipMessage.of(nonce, new Content.Empty());
    return Envelope.signed(new ProtobufCodec().encode(message), Bytes.utf8("signature"));
  }
}
