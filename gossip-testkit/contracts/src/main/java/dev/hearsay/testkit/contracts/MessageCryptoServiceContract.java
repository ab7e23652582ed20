// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.policy.Principal;
import dev.hearsay.domain.policy.Signers;
import dev.hearsay.domain.port.BlockVerifier;
import dev.hearsay.domain.port.LedgerCrypto;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Contract tests for {@link MessageCryptoService}: which identities, signatures and blocks are
 * valid. To test an adapter, extend this class and create the {@link World} that the tests use.
 *
 * <p>This contract works with any format of identities and blocks, so it can create few forgeries.
 * Passing it does not show that an adapter is safe. If the adapter uses Fabric's formats, extend
 * {@link CryptoContract} instead.
 *
 * <p>A test is skipped if it needs an input that your subclass does not supply, or a {@link
 * LedgerCrypto} that the adapter does not have. So is a test that only a full node needs. The
 * message names the method that has returned empty.
 */
@ExtendWith({DisplayNameInFailure.class, FailFast.class})
public abstract class MessageCryptoServiceContract {

  /** The channel that the services in a {@link World} are configured with. */
  protected static final ChannelId CHANNEL = ChannelId.of("contract");

  /** A channel that no service is configured with. */
  protected static final ChannelId NOWHERE = ChannelId.of("nowhere");

  /** The block number of {@link World#block}. */
  protected static final long BLOCK_NUMBER = 7;

  private static final Bytes MESSAGE = Bytes.utf8("signed message");

  private static final String USE_CRYPTO_CONTRACT =
      "extend CryptoContract, which creates the forgeries for Fabric's formats";

  // The protobuf field numbers that lead to parts of a Fabric block.
  private static final List<Integer> PREVIOUS_HASH = List.of(TestBlock.HEADER, 2);
  private static final List<Integer> TRANSACTIONS = List.of(TestBlock.DATA, 1);
  private static final List<Integer> SIGNATURES = List.of(TestBlock.METADATA, 1, 2, 2);

  /**
   * The test fixture: nodes of two organizations that trust each other and are the application
   * organizations of {@link #CHANNEL}.
   *
   * @param own the service under test
   * @param colleague the service of another node in the same organization
   * @param other the service of a node in the other organization
   * @param strange an identity issued by an untrusted organization
   * @param revoked an identity that the local organization issued and then revoked
   * @param expired an identity issued by the local organization that expired at {@code expiredAt}
   * @param expiredAt a time in the past
   * @param forged an identity that claims to belong to the local organization but was not issued by
   *     it
   * @param block a valid block of {@link #CHANNEL}, numbered {@link #BLOCK_NUMBER}
   */
  public record World(
      MessageCryptoService own,
      MessageCryptoService colleague,
      MessageCryptoService other,
      PeerIdentity strange,
      PeerIdentity revoked,
      PeerIdentity expired,
      Instant expiredAt,
      PeerIdentity forged,
      Bytes block) {}

  /** Returns the fixture. The tests do not modify it, so they can all share one instance. */
  protected abstract World world();

  /** Returns the block that follows {@link World#block}. */
  protected abstract Optional<Bytes> nextBlock();

  /**
   * Returns {@link World#block} without its data, as an orderer sends it when only headers are
   * requested.
   */
  protected abstract Optional<Bytes> blockWithoutData();

  /**
   * Returns arbitrary data with a valid signature from an administrator. The administrator must
   * belong to the same organization as {@link World#own}, must be a reader of {@link #CHANNEL}, and
   * must not be a peer.
   */
  protected abstract Optional<SignedData> signatureOfAdministrator();

  /**
   * Returns arbitrary data with a correct signature from {@link World#revoked}. The configuration
   * of {@link #CHANNEL} must revoke that identity too.
   */
  protected abstract Optional<SignedData> signatureOfRevokedMember();

  /**
   * Returns a configuration of {@link #CHANNEL} that contains neither the organization that signed
   * {@link World#block} nor the organization of {@link World#other}. The test that uses it modifies
   * {@link World#own} temporarily, so it must not run concurrently with other tests that share the
   * fixture.
   */
  protected abstract Optional<ChannelConfig> configurationWithOtherMembers();

