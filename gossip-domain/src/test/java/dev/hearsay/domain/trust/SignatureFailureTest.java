// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.trust;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content.LeadershipMessage;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.ForwardingCryptoService;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import dev.hearsay.domain.testing.FakeCodec;
import dev.hearsay.domain.testing.FakeCrypto;
import dev.hearsay.domain.testing.TestIdentities;
import dev.hearsay.domain.trust.MessageCheck.Signer;
import dev.hearsay.domain.trust.VerificationResult.Failed;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A correct signature is never blamed for its signer's exclusion. */
class SignatureFailureTest {
  private static final ValidatedIdentity AUTHOR =
      TestIdentities.peer("author", TestIdentities.ORG2);
  private static final Bytes PAYLOAD = Bytes.utf8("payload");
  private static final Bytes CORRECT = FakeCrypto.signature(AUTHOR.pkiId(), PAYLOAD);
  private static final Signer STORED = new Signer.Known(AUTHOR);
  private static final Signer READER = new Signer.Reader(AUTHOR, ChannelId.of("trade"));

  /** Returns an adapter whose channels have all excluded the author. */
  private static MessageCryptoService answering(IdentityVerdict verdict) {
    return new ForwardingCryptoService(new FakeCrypto(AUTHOR)) {
      @Override
      public IdentityVerdict validate(PeerIdentity identity) {
        return verdict;
      }

      @Override
      public boolean verify(ValidatedIdentity author, Bytes signature, Bytes message) {
        return verdict instanceof IdentityVerdict.Valid && super.verify(author, signature, message);
      }

      @Override
      public boolean verifyByChannel(
          ChannelId channel, PeerIdentity author, Bytes signature, Bytes message) {
        return false;
      }
    };
  }

  private static VerificationResult<VerifiedMessage> verify(
      IdentityVerdict verdict, Signer signer, Bytes signature) {
    var content = new LeadershipMessage(AUTHOR.pkiId(), new PeerTime(1, 1), true);
    var message = new SignedMessage(Envelope.signed(PAYLOAD, signature), GossipMessage.of(content));
    return new MessageVerifier(answering(verdict), new FakeCodec())
        .verify(new MessageCheck(message, AUTHOR.pkiId(), signer), Instant.EPOCH, false);
  }

  @ParameterizedTest
  @EnumSource(names = {"REVOKED_IDENTITY", "FOREIGN_IDENTITY", "INVALID_IDENTITY"})
  void storedIdentityThatIsNoLongerValidIsTheCause(Rejection reason) {
    var refused = new IdentityVerdict.Refused(reason, "the adapter's reason");

    assertThat(verify(refused, STORED, CORRECT)).isEqualTo(new Failed<>(reason, refused.detail()));
    assertThat(verify(refused, READER, CORRECT))
        .isEqualTo(new Failed<>(Rejection.READERS_RULE_NOT_MET, refused.detail()));
  }

  /** The local MSP or another channel may still accept a peer that one channel has revoked. */
  @Test
  void channelIsTheCauseIfTheSignatureIsCorrect() {
    assertThat(verify(new IdentityVerdict.Valid(AUTHOR), READER, CORRECT))
        .asString()
        .contains("READERS_RULE_NOT_MET", "the channel has revoked the signer")
        .doesNotContain("high S");
  }

  @Test
  void wrongSignatureOfAValidSignerHasItsPossibleCausesListed() {
    var valid = new IdentityVerdict.Valid(AUTHOR);

    assertThat(verify(valid, STORED, PAYLOAD)).asString().contains("BAD_SIGNATURE", "high S");
    assertThat(verify(valid, READER, PAYLOAD)).asString().contains("a bad signature: high S");
  }
}
