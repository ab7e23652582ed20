// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.crypto;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.policy.Peers;
import dev.hearsay.domain.policy.Signers;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.SecurityCheck;
import dev.hearsay.testkit.contracts.MessageCryptoServiceContract;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;

/** The contract finds each faulty adapter. */
final class MessageCryptoServiceContractTest {

  @Test
  void acceptingEverySignatureFails() {
    var contract =
        broken(correct ->
            new Delegating(correct) {
              @Override
              public boolean verify(ValidatedIdentity author, Bytes signature, Bytes message) {
                return true;
              }
            });
    assertFails(contract::aSignatureIsForItsMessageAndItsAuthorOnly);
    assertFails(contract::aDamagedSignatureIsRefusedWhateverTheDamage);
  }

  @Test
  void acceptingTrailingBytesAfterASignatureFails() {
    var contract =
        broken(correct ->
            new Delegating(correct) {
              @Override
              public boolean verify(ValidatedIdentity author, Bytes signature, Bytes message) {
                int length = Math.min(32, signature.length());
                return correct.verify(author, signature.slice(0, length), message);
              }
            });
    assertFails(contract::aDamagedSignatureIsRefusedWhateverTheDamage);
  }

  @Test
  void acceptingEveryIdentityFails() {
    var contract =
        broken(correct ->
            new Delegating(correct) {
              @Override
              public IdentityVerdict validate(PeerIdentity identity) {
                return new IdentityVerdict.Valid(correct.self());
              }
            });
    assertFails(contract::anIdentityOfAnOrganizationThatIsNotTrustedIsForeign);
    assertFails(contract::aRevokedIdentityIsRefusedAsRevoked);
    assertFails(contract::anIdentityThatItsOrganizationDidNotIssueIsRefused);
    assertFails(contract::bytesThatAreNoIdentityHaveNoPkiIdAndAreRefused);
    assertFails(contract::membersOfTrustedOrganizationsAreValidAndKnowTheirOrganization);
    assertFails(contract::expiryIsToldAndNotJudged);
  }

  @Test
  void oneIdForAllIdentitiesFails() {
    var contract =
        broken(correct ->
            new Delegating(correct) {
              @Override
              public Optional<PkiId> pkiIdOf(PeerIdentity identity) {
                return Optional.of(correct.self().pkiId());
              }
            });
    assertFails(contract::aPkiIdIsThirtyTwoBytesAndTheSameForAllNodes);
    assertFails(contract::bytesThatAreNoIdentityHaveNoPkiIdAndAreRefused);
  }

  @Test
  void acceptingAnyBlockAndAnyReaderFails() {
    var contract =
        broken(correct ->
            new Delegating(correct) {
              @Override
              public boolean verifyByChannel(
                  ChannelId channel, PeerIdentity author, Bytes signature, Bytes message) {
                return true;
              }

              @Override
              public BlockVerdict verifyBlock(ChannelId channel, long number, Bytes block) {
                return new BlockVerdict.Valid();
              }
            });
    assertFails(contract::applicationOrganizationsReadTheirChannel);
    assertFails(contract::aBlockBelongsToItsChannelAndNumber);
    assertFails(contract::aDamagedBlockIsRefused);
  }

  @Test
  void rejectingTheOwnIdentityFails() {
    var contract =
        broken(correct ->
            new Delegating(correct) {
              @Override
              public IdentityVerdict validate(PeerIdentity identity) {
                return identity.equals(correct.self().identity())
                    ? new IdentityVerdict.Refused(Rejection.INVALID_IDENTITY, "the own identity")
                    : correct.validate(identity);
              }
            });
    assertFails(contract::theOwnIdentityIsValid);
  }

  @Test
  void idsOnlyForTrustedIdentitiesFail() {
    var contract =
        broken(correct ->
            new Delegating(correct) {
              @Override
              public Optional<PkiId> pkiIdOf(PeerIdentity identity) {
                return correct.validate(identity) instanceof IdentityVerdict.Valid
                    ? correct.pkiIdOf(identity)
                    : Optional.empty();
              }
            });
    assertFails(contract::aPkiIdNeedsNoTrust);
  }

  @Test
  void verifyingOnlyOwnSignaturesFails() {
    var contract =
        broken(correct ->
            new Delegating(correct) {
              @Override
              public boolean verify(ValidatedIdentity author, Bytes signature, Bytes message) {
                return author.equals(correct.self()) && correct.verify(author, signature, message);
              }
            });
    assertFails(contract::whatAMemberSignsVerifiesEverywhere);
  }

  @Test
  void rejectingSignaturesOfEmptyMessagesFails() {
    var contract =
        broken(correct ->
            new Delegating(correct) {
              @Override
              public boolean verify(ValidatedIdentity author, Bytes signature, Bytes message) {
                return !message.isEmpty() && correct.verify(author, signature, message);
              }
            });
    assertFails(contract::anEmptyMessageCanBeSigned);
  }