  /** Keeps a test report from suggesting that this contract is complete. */
  @Test
  void forgedCertificatesAndSignersAreRejected() {
    abort(
        "this contract cannot forge certificates, roles or orderers, because it has none of their"
            + " keys; "
            + USE_CRYPTO_CONTRACT);
  }

  @Test
  void peerThatWasNeverValidatedHasNoName() {
    PkiId unknown = new PkiId(Bytes.hex("01".repeat(32)));
    assertThat(world().own().nameOf(unknown)).isEmpty();
  }

  @Test
  @DisplayName("the local identity is valid")
  void theOwnIdentityIsValid() {
    MessageCryptoService own = world().own();
    assertThat(valid(own, own.self().identity())).isEqualTo(own.self());
  }

  @Test
  void aPkiIdIsThirtyTwoBytesAndTheSameForAllNodes() {
    World world = world();
    for (MessageCryptoService peer : services(world)) {
      PeerIdentity identity = peer.self().identity();
      assertThat(world.own().pkiIdOf(identity)).contains(peer.self().pkiId());
      assertThat(peer.self().pkiId().isWellFormed()).isTrue();
    }
    assertThat(services(world).stream().map(peer -> peer.self().pkiId()).distinct()).hasSize(3);
  }

  @Test
  @DisplayName("untrusted and revoked identities have PKI-IDs")
  void aPkiIdNeedsNoTrust() {
    var _ = ledger(); // Skips the test, because only a full node calls pkiIdOf.
    World world = world();
    assertThat(world.own().pkiIdOf(world.strange())).get().matches(PkiId::isWellFormed, "32 bytes");
    assertThat(world.own().pkiIdOf(world.revoked())).get().matches(PkiId::isWellFormed, "32 bytes");
  }

  @Test
  @DisplayName("a malformed identity is rejected and has no PKI-ID")
  void bytesThatAreNoIdentityHaveNoPkiIdAndAreRefused() {
    MessageCryptoService own = world().own();
    for (PeerIdentity malformed : malformed(own.self().identity())) {
      assertThat(own.validate(malformed)).isInstanceOf(IdentityVerdict.Refused.class);
    }
    assertThat(own.pkiIdOf(PeerIdentity.NONE)).isEmpty();
    assertThat(own.pkiIdOf(new PeerIdentity(Bytes.hex("ffffff")))).isEmpty();
  }

  @Test
  @DisplayName("validation accepts trusted members and reports their organization")
  void membersOfTrustedOrganizationsAreValidAndKnowTheirOrganization() {
    World world = world();
    for (MessageCryptoService peer : services(world)) {
      assertThat(valid(world.own(), peer.self().identity())).isEqualTo(peer.self());
    }
    assertThat(org(world.colleague())).isEqualTo(org(world.own()));
    assertThat(org(world.other())).isNotEqualTo(org(world.own()));
  }

  @Test
  @DisplayName("an identity from an untrusted organization is rejected as FOREIGN_IDENTITY")
  void anIdentityOfAnOrganizationThatIsNotTrustedIsForeign() {
    World world = world();
    assertThat(rejection(world.own(), world.strange())).isEqualTo(Rejection.FOREIGN_IDENTITY);
  }

  @Test
  @DisplayName("a revoked identity is rejected, by a full node as REVOKED_IDENTITY")
  void aRevokedIdentityIsRefusedAsRevoked() {
    Rejection reason = rejection(world().own(), world().revoked());
    if (world().own().ledgerCrypto().isPresent()) {
      assertThat(reason).isEqualTo(Rejection.REVOKED_IDENTITY);
    }
  }

  @Test
  @DisplayName("a forged identity is rejected")
  void anIdentityThatItsOrganizationDidNotIssueIsRefused() {
    World world = world();
    assertThat(rejection(world.own(), world.forged()))
        .isIn(Rejection.INVALID_IDENTITY, Rejection.FOREIGN_IDENTITY);
  }

  @Test
  @DisplayName("validation reports the expiration time but does not enforce it")
  void expiryIsToldAndNotJudged() {
    World world = world();
    ValidatedIdentity expired = valid(world.own(), world.expired());
    assertThat(expired.expiresAt()).isEqualTo(world.expiredAt());
    assertThat(expired.isExpiredAt(world.expiredAt().plusMillis(1))).isTrue();
  }

