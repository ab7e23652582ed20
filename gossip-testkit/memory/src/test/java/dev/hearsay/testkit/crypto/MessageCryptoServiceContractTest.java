// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.crypto;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.policy.Peers;
import dev.hearsay.domain.policy.Signers;
import dev.hearsay.domain.port.CertificateDates;
import dev.hearsay.domain.port.ForwardingCryptoService;
import dev.hearsay.domain.port.LedgerCrypto;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.testkit.contracts.MessageCryptoServiceContract;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.opentest4j.TestAbortedException;

/** The contract finds each faulty adapter. */
final class MessageCryptoServiceContractTest {

  enum Bug {
    ACCEPTS_EVERY_SIGNATURE,
    IGNORES_BYTES_AFTER_A_SIGNATURE,
    VERIFIES_ONLY_ITS_OWN_SIGNATURES,
    REJECTS_EMPTY_MESSAGES,
    SIGNS_THE_WHOLE_ARRAY,
    ACCEPTS_EVERY_IDENTITY,
    REJECTS_ITS_OWN_IDENTITY,
    SAME_ID_FOR_ALL,
    IDS_ONLY_FOR_TRUSTED_IDENTITIES,
    ACCEPTS_EVERY_READER,
    ACCEPTS_EVERY_BLOCK
  }

  @ParameterizedTest
  @CsvSource({
    "ACCEPTS_EVERY_SIGNATURE, aSignatureIsForItsMessageAndItsAuthorOnly",
    "ACCEPTS_EVERY_SIGNATURE, aDamagedSignatureIsRefusedWhateverTheDamage",
    "IGNORES_BYTES_AFTER_A_SIGNATURE, aDamagedSignatureIsRefusedWhateverTheDamage",
    "VERIFIES_ONLY_ITS_OWN_SIGNATURES, whatAMemberSignsVerifiesEverywhere",
    "REJECTS_EMPTY_MESSAGES, anEmptyMessageCanBeSigned",
    "SIGNS_THE_WHOLE_ARRAY, aWindowOnALargerArrayIsSignedLikeItsCopy",
    "ACCEPTS_EVERY_IDENTITY, anIdentityOfAnOrganizationThatIsNotTrustedIsForeign",
    "ACCEPTS_EVERY_IDENTITY, aRevokedIdentityIsRefusedAsRevoked",
    "ACCEPTS_EVERY_IDENTITY, anIdentityThatItsOrganizationDidNotIssueIsRefused",
    "ACCEPTS_EVERY_IDENTITY, bytesThatAreNoIdentityHaveNoPkiIdAndAreRefused",
    "ACCEPTS_EVERY_IDENTITY, membersOfTrustedOrganizationsAreValidAndKnowTheirOrganization",
    "ACCEPTS_EVERY_IDENTITY, expiryIsToldAndNotJudged",
    "REJECTS_ITS_OWN_IDENTITY, theOwnIdentityIsValid",
    "SAME_ID_FOR_ALL, aPkiIdIsThirtyTwoBytesAndTheSameForAllNodes",
    "SAME_ID_FOR_ALL, bytesThatAreNoIdentityHaveNoPkiIdAndAreRefused",
    "IDS_ONLY_FOR_TRUSTED_IDENTITIES, aPkiIdNeedsNoTrust",
    "ACCEPTS_EVERY_READER, applicationOrganizationsReadTheirChannel",
    "ACCEPTS_EVERY_BLOCK, aBlockBelongsToItsChannelAndNumber",
    "ACCEPTS_EVERY_BLOCK, aDamagedBlockIsRefused"
  })
  void contractFindsTheBug(Bug bug, String test) throws NoSuchMethodException {
    Method method = MessageCryptoServiceContract.class.getDeclaredMethod(test);
    method.setAccessible(true);

    assertThatThrownBy(() -> method.invoke(new Contract(bug)))
        .cause()
        .isInstanceOf(AssertionError.class);
  }

  @Test
  void countingSignersWithoutVerifyingThemFails() {
    Contract contract =
        new Contract(null) {
          @Override
          public Optional<LedgerCrypto> ledgerCrypto() {
            return Optional.of(
                new ForwardingCryptoService(world().other()) {
                  @Override
                  public Optional<Signers> signers(ChannelId channel, List<SignedData> signatures) {
                    OrgId org = self().org();
                    return Optional.of(
                        new Peers(
                            signatures.stream()
                                .map(each -> new Peers.Peer(org, each.signer()))
                                .toList()));
                  }
                });
          }
        };

    assertThatThrownBy(contract::signersAreMembersWithValidSignaturesEachOnce)
        .isInstanceOf(AssertionError.class);
  }

