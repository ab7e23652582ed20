// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.fail;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PeerIdentity;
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
import dev.hearsay.domain.port.MessageCodec;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Contract tests for {@link MessageCodec}: decoding returns what was encoded, the received bytes
 * are preserved, and the codec does not throw on any input.
 */
@ExtendWith({FailFast.class, DisplayNameInFailure.class})
public abstract class MessageCodecContract {

  private static final int SEEDS = 40;

  /** Returns the codec under test. */
  protected abstract MessageCodec codec();

  /**
   * Returns whether a decoded block shares its backing array with the received bytes. The default
   * is true. If this method returns false, the decoded block must be the same instance that was
   * encoded, as it is for a codec that passes objects within one process.
   */
  protected boolean readsBlocksWhereTheyArrived() {
    return true;
  }

  // ---- decoding returns what was encoded -------------------------------------------------------

  @Test
  @DisplayName("every message type survives a round trip")
  public void aMessageOfEachContentComesBackAsItWasSaid() {
    forEachSeed(generator -> generator.oneOfEach().forEach(this::assertRoundTrip));
  }

  private void assertRoundTrip(GossipMessage message) {
    assertThat(decoded(Envelope.unsigned(codec().encode(message)))).isEqualTo(message);
  }

  @Test
  @DisplayName("an envelope survives a round trip with its signature and secret")
  public void anEnvelopeComesBackWithItsSignatureAndSecret() {
    forEachSeed(generator -> {
      Envelope envelope = generator.envelope();
      Decoded<Envelope> decoded = codec().decodeEnvelope(codec().encodeEnvelope(envelope));
      assertThat(decoded).isEqualTo(new Decoded.Value<>(envelope));
    });
  }

  @Test
  @DisplayName("an empty secret differs from no secret")
  public void anEmptySecretIsNotTheSameAsNoSecret() {
    Envelope withoutSecret = Envelope.unsigned(Bytes.utf8("payload"));
    Envelope withSecret = withoutSecret.withSecret(new SecretEnvelope(Bytes.EMPTY, Bytes.EMPTY));
    assertThat(codec().decodeEnvelope(codec().encodeEnvelope(withSecret)))
        .isEqualTo(new Decoded.Value<>(withSecret))
        .isNotEqualTo(new Decoded.Value<>(withoutSecret));
  }

  @Test
  @DisplayName("a secret survives a round trip")
  public void aSecretComesBackAsItWasTold() {
    forEachSeed(generator -> {
      Secret secret = generator.secret();
      assertThat(codec().decodeSecret(codec().encodeSecret(secret)))
          .isEqualTo(new Decoded.Value<>(secret));
    });
  }

  @Test
  @DisplayName("a handshake without a PKI-ID is not encoded")
  public void aMessageWithoutThePkiIdOfItsAuthorIsNotEncoded() {
    GossipMessage withoutPkiId =
        GossipMessage.of(
            new Content.ConnEstablish(PkiId.NONE, PeerIdentity.NONE, Bytes.EMPTY, false));
    assertThatThrownBy(() -> codec().encode(withoutPkiId))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("PKI-ID");
  }

  @Test
  @DisplayName("no message type is encoded without its required PKI-ID")
  void everyRequiredPkiIdIsChecked() {
    PeerTime time = new PeerTime(1, 2);
    List<Function<PkiId, Content>> contents =
        List.of(
            id ->
                new Content.AliveMessage(
                    new Content.Member(Endpoint.NONE, Bytes.EMPTY, id), time, PeerIdentity.NONE),
            id -> new Content.PeerIdentityMessage(id, PeerIdentity.NONE, Bytes.EMPTY),
            id ->
                new Content.StateInfo(
                    time, id, Bytes.EMPTY, new Content.Properties(1, false, List.of())),
            id -> new Content.LeadershipMessage(id, time, true));
    for (Function<PkiId, Content> content : contents) {
      assertRoundTrip(GossipMessage.of(content.apply(new PkiId(Bytes.utf8("author")))));

      GossipMessage anonymous = GossipMessage.of(content.apply(PkiId.NONE));

      assertThat(catchThrowable(() -> codec().encode(anonymous)))
          .as("the exception for %s", anonymous.content())
          .isInstanceOf(IllegalArgumentException.class);
    }
  }

  @Test
  @DisplayName("a message may have several megabytes")
  void largeMessageSurvivesARoundTrip() {
    assertRoundTrip(blockMessage(Buffers.binary(300, 1)));

    GossipMessage large = blockMessage(Buffers.binary(Buffers.LARGE, 1));

    assertRoundTrip(large);
    Envelope envelope = Envelope.unsigned(codec().encode(large));
    assertThat(codec().decodeEnvelope(codec().encodeEnvelope(envelope)))
        .isEqualTo(new Decoded.Value<>(envelope));
  }