  @Test
  @DisplayName("every node can verify a member's signature")
  void whatAMemberSignsVerifiesEverywhere() {
    World world = world();
    for (MessageCryptoService author : services(world)) {
      Bytes signature = author.sign(MESSAGE);
      for (MessageCryptoService reader : services(world)) {
        assertThat(reader.verify(author.self(), signature, MESSAGE)).isTrue();
      }
    }
  }

  @Test
  @DisplayName("an empty message can be signed and verified")
  void anEmptyMessageCanBeSigned() {
    MessageCryptoService own = world().own();
    assertThat(own.verify(own.self(), own.sign(Bytes.EMPTY), Bytes.EMPTY)).isTrue();
  }

  @Test
  @DisplayName("a slice of an array is signed and verified like a copy")
  void aWindowOnALargerArrayIsSignedLikeItsCopy() {
    MessageCryptoService own = world().own();
    Bytes window = Bytes.utf8("the signed message is longer").slice(4, MESSAGE.length());
    assertThat(own.verify(own.self(), own.sign(window), MESSAGE)).isTrue();
    assertThat(own.verify(own.self(), own.sign(MESSAGE), window)).isTrue();
  }

  @Test
  @DisplayName("a signature is valid only for its own message and signer")
  void aSignatureIsForItsMessageAndItsAuthorOnly() {
    World world = world();
    Bytes signature = world.colleague().sign(MESSAGE);
    MessageCryptoService own = world.own();
    assertThat(own.verify(world.colleague().self(), signature, Bytes.utf8("other"))).isFalse();
    assertThat(own.verify(world.colleague().self(), signature, Bytes.EMPTY)).isFalse();
    assertThat(own.verify(own.self(), signature, MESSAGE)).isFalse();
    assertThat(own.verify(world.other().self(), signature, MESSAGE)).isFalse();
  }

  @Test
  @DisplayName("a corrupt signature is rejected")
  void aDamagedSignatureIsRefusedWhateverTheDamage() {
    MessageCryptoService own = world().own();
    for (MessageCryptoService author : services(world())) {
      Bytes signature = author.sign(MESSAGE);
      assertThat(own.verify(author.self(), signature, MESSAGE)).isTrue();
      for (Bytes damaged : Damage.toSignature(signature)) {
        assertThat(own.verify(author.self(), damaged, MESSAGE))
            .as("verify() for signature '%s'", damaged.toHex())
            .isFalse();
      }
    }
  }

  @Test
  @DisplayName("verifyByChannel() accepts only valid signatures from the channel's members")
  void applicationOrganizationsReadTheirChannel() {
    World world = world();
    MessageCryptoService own = world.own();
    for (MessageCryptoService reader : services(world)) {
      PeerIdentity author = reader.self().identity();
      Bytes signature = reader.sign(MESSAGE);
      assertThat(own.verifyByChannel(CHANNEL, author, signature, MESSAGE)).isTrue();
      assertThat(own.verifyByChannel(CHANNEL, author, signature, Bytes.EMPTY))
          .as("the signature of another message")
          .isFalse();
      assertThat(own.verifyByChannel(NOWHERE, author, signature, MESSAGE))
          .as("an unknown channel")
          .isFalse();
      for (Bytes damaged : Damage.toSignature(signature)) {
        assertThat(own.verifyByChannel(CHANNEL, author, damaged, MESSAGE))
            .as("a damaged signature")
            .isFalse();
      }
      for (PeerIdentity another : identitiesOtherThan(reader)) {
        assertThat(own.verifyByChannel(CHANNEL, another, signature, MESSAGE))
            .as("the signature of another identity")
            .isFalse();
      }
    }
  }

  private List<PeerIdentity> identitiesOtherThan(MessageCryptoService peer) {
    World world = world();
    return Stream.concat(
            services(world).stream().map(each -> each.self().identity()),
            Stream.of(world.strange(), world.revoked(), world.forged()))
        .filter(identity -> !identity.equals(peer.self().identity()))
        .toList();
  }

