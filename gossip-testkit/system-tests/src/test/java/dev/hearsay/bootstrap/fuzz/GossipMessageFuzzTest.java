// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.testkit.contracts.MessageGenerator;
import dev.hearsay.wire.ProtobufCodec;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** Fuzzes what any client can send before the handshake: envelopes, messages, and secrets. */
class GossipMessageFuzzTest {
  private static final AllocationLimit LIMIT = ProtobufAllocationTest.MESSAGES;
  private static final ProtobufCodec CODEC = new ProtobufCodec();

  static Stream<byte[]> seeds() {
    MessageGenerator generator = new MessageGenerator(1);
    Stream<Bytes> others =
        Stream.of(
            CODEC.encodeEnvelope(generator.envelope()), CODEC.encodeSecret(generator.secret()));
    return Stream.concat(generator.oneOfEach().stream().map(CODEC::encode), others)
        .map(Bytes::toArray);
  }

  @MethodSource("seeds")
  @FuzzTest
  void inputIsRejectedOrSurvivesARoundTrip(byte[] input) {
    Bytes bytes = Bytes.wrap(input);
    LIMIT.check("envelope", input.length, () -> CODEC.decodeEnvelope(bytes));
    LIMIT.check("secret", input.length, () -> CODEC.decodeSecret(bytes));
    LIMIT.check("message", input.length, () -> decode(bytes));

    decode(bytes).ifPresent(message -> assertThat(decode(CODEC.encode(message))).contains(message));
  }

  private static Optional<GossipMessage> decode(Bytes bytes) {
    return CODEC.decode(Envelope.unsigned(bytes)) instanceof Decoded.Value(SignedMessage signed)
        ? Optional.of(signed.message())
        : Optional.empty();
  }
}