  @Test
  @DisplayName("the input may be a view of a larger array")
  void viewOfALargerArrayIsDecoded() {
    MessageGenerator generator = new MessageGenerator(4);
    for (UnaryOperator<Bytes> form : List.<UnaryOperator<Bytes>>of(Buffers::copy, Buffers::view)) {
      GossipMessage message = generator.message();
      Envelope envelope = Envelope.unsigned(form.apply(codec().encode(message)));
      Secret secret = new Secret(Endpoint.of("peer0", 7051));

      assertThat(decoded(envelope)).isEqualTo(message);
      assertThat(codec().decodeEnvelope(form.apply(codec().encodeEnvelope(envelope))))
          .isEqualTo(new Decoded.Value<>(envelope));
      assertThat(codec().decodeSecret(form.apply(codec().encodeSecret(secret))))
          .isEqualTo(new Decoded.Value<>(secret));
    }
  }

  // ---- the codec has no state ------------------------------------------------------------------

  @Test
  @DisplayName("encoded bytes are not changed by later calls")
  void encodedBytesAreNotOverwritten() {
    MessageCodec codec = codec();
    assertKeepsResult(seed -> codec.encode(blockMessage(Buffers.binary(100, seed))));
    assertKeepsResult(seed -> codec.encodeEnvelope(Envelope.unsigned(Buffers.binary(100, seed))));
    assertKeepsResult(seed -> codec.encodeSecret(new Secret(Endpoint.of("peer" + seed, 7051))));
  }

  private static void assertKeepsResult(IntFunction<Bytes> encode) {
    Bytes encoded = encode.apply(1);
    Bytes expected = Buffers.copy(encoded);

    assertThat(encode.apply(2)).isNotEqualTo(expected);

    assertThat(encoded).isEqualTo(expected);
  }

  /** The node verifies the signature of the envelope that the codec returns. */
  @Test
  @DisplayName("a payload that was decoded before is returned with its new signature")
  void samePayloadIsDecodedWithEachSignature() {
    MessageCodec codec = codec();
    GossipMessage message = new MessageGenerator(5).message();
    Bytes payload = codec.encode(message);

    for (String signature : List.of("first", "second")) {
      Envelope envelope = Envelope.signed(payload, Bytes.utf8(signature));
      assertThat(codec.decode(envelope))
          .isEqualTo(new Decoded.Value<>(new SignedMessage(envelope, message)));
    }
  }

  @Test
  @DisplayName("the codec is thread-safe")
  void manyThreadsMayUseOneCodec() {
    MessageCodec codec = codec();
    IntConsumer roundTrips =
        seed -> {
          MessageGenerator generator = new MessageGenerator(seed);
          for (int i = 0; i < 200; i++) {
            GossipMessage message = generator.message();
            Envelope envelope = Envelope.unsigned(codec.encode(message));
            assertThat(codec.decode(envelope))
                .isEqualTo(new Decoded.Value<>(new SignedMessage(envelope, message)));
          }
        };
    roundTrips.accept(0);

    Concurrently.run(roundTrips);
  }

  // ---- the received bytes are kept -------------------------------------------------------------

  @Test
  @DisplayName("a decoded message retains its original envelope")
  public void aDecodedMessageStandsBesideTheEnvelopeItCameIn() {
    forEachSeed(generator -> {
      Envelope envelope = Envelope.signed(codec().encode(generator.message()), generator.bytes());
      assertThat(codec().decode(envelope))
          .isInstanceOfSatisfying(
              Decoded.Value.class,
              value -> assertThat(((SignedMessage) value.value()).envelope()).isSameAs(envelope));
    });
  }

  /**
   * Newer peers may send additional fields. The signature covers those fields, so they must be
   * preserved.
   */
  @Test
  @DisplayName("unknown fields are preserved and do not affect known fields")
  public void unknownFieldsSurviveInTheBytesAndDoNotDisturbTheKnownOnes() {
    for (GossipMessage message : new MessageGenerator(11).oneOfEach()) {
      // Add the unknown fields 126 (bytes) and 127 (varint).
      Bytes payload = Bytes.hex("f20702cafe" + codec().encode(message).toHex() + "f8072a");
      Envelope envelope = Envelope.signed(payload, Bytes.utf8("signature"));
      assertThat(codec().decode(envelope))
          .isEqualTo(new Decoded.Value<>(new SignedMessage(envelope, message)));
      assertThat(codec().decodeEnvelope(codec().encodeEnvelope(envelope)))
          .isEqualTo(new Decoded.Value<>(envelope));
    }
  }

  @Test
  @DisplayName("decoding a message does not copy its block")
  public void theBlockOfADecodedMessageIsNoCopy() {
    Content.Payload block =
        new Content.Payload(7, new MessageGenerator(1).bytes(10_000), List.of());
    Bytes received = codec().encode(GossipMessage.of(new Content.DataMessage(block)));
    Bytes expected = readsBlocksWhereTheyArrived() ? received : block.block();
    GossipMessage message = decoded(Envelope.unsigned(received));
    assertThat(message.content())
        .isInstanceOfSatisfying(
            Content.DataMessage.class,
            data -> assertThat(array(data.payload().block())).isSameAs(array(expected)));
  }

