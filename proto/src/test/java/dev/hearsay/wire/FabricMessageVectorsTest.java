// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.hearsay.domain.channel.ChannelMac;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.DecodeFailure;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Secret;
import dev.hearsay.domain.message.SecretEnvelope;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.message.SigningRules;
import dev.hearsay.domain.message.TagRules;
import dev.hearsay.wire.FabricMessageVectors.Vector;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the codec and the rules for messages with the results of Fabric v3.1.5. */
class FabricMessageVectorsTest {

  private static final Map<String, DecodeFailure> REJECTED =
      Map.of(
          "garbage-payload", DecodeFailure.MALFORMED,
          "truncated-envelope", DecodeFailure.MALFORMED,
          "unknown-content-field", DecodeFailure.UNKNOWN_CONTENT,
          "alive-pkiid-empty", DecodeFailure.MISSING_PKI_ID,
          "stateinfo-no-properties", DecodeFailure.MISSING_PROPERTIES);

  private final ProtobufCodec codec = new ProtobufCodec();

  /** Fails if the file has a new part without a test. */
  @Test
  void everyPartOfTheFileIsTested() {
    assertThat(FabricMessageVectors.parts())
        .containsExactlyInAnyOrder("about", "messages", "bad_inputs", "channel_macs", "comparator");
  }

  @ParameterizedTest
  @MethodSource("dev.hearsay.wire.FabricMessageVectors#channelMacs")
  void channelMacsAreEqual(Vector vector) {
    PkiId speaker = new PkiId(Bytes.hex(vector.text("pki_id_hex")));
    assertThat(ChannelMac.of(speaker, ChannelId.of(vector.text("channel"))).toHex())
        .isEqualTo(vector.text("mac_hex"));
  }

  /** Only timestamps are compared here. A block store has its own rules for evicting blocks. */
  @ParameterizedTest
  @MethodSource("timestampsOfOnePeer")
  void messagesReplaceEachOtherAsInFabric(Vector vector) {
    assertThat(timeOf(vector.bytes("this")).isAfter(timeOf(vector.bytes("that"))))
        .isEqualTo(vector.text("result").equals("INVALIDATES"));
  }

  static Stream<Vector> timestampsOfOnePeer() {
    return FabricMessageVectors.comparisons()
        .filter(vector -> vector.text("description").matches("(alive|state info|leadership),.*"))
        .filter(vector -> !vector.text("result").equals("NO_ACTION"));
  }

  private PeerTime timeOf(Bytes message) {
    return switch (message(message).content()) {
      case Content.AliveMessage alive -> alive.time();
      case Content.StateInfo info -> info.time();
      case Content other -> ((Content.LeadershipMessage) other).time();
    };
  }

  /** Fabric calls messages without a tag rule illegal, but accepts them; here they are exempt. */
  @ParameterizedTest
  @MethodSource({
    "dev.hearsay.wire.FabricMessageVectors#messages",
    "dev.hearsay.wire.FabricMessageVectors#badInputs"
  })
  void sameTagsAreLegalAsInFabric(Vector vector) {
    if (codec.decodeEnvelope(vector.bytes("envelope")) instanceof Decoded.Value<Envelope>(var read)
        && codec.decode(read) instanceof Decoded.Value<SignedMessage>(var signed)) {
      GossipMessage message = signed.message();
      assertThat(TagRules.isLegal(message) && !TagRules.isExempt(message.content()))
          .isEqualTo(vector.flag("tag_legal"));
    }
  }

  @ParameterizedTest
  @MethodSource("dev.hearsay.wire.FabricMessageVectors#messages")
  void envelopeHasTheSameParts(Vector vector) {
    Envelope envelope = envelope(vector);
    assertThat(envelope.payload()).isEqualTo(vector.bytes("payload"));
    assertThat(envelope.signature()).isEqualTo(vector.bytes("signature"));
    assertThat(envelope.secret().isPresent()).isEqualTo(vector.has("secret_payload"));
    envelope.secret().ifPresent(secret -> assertSecret(secret, vector));
  }

