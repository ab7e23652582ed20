// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.DecodeFailure;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Secret;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.testkit.contracts.ForwardingCodec;
import dev.hearsay.testkit.contracts.MessageCodecContract;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Each codec with a fault fails the contract. */
class CodecContractCatchesBrokenCodecsTest {

  @Test
  void codecThatLosesTheNonceFails() {
    new BrokenCodec() {
      @Override
      public Bytes encode(GossipMessage message) {
        return super.encode(
            new GossipMessage(0, message.channel(), message.tag(), message.content()));
      }
    }.fails(MessageCodecContract::aMessageOfEachContentComesBackAsItWasSaid);
  }

  @Test
  void codecThatLosesTheSecretFails() {
    new BrokenCodec() {
      @Override
      public Bytes encodeEnvelope(Envelope envelope) {
        return super.encodeEnvelope(envelope.withoutSecret());
      }
    }.fails(
        MessageCodecContract::anEnvelopeComesBackWithItsSignatureAndSecret,
        MessageCodecContract::anEmptySecretIsNotTheSameAsNoSecret);
  }

  @Test
  void codecThatLosesUnknownFieldsFails() {
    new BrokenCodec() {
      @Override
      public Bytes encodeEnvelope(Envelope envelope) {
        return super.encodeEnvelope(
            switch (decode(envelope)) {
              case Decoded.Value<SignedMessage>(SignedMessage known) ->
                  Envelope.signed(encode(known.message()), envelope.signature());
              case Decoded.Failed<SignedMessage> _ -> envelope;
            });
      }
    }.fails(MessageCodecContract::unknownFieldsSurviveInTheBytesAndDoNotDisturbTheKnownOnes);
  }

  @Test
  void codecThatCopiesReceivedBytesFails() {
    new BrokenCodec() {
      @Override
      public Decoded<SignedMessage> decode(Envelope envelope) {
        return super.decode(
            Envelope.signed(Bytes.copyOf(envelope.payload().toArray()), Bytes.EMPTY));
      }

      @Override
      public Decoded<Envelope> decodeEnvelope(Bytes bytes) {
        return super.decodeEnvelope(Bytes.copyOf(bytes.toArray()));
      }
    }.fails(
        MessageCodecContract::aDecodedMessageStandsBesideTheEnvelopeItCameIn,
        MessageCodecContract::theBlockOfADecodedMessageIsNoCopy,
        MessageCodecContract::thePartsOfADecodedEnvelopeAreWindowsOnTheBytesThatArrived);
  }

  @Test
  void codecThatWronglyClaimsToCopyBlocksFails() {
    MessageCodecContract contract =
        new MessageCodecContract() {
          @Override
          protected MessageCodec codec() {
            return new ProtobufCodec();
          }

          @Override
          protected boolean readsBlocksWhereTheyArrived() {
            return false;
          }
        };
    assertThatThrownBy(contract::theBlockOfADecodedMessageIsNoCopy)
        .isInstanceOf(AssertionError.class);
  }

  @Test
  void codecThatThrowsOnMalformedBytesFails() {
    new BrokenCodec() {
      @Override
      public Decoded<Secret> decodeSecret(Bytes payload) {
        return switch (super.decodeSecret(payload)) {
          case Decoded.Value<Secret> value -> value;
          case Decoded.Failed<Secret> failed -> throw new IllegalStateException(failed.detail());
        };
      }
    }.fails(
        MessageCodecContract::anyBytesGiveAValueOrANamedFailure,
        MessageCodecContract::aMessageCutShortAnywhereGivesAValueOrANamedFailure,
        MessageCodecContract::aMessageWithAnyBitFlippedGivesAValueOrANamedFailure);
  }

  @Test
  void codecThatLosesTheContentOfASecretFails() {
    new BrokenCodec() {
      @Override
      public Bytes encodeSecret(Secret secret) {
        return Bytes.EMPTY;
      }
    }.fails(MessageCodecContract::aSecretComesBackAsItWasTold);
  }

  @Test
  void codecThatEncodesAMessageWithoutPkiIdFails() {
    new BrokenCodec() {
      @Override
      public Bytes encode(GossipMessage message) {
        try {
          return super.encode(message);
        } catch (IllegalArgumentException e) {
          return Bytes.EMPTY;
        }
      }
    }.fails(MessageCodecContract::aMessageWithoutThePkiIdOfItsAuthorIsNotEncoded);
  }

  @Test
  void codecThatReportsAMissingPayloadAsMalformedFails() {
    new BrokenCodec() {
      @Override
      public Decoded<SignedMessage> decode(Envelope envelope) {
        return envelope.payload().isEmpty()
            ? new Decoded.Failed<>(DecodeFailure.MALFORMED, "nothing there")
            : super.decode(envelope);
      }
    }.fails(MessageCodecContract::anEnvelopeWithoutPayloadIsRefusedByName);
  }

  /** The production codec, in which a test breaks one method. */
  private static class BrokenCodec extends ForwardingCodec {
    BrokenCodec() {
      super(new ProtobufCodec());
    }

    void fails(ContractTest... tests) {
      MessageCodecContract contract =
          new MessageCodecContract() {
            @Override
            protected MessageCodec codec() {
              return BrokenCodec.this;
            }
          };
      for (ContractTest test : tests) {
        assertThatThrownBy(() -> test.accept(contract)).isInstanceOf(AssertionError.class);
      }
    }
  }

  private interface ContractTest extends Consumer<MessageCodecContract> {}
}