  /**
   * Without {@link #signatureOfRevokedMember}, any signature is wrong, so a rejection proves
   * nothing. The test then passes only if the adapter demonstrably rejects the revoked identity
   * before it reads the signature, and is skipped otherwise.
   */
  @Test
  @DisplayName("a revoked member cannot read a channel or sign for it")
  void revokedMemberIsNeitherAReaderNorASigner() {
    World world = world();
    MessageCryptoService own = world.own();
    Optional<SignedData> signed = signatureOfRevokedMember();
    if (signed.isEmpty()) {
      assumeTrue(
          readsSignatureOf(world.colleague().self().identity())
              && !readsSignatureOf(world.revoked()),
          "implement signatureOfRevokedMember() to test that a revoked member cannot read, or "
              + USE_CRYPTO_CONTRACT);
      return;
    }
    SignedData valid = signedBy(world.colleague());
    assertThat(
            Stream.of(valid, signed.get())
                .map(each ->
                    own.verifyByChannel(CHANNEL, each.signer(), each.signature(), each.data())))
        .as("verifyByChannel() for a valid and a revoked member")
        .containsExactly(true, false);
    own.ledgerCrypto()
        .flatMap(ledger -> ledger.signers(CHANNEL, List.of(valid, signed.get())))
        .ifPresent(signers ->
            assertThat(signers.count()).as("signers() for a valid and a revoked member").isOne());
  }

  /** Passes null as the signature, which makes the adapter throw if it reads the signature. */
  @SuppressWarnings("NullAway")
  private boolean readsSignatureOf(PeerIdentity author) {
    boolean accepted;
    try {
      accepted = world().own().verifyByChannel(CHANNEL, author, null, MESSAGE);
    } catch (RuntimeException | AssertionError read) {
      return true;
    }
    assertThat(accepted).as("verifyByChannel() without a signature").isFalse();
    return false;
  }

  @Test
  @DisplayName("a signer matches its own identity and organization in policies")
  void policiesSeeAMemberAsOneOfItsOrganization() {
    World world = world();
    ValidatedIdentity peer = world.other().self();
    Signers signer = ledger().signer(CHANNEL, peer);
    assertThat(signer.count()).isEqualTo(1);
    assertThat(signer.fits(0, new Principal.Exactly(peer.identity()))).isTrue();
    assertThat(signer.fits(0, member(world.other()))).isTrue();
    assertThat(signer.fits(0, member(world.own()))).isFalse();
    assertThat(signer.fits(0, new Principal.Exactly(world.own().self().identity()))).isFalse();
    assertThat(
            ledger()
                .signer(CHANNEL, world.colleague().self())
                .fits(0, new Principal.Exactly(world.own().self().identity())))
        .as("a member matches the identity of another member of its organization")
        .isFalse();
  }

  @Test
  @DisplayName("signers() counts each member with a valid signature once")
  public void signersAreMembersWithValidSignaturesEachOnce() {
    World world = world();
    MessageCryptoService own = world.own();
    PeerIdentity other = world.other().self().identity();
    Bytes signature = world.other().sign(MESSAGE);
    List<SignedData> signatures =
        List.of(
            new SignedData(other, Bytes.EMPTY, signature),
            new SignedData(own.self().identity(), MESSAGE, signature),
            new SignedData(world.strange(), MESSAGE, signature),
            new SignedData(PeerIdentity.NONE, MESSAGE, signature),
            new SignedData(other, MESSAGE, signature),
            new SignedData(other, MESSAGE, signature));

    Signers signers = ledger().signers(CHANNEL, signatures).orElseThrow();
    assertThat(signers.count()).isEqualTo(1);
    assertThat(signers.fits(0, member(world.other()))).isTrue();
    for (Bytes damaged : Damage.toSignature(signature)) {
      assertThat(ledger().signers(CHANNEL, List.of(new SignedData(other, MESSAGE, damaged))))
          .as("signers() for a damaged signature")
          .map(Signers::count)
          .contains(0);
    }
    assertThat(ledger().signers(NOWHERE, signatures)).map(Signers::count).contains(0);
  }