  private void assertSecret(SecretEnvelope secret, Vector vector) {
    assertThat(secret.payload()).isEqualTo(vector.bytes("secret_payload"));
    assertThat(secret.signature()).isEqualTo(vector.bytes("secret_signature"));
    Secret told = value(codec.decodeSecret(secret.payload()));
    assertThat(told.internalEndpoint().text()).isEqualTo(vector.text("secret_internal_endpoint"));
  }

  @ParameterizedTest
  @MethodSource("dev.hearsay.wire.FabricMessageVectors#messages")
  void envelopeIsEncodedToTheSameBytes(Vector vector) {
    assertThat(codec.encodeEnvelope(envelope(vector))).isEqualTo(vector.bytes("envelope"));
  }

  @ParameterizedTest
  @MethodSource("dev.hearsay.wire.FabricMessageVectors#messages")
  void messageHasTheSameFields(Vector vector) {
    GossipMessage message = message(vector);
    assertThat(Long.toUnsignedString(message.nonce())).isEqualTo(vector.text("nonce"));
    assertThat(message.channel().toString()).isEqualTo(vector.text("channel"));
    assertThat(MessageEncoder.tag(message.tag()).getNumber())
        .isEqualTo(vector.number("tag_number"));
    if (vector.has("decoded")) {
      assertThat(FabricMessageVectors.json(FabricMessages.of(message)))
          .isEqualTo(vector.object("decoded"));
    }
  }

  @ParameterizedTest
  @MethodSource("dev.hearsay.wire.FabricMessageVectors#messages")
  void messageIsRestrictedAndSignedByTheSameRules(Vector vector) {
    GossipMessage message = message(vector);
    assertThat(message.tag().isChannelRestricted()).isEqualTo(vector.flag("channel_restricted"));
    assertThat(message.tag().isOrgRestricted()).isEqualTo(vector.flag("org_restricted"));
    assertThat(SigningRules.isSigned(message.content())).isEqualTo(vector.has("signature"));
  }

  @ParameterizedTest
  @MethodSource("dev.hearsay.wire.FabricMessageVectors#messages")
  void reencodedMessageIsEqual(Vector vector) {
    GossipMessage message = message(vector);
    Envelope anew = Envelope.unsigned(codec.encode(message));
    assertThat(value(codec.decode(anew)).message()).isEqualTo(message);
  }

  @ParameterizedTest
  @MethodSource("dev.hearsay.wire.FabricMessageVectors#badInputs")
  void badInputIsRejectedWithTheExpectedReason(Vector vector) {
    Bytes bytes = vector.bytes("envelope");
    DecodeFailure expected = REJECTED.get(vector.text("name"));
    switch (codec.decodeEnvelope(bytes)) {
      case Decoded.Failed<Envelope> failed -> assertThat(failed.reason()).isEqualTo(expected);
      case Decoded.Value<Envelope>(Envelope envelope) -> assertOutcome(envelope, expected);
    }
    if (!vector.flag("parse_ok")) {
      assertThat(expected).isEqualTo(DecodeFailure.MALFORMED);
    }
  }

  private void assertOutcome(Envelope envelope, @Nullable DecodeFailure expected) {
    switch (codec.decode(envelope)) {
      case Decoded.Failed<?> failed -> assertThat(failed.reason()).isEqualTo(expected);
      case Decoded.Value<?> value -> assertThat(expected).isNull();
    }
  }

  private Envelope envelope(Vector vector) {
    return value(codec.decodeEnvelope(vector.bytes("envelope")));
  }

  private GossipMessage message(Vector vector) {
    return message(vector.bytes("envelope"));
  }

  private GossipMessage message(Bytes envelope) {
    return value(codec.decode(value(codec.decodeEnvelope(envelope)))).message();
  }

  private static <T> T value(Decoded<T> decoded) {
    return switch (decoded) {
      case Decoded.Value<T>(T value) -> value;
      case Decoded.Failed<T> failed -> fail("%s: %s", failed.reason(), failed.detail());
    };
  }
}
