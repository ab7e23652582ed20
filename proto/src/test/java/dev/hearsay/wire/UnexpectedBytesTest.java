// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.DecodeFailure;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.SecretEnvelope;
import dev.hearsay.domain.message.Tag;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Decodes bytes that no correct peer of this protocol version sends. */
class UnexpectedBytesTest {

  private static final int MEBIBYTE = 1 << 20;

  private final ProtobufCodec codec = new ProtobufCodec();

  // ---- newer versions of the protocol

  @Test
  void unknownContentDoesNotEndTheStream() {
    assertThat(reason(codec.decode(payload("1801f20702cafe"))))
        .isEqualTo(DecodeFailure.UNKNOWN_CONTENT);
    assertThat(DecodeFailure.UNKNOWN_CONTENT.endsStream()).isFalse();
  }

  @Test
  void unknownTagIsUndefined() {
    assertThat(value(codec.decode(payload("18096a00"))).message().tag()).isEqualTo(Tag.UNDEFINED);
  }

  @Test
  void unknownPullTypeIsUndefined() {
    Content content = value(codec.decode(payload("18014a0408071809"))).content();
    assertThat(content).isEqualTo(new Content.GossipHello(7, Bytes.EMPTY, PullType.UNDEFINED));
  }

  @Test
  void lastOfSeveralContentsCounts() {
    assertThat(value(codec.decode(payload("4a0208076a00"))).content())
        .isEqualTo(new Content.Empty());
  }

  @Test
  void fieldOfAnotherWireTypeIsIgnored() {
    // the nonce as a byte string
    assertThat(value(codec.decode(payload("0a02cafe6a00"))).message().nonce()).isZero();
  }

  // ---- malformed bytes

  @ParameterizedTest
  @CsvSource({
    "a varint without end,             08ffffffffffffffffffffff",
    "field number zero,                0001",
    "a wire type that does not exist,  0e01",
    "a length beyond the end,          1205aa",
    "a negative length,                12ffffffffffffffffff01",
    "a length of two gibibytes,        12ffffffff07",
    "a group that ends unopened,       6a0034",
    "a group that never ends,          33",
    "a group that ends as another,     333c",
    "a nested part beyond its parent,  2a020a05",
    "text that is not UTF-8,           b201040a02c328",
    "a bare surrogate as text,         b201050a03eda080",
    "overlong UTF-8,                   b201040a02c080"
  })
  void malformedBytesEndTheStream(String what, String hex) {
    assertThat(reason(codec.decode(payload(hex)))).as(what).isEqualTo(DecodeFailure.MALFORMED);
    assertThat(DecodeFailure.MALFORMED.endsStream()).isTrue();
  }

  @Test
  void bytesAfterAnEndGroupTagAreMalformed() {
    String good = "0a0141";
    assertThat(codec.decodeEnvelope(Bytes.hex(good))).isInstanceOf(Decoded.Value.class);
    assertThat(reason(codec.decodeEnvelope(Bytes.hex(good + "0c" + good))))
        .isEqualTo(DecodeFailure.MALFORMED);
    assertThat(reason(codec.decodeSecret(Bytes.hex(good + "0c" + good))))
        .isEqualTo(DecodeFailure.MALFORMED);
  }

  @Test
  void emptySecretHasNoEndpoint() {
    assertThat(value(codec.decodeSecret(Bytes.EMPTY)).internalEndpoint().isNone()).isTrue();
  }

  @Test
  void secretThatIsNotUtf8IsMalformed() {
    assertThat(reason(codec.decodeSecret(Bytes.hex("0a02c328"))))
        .isEqualTo(DecodeFailure.MALFORMED);
  }

  @Test
  void failureDetailHasOneLine() {
    assertThat(codec.decode(payload("0001")))
        .isInstanceOfSatisfying(
            Decoded.Failed.class, failed -> assertThat(failed.detail()).doesNotContain("\n"));
  }

  // ---- attacks

  @Test
  void deeplyNestedGroupsAreMalformed() {
    byte[] groups = new byte[MEBIBYTE];
    Arrays.fill(groups, (byte) 0x33);
    assertThat(reason(codec.decode(Envelope.unsigned(Bytes.wrap(groups)))))
        .isEqualTo(DecodeFailure.MALFORMED);
    assertThat(reason(codec.decodeEnvelope(Bytes.wrap(groups)))).isEqualTo(DecodeFailure.MALFORMED);
  }

  @Test
  void messageWithTooManyElementsIsRejected() {
    Bytes elements = repeated("0a00", 2 * MEBIBYTE);
    Bytes response = field("3a", elements); // mem_res
    assertThat(reason(codec.decode(Envelope.unsigned(response))))
        .isEqualTo(DecodeFailure.TOO_MANY_PARTS);
  }

  @Test
  void nestedElementsCountTowardsTheLimit() {
    Bytes properties = field("2a", repeated("1a00", 2 * MEBIBYTE)); // chaincodes
    Bytes stateInfo = field("7a", properties);
    assertThat(reason(codec.decode(Envelope.unsigned(stateInfo))))
        .isEqualTo(DecodeFailure.TOO_MANY_PARTS);
  }

  @Test
  void messageWithTheLargestNumberOfFieldsIsDecoded() {
    int digests = ProtobufCodec.MAX_PARTS - 1; // the list itself is a part
    assertThat(value(codec.decode(Envelope.unsigned(digestOf(digests)))).content())
        .isInstanceOfSatisfying(
            Content.DataDigest.class, digest -> assertThat(digest.digests()).hasSize(digests));
    assertThat(reason(codec.decode(Envelope.unsigned(digestOf(digests + 1)))))
        .isEqualTo(DecodeFailure.TOO_MANY_PARTS);
  }