  @Test
  void onlyAnAdministratorSignsAsAdministrator() {
    World world = world();
    MessageCryptoService own = world.own();
    SignedData byAdmin = provided(signatureOfAdministrator(), "signatureOfAdministrator");
    Principal.OfMember admin = new Principal.InRole(org(own), Principal.Role.ADMIN);

    Signers signers =
        ledger().signers(CHANNEL, List.of(byAdmin, signedBy(world.colleague()))).orElseThrow();

    assertThat(signers.count()).isEqualTo(2);
    assertThat(signers.fits(0, admin)).as("an administrator has the ADMIN role").isTrue();
    assertThat(signers.fits(1, admin)).as("a peer has the ADMIN role").isFalse();
    assertThat(signers.fits(0, new Principal.InRole(org(world.other()), Principal.Role.ADMIN)))
        .as("an administrator has the ADMIN role in another organization")
        .isFalse();
  }

  @Test
  void onlyAPeerHasThePeerRole() {
    World world = world();
    MessageCryptoService own = world.own();
    SignedData byAdmin = provided(signatureOfAdministrator(), "signatureOfAdministrator");
    Principal.OfMember peer = new Principal.InRole(org(own), Principal.Role.PEER);

    assertThat(ledger().signer(CHANNEL, world.colleague().self()).fits(0, peer)).isTrue();
    assertThat(ledger().signer(CHANNEL, valid(own, byAdmin.signer())).fits(0, peer)).isFalse();
  }

  private static SignedData signedBy(MessageCryptoService author) {
    return new SignedData(author.self().identity(), MESSAGE, author.sign(MESSAGE));
  }

  private static Principal.OfMember member(MessageCryptoService of) {
    return new Principal.InRole(of.self().org(), Principal.Role.MEMBER);
  }

  @Test
  @DisplayName("a block is valid only for its own channel and number")
  void aBlockBelongsToItsChannelAndNumber() {
    World world = world();
    MessageCryptoService own = world.own();
    assertThat(own.verifyBlock(CHANNEL, BLOCK_NUMBER, world.block()))
        .isEqualTo(new BlockVerdict.Valid());
    assertRefused(own.verifyBlock(CHANNEL, BLOCK_NUMBER + 1, world.block()));
    assertRefused(own.verifyBlock(NOWHERE, BLOCK_NUMBER, world.block()));
  }

  @Test
  @DisplayName("verifiableFrom() does not exceed the block's number")
  void aBlockCanBeVerifiedWhenTheLedgerHasTheOnesBelow() {
    MessageCryptoService own = world().own();
    assertThat(own.verifiableFrom(CHANNEL, BLOCK_NUMBER, world().block()))
        .isBetween(0L, BLOCK_NUMBER);
    assertThat(own.verifiableFrom(CHANNEL, BLOCK_NUMBER, Bytes.utf8("no block"))).isZero();
  }

  @Test
  @DisplayName("a corrupt block is rejected")
  void aDamagedBlockIsRefused() {
    World world = world();
    MessageCryptoService own = world.own();
    assertRefused(own.verifyBlock(CHANNEL, BLOCK_NUMBER, Bytes.EMPTY));
    assertRefused(own.verifyBlock(CHANNEL, BLOCK_NUMBER, Bytes.utf8("no block")));
    Bytes half = world.block().slice(0, world.block().length() / 2);
    assertRefused(own.verifyBlock(CHANNEL, BLOCK_NUMBER, half));
  }

  @Test
  @DisplayName("a block's transactions must match its data hash")
  void blockWithChangedTransactionsIsRejected() {
    MessageCryptoService own = world().own();
    Bytes forged = fabricBlockWithChanged(TRANSACTIONS, world().block());
    assertOnlyOriginalPasses("verifyBlock()", own, world().block(), forged);
    assertOnlyOriginalPasses("verifyContent()", ledger()::verifyContent, world().block(), forged);
  }

  @Test
  @DisplayName("a block needs a correct signature over its header")
  void blockWithAChangedSignatureOrHeaderIsRejected() {
    for (List<Integer> part : List.of(SIGNATURES, PREVIOUS_HASH)) {
      Bytes forged = fabricBlockWithChanged(part, world().block());
      assertOnlyOriginalPasses("verifyBlock()", world().own(), world().block(), forged);
    }
  }