  @Test
  void testIsSkippedOnlyForWhatTheAuthorHasLeftEmpty() {
    Contract bare =
        new Contract(null) {
          @Override
          public Optional<LedgerCrypto> ledgerCrypto() {
            return Optional.empty();
          }
        };

    assertSkipped(
        new Contract(null)::aHeaderIsVerifiedWithoutTheDataOfItsBlock,
        "blockWithoutData() returns empty");
    assertSkipped(
        bare::signersAreMembersWithValidSignaturesEachOnce, "ledgerCrypto() returns empty");
  }

  private static void assertSkipped(ThrowingCallable test, String reason) {
    assertThatThrownBy(test).isInstanceOf(TestAbortedException.class).hasMessageContaining(reason);
  }

  /** The contract for an adapter that has one bug. */
  private static class Contract extends MessageCryptoServiceContract
      implements MessageCryptoService {
    private final @Nullable Bug bug;
    private final World w = KeylessCryptoTest.worldOf(new KeylessFixture(CHANNEL));
    private final MessageCryptoService correct = w.own();

    Contract(@Nullable Bug bug) {
      this.bug = bug;
    }

    @Override
    protected World world() {
      return new World(
          this,
          w.colleague(),
          w.other(),
          w.strange(),
          w.revoked(),
          w.expired(),
          w.expiredAt(),
          w.forged(),
          w.block());
    }

    @Override
    protected Optional<Bytes> nextBlock() {
      return Optional.empty();
    }

    @Override
    protected Optional<Bytes> blockWithoutData() {
      return Optional.empty();
    }

    @Override
    protected Optional<SignedData> signatureOfAdministrator() {
      return Optional.empty();
    }

    @Override
    protected Optional<SignedData> signatureOfRevokedMember() {
      return Optional.empty();
    }

    @Override
    protected Optional<ChannelConfig> configurationWithOtherMembers() {
      return Optional.empty();
    }

    @Override
    public BlockLink linkOf(Bytes block) {
      return correct.linkOf(block);
    }

    @Override
    public Optional<CertificateDates> certificateDates() {
      return Optional.empty();
    }

    @Override
    public Optional<LedgerCrypto> ledgerCrypto() {
      return correct.ledgerCrypto();
    }

    @Override
    public ValidatedIdentity self() {
      return correct.self();
    }

    @Override
    public Optional<PkiId> pkiIdOf(PeerIdentity identity) {
      return switch (bug) {
        case SAME_ID_FOR_ALL -> Optional.of(self().pkiId());
        case IDS_ONLY_FOR_TRUSTED_IDENTITIES ->
            correct
                .pkiIdOf(identity)
                .filter(_ -> validate(identity) instanceof IdentityVerdict.Valid);
        case null, default -> correct.pkiIdOf(identity);
      };
    }

    @Override
    public IdentityVerdict validate(PeerIdentity identity) {
      if (bug == Bug.REJECTS_ITS_OWN_IDENTITY && identity.equals(self().identity())) {
        return new IdentityVerdict.Refused(Rejection.INVALID_IDENTITY, "its own identity");
      }
      return correct.validate(bug == Bug.ACCEPTS_EVERY_IDENTITY ? self().identity() : identity);
    }

    @Override
    public Bytes sign(Bytes message) {
      Bytes wholeArray = message.read((array, offset, length) -> Bytes.copyOf(array));
      return correct.sign(bug == Bug.SIGNS_THE_WHOLE_ARRAY ? wholeArray : message);
    }

    @Override
    public boolean verify(ValidatedIdentity author, Bytes signature, Bytes message) {
      boolean isValid = correct.verify(author, signature, message);
      return switch (bug) {
        case ACCEPTS_EVERY_SIGNATURE -> true;
        case IGNORES_BYTES_AFTER_A_SIGNATURE ->
            correct.verify(author, signature.slice(0, Math.min(32, signature.length())), message);
        case VERIFIES_ONLY_ITS_OWN_SIGNATURES -> isValid && author.equals(self());
        case REJECTS_EMPTY_MESSAGES -> isValid && !message.isEmpty();
        case null, default -> isValid;
      };
    }

    @Override
    public boolean verifyByChannel(
        ChannelId channel, PeerIdentity author, Bytes signature, Bytes message) {
      return bug == Bug.ACCEPTS_EVERY_READER
          || correct.verifyByChannel(channel, author, signature, message);
    }

    @Override
    public BlockVerdict verifyBlock(ChannelId channel, long number, Bytes block) {
      return bug == Bug.ACCEPTS_EVERY_BLOCK
          ? new BlockVerdict.Valid()
          : correct.verifyBlock(channel, number, block);
    }
  }
}