  @Test
  void emptyElementsAreRejectedLongBeforeTheLargestNumberOfFields() {
    Bytes response = field("3a", repeated("0a00", 64 << 10));
    assertThat(reason(codec.decode(Envelope.unsigned(response))))
        .isEqualTo(DecodeFailure.TOO_MANY_PARTS);
  }

  @Test
  void megabytesOfTextAreRejected() {
    Bytes acknowledgement = field("b201", field("0a", repeated("e4b8ad", 3 * MEBIBYTE)));
    assertThat(reason(codec.decode(Envelope.unsigned(acknowledgement))))
        .isEqualTo(DecodeFailure.TOO_MANY_PARTS);
  }

  @Test
  void paddedEnvelopeDoesNotKeepThePaddingInMemory() {
    byte[] padded = Arrays.copyOf(Bytes.hex("0a01417a808040").toArray(), 7 + MEBIBYTE);
    Bytes payload = value(EnvelopeCodec.parse(padded)).payload();
    assertThat(payload).isEqualTo(Bytes.utf8("A"));
    assertThat(payload.<Integer>read((array, offset, length) -> array.length)).isOne();
  }

  // ---- dense messages of correct peers

  @Test
  void digestOfThirtyThousandBlockNumbersIsDecoded() {
    List<Bytes> numbers = IntStream.range(0, 30_000).mapToObj(n -> Bytes.utf8("" + n)).toList();
    assertSurvivesEncoding(new Content.DataDigest(1, numbers, PullType.BLOCK));
  }

  @Test
  void requestForTenThousandPrivateDataEntriesIsDecoded() {
    for (String txId : List.of("", "f".repeat(64))) {
      var digest = new Content.PrivateDataDigest(txId, "cc", "c", 1, 1);
      assertSurvivesEncoding(
          new Content.RemotePrivateDataRequest(Collections.nCopies(10_000, digest)));
    }
  }

  @Test
  void membershipResponseOfFortyThousandPeersIsDecoded() {
    Bytes signature = Bytes.wrap(new byte[64]);
    Envelope alive =
        Envelope.signed(Bytes.wrap(new byte[70]), signature)
            .withSecret(new SecretEnvelope(Bytes.utf8("peer0.org1:7051"), signature));
    assertSurvivesEncoding(
        new Content.MembershipResponse(Collections.nCopies(40_000, alive), List.of()));
  }

  private void assertSurvivesEncoding(Content content) {
    Bytes encoded = codec.encode(GossipMessage.of(content));
    assertThat(value(codec.decode(Envelope.unsigned(encoded))).content()).isEqualTo(content);
  }

  @Test
  void largeBlockCountsAsOneField() {
    byte[] block = new byte[4 * MEBIBYTE];
    Arrays.fill(block, (byte) 0x0a);
    GossipMessage message =
        GossipMessage.of(
            new Content.DataMessage(new Content.Payload(1, Bytes.wrap(block), List.of())));
    assertThat(value(codec.decode(Envelope.unsigned(codec.encode(message)))).message())
        .isEqualTo(message);
  }

  @Test
  void largeMalformedMessageIsMalformed() {
    byte[] garbage = new byte[2 * MEBIBYTE];
    Arrays.fill(garbage, (byte) 0xff);
    assertThat(reason(codec.decode(Envelope.unsigned(Bytes.wrap(garbage)))))
        .isEqualTo(DecodeFailure.MALFORMED);
  }

  /** A list of PKI-IDs. */
  private static Bytes digestOf(int digests) {
    return field("52", repeated("1220" + "00".repeat(32), 34 * digests)); // data_dig
  }

  /** {@code pattern} again and again, {@code length} bytes in all. */
  private static Bytes repeated(String pattern, int length) {
    byte[] unit = Bytes.hex(pattern).toArray();
    byte[] bytes = new byte[length];
    for (int i = 0; i < length; i++) {
      bytes[i] = unit[i % unit.length];
    }
    return Bytes.wrap(bytes);
  }

  /** A length-delimited field with an encoded tag. */
  private static Bytes field(String tag, Bytes value) {
    StringBuilder head = new StringBuilder(tag);
    int length = value.length();
    for (; length > 0x7f; length >>>= 7) {
      head.append(HexFormat.of().toHexDigits((byte) ((length & 0x7f) | 0x80)));
    }
    byte[] front =
        Bytes.hex(head.append(HexFormat.of().toHexDigits((byte) length)).toString()).toArray();
    byte[] bytes = Arrays.copyOf(front, front.length + value.length());
    System.arraycopy(value.toArray(), 0, bytes, front.length, value.length());
    return Bytes.wrap(bytes);
  }

  private static Envelope payload(String hex) {
    return Envelope.unsigned(Bytes.hex(hex));
  }

  private static <T> T value(Decoded<T> decoded) {
    return switch (decoded) {
      case Decoded.Value<T>(T value) -> value;
      case Decoded.Failed<T> failed -> throw new AssertionError(failed);
    };
  }

  private static <T> DecodeFailure reason(Decoded<T> decoded) {
    return switch (decoded) {
      case Decoded.Value<T> value -> throw new AssertionError(value);
      case Decoded.Failed<T> failed -> failed.reason();
    };
  }
}