  @Test
  @DisplayName("a block without its data needs a correct signature over its header")
  void headerWithAChangedSignatureOrPreviousHashIsRejected() {
    Bytes header = provided(blockWithoutData(), "blockWithoutData");
    for (List<Integer> part : List.of(SIGNATURES, PREVIOUS_HASH)) {
      Bytes forged = fabricBlockWithChanged(part, header);
      assertOnlyOriginalPasses("verifyHeader()", ledger()::verifyHeader, header, forged);
    }
  }

  /** In any format, a peer may change only those bytes of a block that its hashes do not cover. */
  @Test
  @DisplayName("a changed block is rejected unless it has the same hashes")
  void blockWithOtherHashesIsRejected() {
    MessageCryptoService own = world().own();
    Bytes block = world().block();
    for (Bytes damaged : Damage.throughout(block, 200)) {
      if (!own.linkOf(damaged).equals(own.linkOf(block))) {
        assertRefused(own.verifyBlock(CHANNEL, BLOCK_NUMBER, damaged));
      }
    }
  }

  /**
   * Changes one bit in each occurrence of a field. Skips the test unless the block has Fabric's
   * format, in which it is known which bytes must be protected.
   */
  private Bytes fabricBlockWithChanged(List<Integer> part, Bytes block) {
    BiPredicate<List<Integer>, Bytes> has =
        (path, bytes) -> !Protobuf.change(bytes, path, Damage::flipLastBit).equals(bytes);
    assumeTrue(
        has.test(TRANSACTIONS, world().block())
            && has.test(SIGNATURES, block)
            && has.test(part, block),
        "this contract can tamper only with the fields of a Fabric block; test your own format"
            + " yourself, or "
            + USE_CRYPTO_CONTRACT);
    return Protobuf.change(block, part, Damage::flipLastBit);
  }

  private static void assertOnlyOriginalPasses(
      String method, BlockVerifier verifier, Bytes original, Bytes forged) {
    assertThat(verifier.verifyBlock(CHANNEL, BLOCK_NUMBER, original))
        .as("%s for the original", method)
        .isEqualTo(new BlockVerdict.Valid());
    assertThat(verifier.verifyBlock(CHANNEL, BLOCK_NUMBER, forged))
        .as("%s after one bit was changed", method)
        .isInstanceOf(BlockVerdict.Refused.class);
  }

  @Test
  void theContentOfABlockMustMatchItsHeader() {
    Bytes block = world().block();
    assertThat(ledger().verifyContent(CHANNEL, BLOCK_NUMBER, block))
        .isEqualTo(new BlockVerdict.Valid());
    assertRefused(ledger().verifyContent(CHANNEL, BLOCK_NUMBER + 1, block));
    assertRefused(ledger().verifyContent(NOWHERE, BLOCK_NUMBER, block));
    assertRefused(
        ledger().verifyContent(CHANNEL, BLOCK_NUMBER, block.slice(0, block.length() / 2)));
    blockWithoutData()
        .ifPresent(header -> assertRefused(ledger().verifyContent(CHANNEL, BLOCK_NUMBER, header)));
  }

  @Test
  void aBlockContainsTheHashOfThePreviousOne() {
    MessageCryptoService own = world().own();
    BlockLink link = own.linkOf(world().block());
    Bytes following = provided(nextBlock(), "nextBlock");
    BlockLink next = own.linkOf(following);
    assertThat(link.isKnown()).isTrue();
    assertThat(next.previousHash()).isEqualTo(link.hash());
    assertThat(next.hash()).isNotEqualTo(link.hash());
    assertThat(world().other().linkOf(following)).isEqualTo(next);
  }

  @Test
  void aMalformedBlockHasNoHashes() {
    MessageCryptoService own = world().own();
    assertThat(own.linkOf(Bytes.EMPTY)).isEqualTo(BlockLink.UNKNOWN);
    assertThat(own.linkOf(Bytes.utf8("no block"))).isEqualTo(BlockLink.UNKNOWN);
  }

