// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.crypto;

import static dev.hearsay.testkit.crypto.KeylessFixture.LATER;
import static dev.hearsay.testkit.crypto.KeylessFixture.ORG1;
import static dev.hearsay.testkit.crypto.KeylessFixture.ORG2;
import static dev.hearsay.testkit.crypto.KeylessFixture.ORG3;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import dev.hearsay.testkit.contracts.MessageCryptoServiceContract;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KeylessCryptoTest extends MessageCryptoServiceContract {

  private static final Instant EARLIER = Instant.parse("2020-01-01T00:00:00Z");

  private final KeylessFixture shared = new KeylessFixture(CHANNEL);

  @Override
  protected World world() {
    return worldOf(shared);
  }

  @Override
  protected Optional<Bytes> blockWithoutData() {
    return Optional.of(KeylessAuthority.headerOf(world().block()));
  }

  @Override
  protected Optional<SignedData> signatureOfAdministrator() {
    PeerIdentity admin = shared.authority.newAdministrator(ORG1).identity();
    Bytes update = Bytes.utf8("update");
    return Optional.of(new SignedData(admin, update, shared.authority.signature(admin, update)));
  }

  @Override
  protected Optional<SignedData> signatureOfRevokedMember() {
    PeerIdentity revoked = world().revoked();
    Bytes data = Bytes.utf8("state info");
    return Optional.of(new SignedData(revoked, data, shared.authority.signature(revoked, data)));
  }

  @Override
  protected Optional<ChannelConfig> configurationWithOtherMembers() {
    return Optional.of(shared.earlierConfig());
  }

  @Override
  protected Optional<Bytes> nextBlock() {
    KeylessAuthority authority = new KeylessFixture(CHANNEL).authority;
    Bytes data = Bytes.utf8("more transactions");
    return Optional.of(authority.newBlock(CHANNEL, BLOCK_NUMBER + 1, world().block(), data));
  }

  static World worldOf(KeylessFixture all) {
    return new World(
        all.node(ORG1, "peer0"),
        all.node(ORG1, "peer1"),
        all.node(ORG2, "peer0"),
        all.identity(ORG3, "peer0").identity(),
        all.revoked().identity(),
        all.authority.newIdentity(ORG1, "expired", EARLIER).identity(),
        EARLIER,
        KeylessIdentity.of(ORG1, "forged", 1, LATER).validated().identity(),
        all.authority.newOrderedBlock(
            CHANNEL,
            BLOCK_NUMBER,
            Bytes.EMPTY,
            KeylessFixture.ORDERERS,
            3,
            Bytes.utf8("transactions")));
  }

  @Test
  void metadataIsOutsideTheHashAndBounded() {
    KeylessCrypto crypto = shared.node(ORG1, "peer0");
    Bytes block =
        shared.authority.newOrderedBlock(
            CHANNEL, 1, Bytes.EMPTY, KeylessFixture.ORDERERS, 0, Bytes.EMPTY);
    Bytes damaged = KeylessBlock.withMetadata(block, "damaged");
    Bytes padded = KeylessBlock.withMetadata(block, "x".repeat(1_000));

    assertThat(List.of(crypto.linkOf(damaged), crypto.linkOf(padded)))
        .containsOnly(crypto.linkOf(block));
    assertThat(
            List.of(
                crypto.verifyBlock(CHANNEL, 1, block), crypto.verifyContent(CHANNEL, 1, damaged)))
        .containsOnly(new BlockVerdict.Valid());
    assertThat(
            List.of(
                crypto.verifyBlock(CHANNEL, 1, damaged),
                crypto.verifyBlock(CHANNEL, 1, padded),
                crypto.verifyContent(CHANNEL, 1, padded)))
        .hasOnlyElementsOfType(BlockVerdict.Refused.class);
  }

  @Test
  void orderedBlockIsVerifiableAfterItsLastConfiguration() {
    KeylessCrypto crypto = shared.node(ORG1, "peer0");

    assertThat(crypto.verifiableFrom(CHANNEL, BLOCK_NUMBER, world().block())).isEqualTo(4);
  }

  @Test
  void blockWithoutAnOrdererOrganizationIsValidUnderEveryConfiguration() {
    KeylessCrypto crypto = shared.node(ORG1, "peer0");
    Bytes block = shared.authority.newBlock(CHANNEL, BLOCK_NUMBER, Bytes.utf8("transactions"));
    crypto.accept(shared.earlierConfig());

    assertThat(crypto.verifyBlock(CHANNEL, BLOCK_NUMBER, block))
        .isEqualTo(new BlockVerdict.Valid());
    assertThat(crypto.verifyBlock(CHANNEL, BLOCK_NUMBER + 1, block))
        .isInstanceOf(BlockVerdict.Refused.class);
    assertThat(crypto.verifiableFrom(CHANNEL, BLOCK_NUMBER, block)).isZero();
  }

  @Test
  void authoritiesOfTheSameNameMakeTheSameSignatures() {
    KeylessCrypto first = new KeylessFixture(CHANNEL).node(ORG1, "peer0");
    KeylessCrypto second = new KeylessFixture(CHANNEL).node(ORG1, "peer0");
    Bytes message = Bytes.utf8("again");
    assertThat(first.self()).isEqualTo(second.self());
    assertThat(first.sign(message)).isEqualTo(second.sign(message));
    assertThat(new KeylessAuthority("other").signature(first.self().identity(), message))
        .isNotEqualTo(first.sign(message));
  }

  @Test
  void identityIsValidUntilItIsRevoked() {
    KeylessFixture all = new KeylessFixture(CHANNEL);
    KeylessCrypto crypto = all.node(ORG1, "peer0");
    ValidatedIdentity other = all.identity(ORG2, "peer0");
    assertThat(crypto.validate(other.identity())).isEqualTo(new IdentityVerdict.Valid(other));
    all.authority.revoke(other.identity());
    assertThat(crypto.validate(other.identity()))
        .isEqualTo(new IdentityVerdict.Refused(Rejection.REVOKED_IDENTITY, "peer0 was revoked"));
  }

  @Test
  void organizationIsTrustedWhileAChannelHasIt() {
    KeylessFixture all = new KeylessFixture(CHANNEL);
    KeylessCrypto crypto = new KeylessCrypto(all.authority, all.identity(ORG1, "peer0"), List.of());
    PeerIdentity other = all.identity(ORG2, "peer0").identity();
    assertThat(crypto.orgOf(other)).isEmpty();
    crypto.accept(all.config());
    assertThat(crypto.orgOf(other)).contains(ORG2);
    crypto.forget(CHANNEL);
    assertThat(crypto.orgOf(other)).isEmpty();
  }

  @Test
  void namesWithLineBreaksAreRejected() {
    KeylessAuthority authority = new KeylessAuthority("strict");
    assertThatThrownBy(() -> authority.newIdentity(ORG1, "two\nlines", LATER))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("line break");
  }

  @Test
  void identityWithoutExpiryIsValid() {
    KeylessFixture all = new KeylessFixture(CHANNEL);
    ValidatedIdentity unlimited = all.authority.newIdentity(ORG1, "unlimited", Instant.MAX);
    assertThat(all.node(ORG1, "peer0").validate(unlimited.identity()))
        .isEqualTo(new IdentityVerdict.Valid(unlimited));
  }

  @Test
  void identitiesOfAFormerCaAreTrustedUntilTheChannelIsUpdated() {
    KeylessFixture all = new KeylessFixture(CHANNEL);
    KeylessCrypto crypto = all.node(ORG1, "peer0");
    PeerIdentity former = all.identity(ORG2, "peer0").identity();

    all.authority.changeCa(ORG2);
    PeerIdentity renewed = all.identity(ORG2, "peer0").identity();
    assertThat(renewed).isNotEqualTo(former);
    assertThat(crypto.validate(former)).isInstanceOf(IdentityVerdict.Valid.class);
    assertThat(crypto.validate(renewed)).isInstanceOf(IdentityVerdict.Refused.class);
    crypto.accept(all.config());

    assertThat(crypto.validate(former))
        .isEqualTo(
            new IdentityVerdict.Refused(Rejection.INVALID_IDENTITY, "not issued by Org2MSP"));
    assertThat(crypto.validate(renewed)).isInstanceOf(IdentityVerdict.Valid.class);
  }

  @Test
  void ownOrganizationIsTrustedByTheCaOfTheOwnIdentity() {
    KeylessFixture all = new KeylessFixture(CHANNEL);
    PeerIdentity former = all.identity(ORG1, "peer1").identity();
    KeylessCrypto notRenewed = all.node(ORG1, "peer0");

    all.authority.changeCa(ORG1);
    KeylessCrypto renewed = all.node(ORG1, "peer0");
    notRenewed.accept(all.config());

    assertThat(renewed.validate(former)).isInstanceOf(IdentityVerdict.Refused.class);
    assertThat(notRenewed.validate(former)).isInstanceOf(IdentityVerdict.Valid.class);
    assertThat(notRenewed.validate(renewed.self().identity()))
        .isInstanceOf(IdentityVerdict.Refused.class);
  }
}