  @Test
  @DisplayName("a decoded envelope's fields are views of the received bytes")
  public void thePartsOfADecodedEnvelopeAreWindowsOnTheBytesThatArrived() {
    Envelope sent =
        Envelope.signed(Bytes.utf8("payload"), Bytes.utf8("signature"))
            .withSecret(new SecretEnvelope(Bytes.utf8("secret"), Bytes.utf8("its signature")));
    Bytes received = codec().encodeEnvelope(sent);
    assertThat(codec().decodeEnvelope(received))
        .isInstanceOfSatisfying(
            Decoded.Value.class, value -> assertSharesArray((Envelope) value.value(), received));
  }

  private static void assertSharesArray(Envelope envelope, Bytes received) {
    assertThat(array(envelope.payload())).isSameAs(array(received));
    assertThat(array(envelope.signature())).isSameAs(array(received));
    assertThat(array(envelope.secret().orElseThrow().payload())).isSameAs(array(received));
  }

  // ---- no input makes the codec throw ----------------------------------------------------------

  @Test
  @DisplayName("decoding arbitrary bytes never throws")
  public void anyBytesGiveAValueOrANamedFailure() {
    forEachSeed(generator -> {
      for (int length = 0; length < 100; length++) {
        assertAllDecodersReturn(generator.bytes(length));
      }
    });
  }

  @Test
  @DisplayName("decoding a truncated message never throws")
  public void aMessageCutShortAnywhereGivesAValueOrANamedFailure() {
    for (GossipMessage message : new MessageGenerator(2).oneOfEach()) {
      Bytes whole = codec().encode(message);
      for (int length = 0; length < whole.length(); length++) {
        assertAllDecodersReturn(whole.slice(0, length));
      }
    }
  }

  @Test
  @DisplayName("decoding a message with a flipped bit never throws")
  public void aMessageWithAnyBitFlippedGivesAValueOrANamedFailure() {
    for (GossipMessage message : new MessageGenerator(3).oneOfEach()) {
      Bytes whole = codec().encode(message);
      for (int bit = 0; bit < whole.length() * Byte.SIZE; bit++) {
        assertAllDecodersReturn(Damage.flipBit(whole, bit));
      }
    }
  }

  @Test
  @DisplayName("an envelope without a payload is rejected as MISSING_PAYLOAD")
  public void anEnvelopeWithoutPayloadIsRefusedByName() {
    assertThat(codec().decode(Envelope.unsigned(Bytes.EMPTY)))
        .isInstanceOfSatisfying(
            Decoded.Failed.class,
            failed -> assertThat(failed.reason()).isEqualTo(DecodeFailure.MISSING_PAYLOAD));
  }

  @Test
  @DisplayName("input that lacks its last byte is rejected")
  void truncatedInputIsRejected() {
    GossipMessage message = blockMessage(Buffers.binary(300, 1));
    assertRejectsTruncated(codec().encode(message), cut -> codec().decode(Envelope.unsigned(cut)));
    assertRejectsTruncated(
        codec().encodeEnvelope(Envelope.signed(Bytes.utf8("payload"), Bytes.utf8("signature"))),
        codec()::decodeEnvelope);
    assertRejectsTruncated(
        codec().encodeSecret(new Secret(Endpoint.of("peer0", 7051))), codec()::decodeSecret);
  }

  private static void assertRejectsTruncated(Bytes whole, Function<Bytes, Decoded<?>> decode) {
    assertThat(decode.apply(whole)).isInstanceOf(Decoded.Value.class);
    assertThat(decode.apply(whole.slice(0, whole.length() - 1))).isInstanceOf(Decoded.Failed.class);
  }

  @Test
  @DisplayName("decoding deeply nested fields never throws")
  void deepNestingGivesAValueOrANamedFailure() {
    // The unknown field 15 starts a group with 0x7b, and ends it with 0x7c.
    for (int depth : List.of(1, 100_000)) {
      assertAllDecodersReturn(Bytes.hex("7b".repeat(depth) + "7c".repeat(depth)));
    }
  }

  private void assertAllDecodersReturn(Bytes bytes) {
    try {
      assertThat(codec().decode(Envelope.unsigned(bytes))).isNotNull();
      assertThat(codec().decodeEnvelope(bytes)).isNotNull();
      assertThat(codec().decodeSecret(bytes)).isNotNull();
    } catch (RuntimeException | StackOverflowError thrown) {
      fail("Decoding " + bytes + " threw " + thrown, thrown);
    }
  }

  // ---- helpers ---------------------------------------------------------------------------------

  private static void forEachSeed(Consumer<MessageGenerator> test) {
    for (long seed = 0; seed < SEEDS; seed++) {
      test.accept(new MessageGenerator(seed));
    }
  }

  private static GossipMessage blockMessage(Bytes block) {
    return GossipMessage.of(new Content.DataMessage(new Content.Payload(7, block, List.of())));
  }

  private GossipMessage decoded(Envelope envelope) {
    return switch (codec().decode(envelope)) {
      case Decoded.Value<SignedMessage>(SignedMessage signed) -> signed.message();
      case Decoded.Failed<SignedMessage>(DecodeFailure reason, String detail) ->
          fail("%s: %s", reason, detail);
    };
  }

  private static byte[] array(Bytes bytes) {
    return bytes.read((array, offset, length) -> array);
  }
}
