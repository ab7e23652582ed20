// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.DecodeFailure;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Secret;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.testkit.contracts.ForwardingCodec;
import dev.hearsay.testkit.contracts.MessageCodecContract;
import dev.hearsay.wire.ProtobufCodec;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@link MessageCodecContract} finds each planted bug, and names the rule that the bug breaks. */
@Tag("slow")
class MessageCodecContractTest {

  /** A bug and the contract test that finds it. */
  enum Bug {
    TRUNCATES_THE_NONCE("aMessageOfEachContentComesBackAsItWasSaid"),
    DROPS_THE_SECRET("anEnvelopeComesBackWithItsSignatureAndSecret"),
    REENCODES_WHAT_IT_DECODES("unknownFieldsSurviveInTheBytesAndDoNotDisturbTheKnownOnes"),
    COPIES_ENVELOPES("thePartsOfADecodedEnvelopeAreWindowsOnTheBytesThatArrived"),
    THROWS_ON_A_MALFORMED_SECRET("anyBytesGiveAValueOrANamedFailure"),
    RECURSES_WITHOUT_A_LIMIT("deepNestingGivesAValueOrANamedFailure"),
    TREATS_A_MALFORMED_MESSAGE_AS_EMPTY("truncatedInputIsRejected"),
    TREATS_A_MALFORMED_ENVELOPE_AS_A_PAYLOAD("truncatedInputIsRejected"),
    REQUIRES_A_PKI_ID_ONLY_IN_HANDSHAKES("everyRequiredPkiIdIsChecked"),
    LIMITS_ENVELOPES_TO_4_MIB("largeMessageSurvivesARoundTrip"),
    IGNORES_THE_OFFSET_OF_A_SECRET("viewOfALargerArrayIsDecoded"),
    IGNORES_THE_OFFSET_OF_AN_ENVELOPE("viewOfALargerArrayIsDecoded"),
    REUSES_ITS_BUFFER("encodedBytesAreNotOverwritten"),
    CACHES_BY_PAYLOAD("samePayloadIsDecodedWithEachSignature"),
    IS_CONFINED_TO_ONE_THREAD("manyThreadsMayUseOneCodec");

    private final String test;

    Bug(String test) {
      this.test = test;
    }
  }

  @ParameterizedTest
  @EnumSource
  void contractFindsTheBug(Bug bug) {
    BrokenRule.assertReported(Contract.class, bug, bug.test);
  }

  @Test
  void sameTestsPassWithoutABug() {
    PlantedBug.assertPassesWithoutABug(
        Contract.class, Stream.of(Bug.values()).map(bug -> bug.test));
  }

  static class Contract extends MessageCodecContract {
    @RegisterExtension final PlantedBug planted = new PlantedBug();

    @Override
    protected MessageCodec codec() {
      return new BuggyCodec(planted.get(Bug.class));
    }
  }

  private static final class BuggyCodec extends ForwardingCodec {
    private final @Nullable Bug bug;
    private final Map<Bytes, Decoded<SignedMessage>> cache = new ConcurrentHashMap<>();
    private final UnaryOperator<Bytes> buffer = Damage.reusedBuffer();
    private final Runnable confinement = Damage.confinedToThisThread();

    BuggyCodec(@Nullable Bug bug) {
      super(new ProtobufCodec());
      this.bug = bug;
    }

    @Override
    public Bytes encode(GossipMessage message) {
      return switch (bug) {
        case TRUNCATES_THE_NONCE ->
            super.encode(
                new GossipMessage(
                    (int) message.nonce(), message.channel(), message.tag(), message.content()));
        case REQUIRES_A_PKI_ID_ONLY_IN_HANDSHAKES ->
            message.content() instanceof Content.LeadershipMessage claim && claim.pkiId().isNone()
                ? Bytes.EMPTY
                : super.encode(message);
        case REUSES_ITS_BUFFER -> buffer.apply(super.encode(message));
        case IS_CONFINED_TO_ONE_THREAD -> {
          confinement.run();
          yield super.encode(message);
        }
        case null, default -> super.encode(message);
      };
    }

    @Override
    public Decoded<SignedMessage> decode(Envelope envelope) {
      Decoded<SignedMessage> decoded = super.decode(envelope);
      return switch (bug) {
        case REENCODES_WHAT_IT_DECODES ->
            decoded instanceof Decoded.Value<SignedMessage>(SignedMessage signed)
                ? super.decode(Envelope.signed(encode(signed.message()), envelope.signature()))
                : decoded;
        case TREATS_A_MALFORMED_MESSAGE_AS_EMPTY ->
            isMalformed(decoded)
                ? new Decoded.Value<>(
                    new SignedMessage(envelope, GossipMessage.of(new Content.Empty())))
                : decoded;
        case RECURSES_WITHOUT_A_LIMIT ->
            groupsAt(envelope.payload(), 0) > 100
                ? new Decoded.Failed<>(DecodeFailure.MALFORMED, "too deep")
                : decoded;
        case CACHES_BY_PAYLOAD -> cache.computeIfAbsent(envelope.payload(), payload -> decoded);
        case null, default -> decoded;
      };
    }

    private static int groupsAt(Bytes bytes, int at) {
      return at < bytes.length() && bytes.at(at) == 0x7b ? 1 + groupsAt(bytes, at + 1) : 0;
    }

    private static boolean isMalformed(Decoded<?> decoded) {
      return decoded instanceof Decoded.Failed<?> failed
          && failed.reason() == DecodeFailure.MALFORMED;
    }

    @Override
    public Bytes encodeEnvelope(Envelope envelope) {
      return super.encodeEnvelope(
          bug == Bug.DROPS_THE_SECRET
              ? Envelope.signed(envelope.payload(), envelope.signature())
              : envelope);
    }

    @Override
    public Decoded<Envelope> decodeEnvelope(Bytes bytes) {
      Decoded<Envelope> decoded = super.decodeEnvelope(bytes);
      return switch (bug) {
        case COPIES_ENVELOPES -> super.decodeEnvelope(Bytes.wrap(bytes.toArray()));
        case IGNORES_THE_OFFSET_OF_AN_ENVELOPE -> super.decodeEnvelope(Damage.withoutOffset(bytes));
        case TREATS_A_MALFORMED_ENVELOPE_AS_A_PAYLOAD ->
            isMalformed(decoded) ? new Decoded.Value<>(Envelope.unsigned(bytes)) : decoded;
        case LIMITS_ENVELOPES_TO_4_MIB ->
            bytes.length() > 4 << 20 ? new Decoded.Failed<>(DecodeFailure.MALFORMED, "") : decoded;
        case null, default -> decoded;
      };
    }

    @Override
    public Decoded<Secret> decodeSecret(Bytes payload) {
      Decoded<Secret> decoded =
          super.decodeSecret(
              bug == Bug.IGNORES_THE_OFFSET_OF_A_SECRET ? Damage.withoutOffset(payload) : payload);
      if (bug == Bug.THROWS_ON_A_MALFORMED_SECRET && isMalformed(decoded)) {
        throw new IllegalArgumentException("malformed secret");
      }
      return decoded;
    }
  }
}