  @Test
  void signingTheWholeArrayAroundAMessageFails() {
    var contract =
        broken(correct ->
            new Delegating(correct) {
              @Override
              public Bytes sign(Bytes message) {
                return correct.sign(message.read((array, offset, length) -> Bytes.copyOf(array)));
              }
            });
    assertFails(contract::aWindowOnALargerArrayIsSignedLikeItsCopy);
  }

  @Test
  void theTestsOfAMissingCheckAreSkippedWithTheReason() {
    var contract = broken(correct -> new Delegating(correct) {});

    assertSkipped(
        contract::signersAreMembersWithValidSignaturesEachOnce,
        SecurityCheck.ADMIN_SIGNATURES.warning());
    assertSkipped(
        contract::onlyAnAdministratorSignsAsAdministrator,
        SecurityCheck.ADMIN_SIGNATURES.warning());
    assertSkipped(contract::onlyAPeerHasThePeerRole, SecurityCheck.MEMBER_ROLES.warning());
    assertSkipped(
        contract::aBlockContainsTheHashOfThePreviousOne, SecurityCheck.HASH_CHAIN.warning());
    assertSkipped(contract::aMalformedBlockHasNoHashes, SecurityCheck.HASH_CHAIN.warning());
    assertSkipped(
        contract::aHeaderIsVerifiedWithoutTheDataOfItsBlock,
        SecurityCheck.BLOCK_WITHHOLDING.warning());
    assertSkipped(
        contract::anEarlierConfigurationVerifiesOlderBlocksUntilItIsReleased,
        SecurityCheck.HISTORICAL_CONFIGURATION.warning());
  }

  @Test
  void countingSignersWithoutVerifyingThemFails() {
    var contract =
        broken(correct ->
            new Delegating(correct) {
              @Override
              public Optional<Signers> signers(ChannelId channel, List<SignedData> signatures) {
                return Optional.of(
                    new Peers(
                        signatures.stream()
                            .map(signed -> new Peers.Peer(correct.self().org(), signed.signer()))
                            .toList()));
              }
            });

    assertFails(contract::signersAreMembersWithValidSignaturesEachOnce);
  }

  @Test
  void aTestWithoutItsInputIsSkippedWithTheMethodToOverride() {
    var contract =
        broken(correct ->
            new Delegating(correct) {
              @Override
              public BlockVerdict verifyHeader(ChannelId channel, long number, Bytes header) {
                return correct.verifyBlock(channel, number, header);
              }
            });

    assertSkipped(contract::aHeaderIsVerifiedWithoutTheDataOfItsBlock, "blockWithoutData()");
  }

  private static void assertSkipped(ThrowingCallable test, String reason) {
    assertThatThrownBy(test).isInstanceOf(TestAbortedException.class).hasMessageContaining(reason);
  }

  private static void assertFails(ThrowingCallable test) {
    assertThatThrownBy(test).isInstanceOf(AssertionError.class);
  }

  private static MessageCryptoServiceContract broken(
      Function<MessageCryptoService, MessageCryptoService> fault) {
    return new MessageCryptoServiceContract() {
      @Override
      protected World world() {
        World w = KeylessCryptoTest.worldOf(new KeylessFixture(CHANNEL));
        return new World(
            fault.apply(w.own()),
            w.colleague(),
            w.other(),
            w.strange(),
            w.revoked(),
            w.expired(),
            w.expiredAt(),
            w.forged(),
            w.block());
      }
    };
  }

  /** Forwards to a correct adapter; a subclass adds one fault. */
  private abstract static class Delegating implements MessageCryptoService {

    private final MessageCryptoService correct;

    Delegating(MessageCryptoService correct) {
      this.correct = correct;
    }

    @Override
    public ValidatedIdentity self() {
      return correct.self();
    }

    @Override
    public Optional<PkiId> pkiIdOf(PeerIdentity identity) {
      return correct.pkiIdOf(identity);
    }

    @Override
    public IdentityVerdict validate(PeerIdentity identity) {
      return correct.validate(identity);
    }

    @Override
    public Bytes sign(Bytes message) {
      return correct.sign(message);
    }

    @Override
    public boolean verify(ValidatedIdentity author, Bytes signature, Bytes message) {
      return correct.verify(author, signature, message);
    }

    @Override
    public boolean verifyByChannel(
        ChannelId channel, PeerIdentity author, Bytes signature, Bytes message) {
      return correct.verifyByChannel(channel, author, signature, message);
    }

    @Override
    public BlockVerdict verifyBlock(ChannelId channel, long number, Bytes block) {
      return correct.verifyBlock(channel, number, block);
    }
  }
}