  @Test
  public void aHeaderIsVerifiedWithoutTheDataOfItsBlock() {
    World world = world();
    MessageCryptoService own = world.own();
    Bytes header = provided(blockWithoutData(), "blockWithoutData");

    assertThat(ledger().verifyHeader(CHANNEL, BLOCK_NUMBER, header))
        .isEqualTo(new BlockVerdict.Valid());
    assertThat(own.linkOf(header)).isEqualTo(own.linkOf(world.block()));
    assertRefused(ledger().verifyHeader(CHANNEL, BLOCK_NUMBER + 1, header));
    assertRefused(ledger().verifyHeader(NOWHERE, BLOCK_NUMBER, header));
    assertRefused(
        ledger().verifyHeader(CHANNEL, BLOCK_NUMBER, header.slice(0, header.length() / 2)));
    assertRefused(own.verifyBlock(CHANNEL, BLOCK_NUMBER, header));
  }

  @Test
  void anEarlierConfigurationVerifiesOlderBlocksUntilItIsReleased() {
    World world = world();
    MessageCryptoService own = world.own();
    LedgerCrypto ledger = provided(own.ledgerCrypto(), "ledgerCrypto");
    ChannelConfig earlier =
        provided(configurationWithOtherMembers(), "configurationWithOtherMembers");
    BlockVerdict valid = new BlockVerdict.Valid();

    try {
      ledger.verifyPast(earlier, BLOCK_NUMBER - 1);
      assertThat(own.verifyBlock(CHANNEL, BLOCK_NUMBER, world.block())).isEqualTo(valid);

      ledger.verifyPast(earlier, BLOCK_NUMBER);
      assertRefused(own.verifyBlock(CHANNEL, BLOCK_NUMBER, world.block()));
      assertThat(
              ledger
                  .signers(CHANNEL, List.of(signedBy(world.other())))
                  .map(Signers::count)
                  .orElse(0))
          .isZero();
    } finally {
      ledger.verifyPresent(CHANNEL);
    }
    assertThat(own.verifyBlock(CHANNEL, BLOCK_NUMBER, world.block())).isEqualTo(valid);
  }

  @Test
  void verifierOfUsesOnlyTheGivenConfiguration() {
    World world = world();
    MessageCryptoService own = world.own();
    LedgerCrypto ledger = provided(own.ledgerCrypto(), "ledgerCrypto");
    ChannelConfig other =
        provided(configurationWithOtherMembers(), "configurationWithOtherMembers");

    assertRefused(
        ledger.verifierOf(other).orElseThrow().verifyBlock(CHANNEL, BLOCK_NUMBER, world.block()));
    assertThat(own.verifyBlock(CHANNEL, BLOCK_NUMBER, world.block()))
        .isEqualTo(new BlockVerdict.Valid());
  }

  private LedgerCrypto ledger() {
    return provided(world().own().ledgerCrypto(), "ledgerCrypto");
  }

  private static <T> T provided(Optional<T> input, String method) {
    return input.orElseGet(() -> abort(method + "() returns empty"));
  }

  private static void assertRefused(BlockVerdict verdict) {
    assertThat(verdict)
        .isInstanceOfSatisfying(
            BlockVerdict.Refused.class, refused -> assertThat(refused.detail()).isNotBlank());
  }

  private static ValidatedIdentity valid(MessageCryptoService service, PeerIdentity identity) {
    return switch (service.validate(identity)) {
      case IdentityVerdict.Valid valid -> valid.identity();
      case IdentityVerdict.Refused refused ->
          throw new AssertionError("expected a valid identity, but got " + refused);
    };
  }

  private static Rejection rejection(MessageCryptoService service, PeerIdentity identity) {
    return switch (service.validate(identity)) {
      case IdentityVerdict.Valid valid ->
          throw new AssertionError("expected a rejection, but got " + valid);
      case IdentityVerdict.Refused refused -> refused.reason();
    };
  }

  private static List<MessageCryptoService> services(World world) {
    return List.of(world.own(), world.colleague(), world.other());
  }

  private static OrgId org(MessageCryptoService peer) {
    return peer.self().org();
  }

  private static List<PeerIdentity> malformed(PeerIdentity valid) {
    Bytes bytes = valid.serialized();
    Bytes half = bytes.slice(0, bytes.length() / 2);
    return Stream.of(Bytes.EMPTY, Bytes.hex("00"), Bytes.hex("ffffff"), Bytes.utf8("Org1MSP"), half)
        .map(PeerIdentity::new)
        .toList();
  }
}
