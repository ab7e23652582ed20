// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.crypto.fixture.Providers;
import dev.hearsay.crypto.fixture.TestBlocks;
import dev.hearsay.crypto.fixture.TestOrg;
import dev.hearsay.crypto.msp.Msp;
import dev.hearsay.crypto.msp.MspConfiguration;
import dev.hearsay.crypto.msp.ParsedIdentity;
import dev.hearsay.crypto.msp.Role;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.LedgerCrypto;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class TrustRegistryTest {

  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final ChannelId OTHER = ChannelId.of("another");
  private static final Bytes MESSAGE = Bytes.utf8("heartbeat");

  private final TestOrg org1 = new TestOrg("Org1MSP");
  private final TestOrg org2 = new TestOrg("Org2MSP");
  private final TestOrg orderers = new TestOrg("OrdererMSP");
  private final TrustRegistry trust = registry(org1.msp(), List.of());
  private final MessageCryptoService service =
      new BcMessageCryptoService(org1.signer("peer0", Role.PEER), trust);
  private final SigningIdentity foreign = org2.signer("peer0", Role.PEER);

  private static TrustRegistry registry(Msp own, List<Msp> direct) {
    return new TrustRegistry(
        own, direct, Providers.AUTO, 10, /* self= */ null, /* isFromPem= */ false);
  }

  private static ChannelConfig config(
      ChannelId channel, List<Organization> readers, List<Organization> ordering) {
    return new ChannelConfig(channel, 1, readers, ordering);
  }

  private void join(ChannelId channel) {
    trust.accept(
        config(
            channel, List.of(org1.inChannel(), org2.inChannel()), List.of(orderers.inChannel())));
  }

  @Test
  void organizationIsTrustedWhileAChannelContainsIt() {
    PeerIdentity peer = foreign.identity().identity();
    assertThat(rejection(peer)).contains(Rejection.FOREIGN_IDENTITY);
    join(CHANNEL);
    join(OTHER);
    assertThat(rejection(peer)).isEmpty();
    trust.forget(CHANNEL);
    assertThat(rejection(peer)).isEmpty();
    trust.forget(OTHER);
    assertThat(rejection(peer)).contains(Rejection.FOREIGN_IDENTITY);
  }

  @Test
  void organizationCanBeTrustedWithoutAChannel() {
    TrustRegistry direct = registry(org1.msp(), List.of(org2.msp()));
    MessageCryptoService otherService =
        new BcMessageCryptoService(org1.signer("peer0", Role.PEER), direct);
    assertThat(otherService.verify(foreign.identity(), foreign.key().sign(MESSAGE), MESSAGE))
        .isTrue();
    assertThat(direct.orgOf(foreign.identity().identity())).contains(org2.org());
  }

  @Test
  void revocationInANewConfigurationAppliesImmediately() {
    join(CHANNEL);
    Bytes signature = foreign.key().sign(MESSAGE);
    assertThat(service.verify(foreign.identity(), signature, MESSAGE)).isTrue();
    MspConfiguration revoking = revoking(org2, foreign);
    trust.accept(config(CHANNEL, List.of(org1.inChannel(), org2.inChannel(revoking)), List.of()));
    assertThat(service.verify(foreign.identity(), signature, MESSAGE)).isFalse();
    assertThat(rejection(foreign.identity().identity())).contains(Rejection.REVOKED_IDENTITY);
    assertThat(service.verifyByChannel(CHANNEL, foreign.identity().identity(), signature, MESSAGE))
        .isFalse();
  }

  @Test
  void memberRevokedInOneChannelIsStillValidInAnother() {
    join(CHANNEL);
    join(OTHER);
    MspConfiguration revoking = revoking(org2, foreign);
    trust.accept(config(OTHER, List.of(org2.inChannel(revoking)), List.of()));
    assertThat(rejection(foreign.identity().identity())).isEmpty();
  }

  private static MspConfiguration revoking(TestOrg org, SigningIdentity member) {
    Bytes list = org.root().revocationList(List.of(certificate(member).serial()), TestOrg.BEGIN);
    return org.configuration(List.of(org.root().certificate()), List.of(), List.of(list));
  }

  private static Certificate certificate(SigningIdentity identity) {
    Bytes pem = ParsedIdentity.parse(identity.identity().identity()).orElseThrow().idBytes();
    return Certificate.parsePem(pem).orElseThrow();
  }

  @Test
  void ownMspDecidesAboutMembersOfTheOwnOrganization() {
    SigningIdentity otherPeer = org1.signer("peer1", Role.PEER);
    MspConfiguration revoking = revoking(org1, otherPeer);
    TrustRegistry strict = registry(Msp.of(revoking, Providers.AUTO), List.of());
    strict.accept(config(CHANNEL, List.of(org1.inChannel()), List.of()));
    MessageCryptoService otherService =
        new BcMessageCryptoService(org1.signer("peer0", Role.PEER), strict);
    assertThat(otherService.validate(otherPeer.identity().identity()))
        .isInstanceOfSatisfying(
            IdentityVerdict.Refused.class,
            refused -> assertThat(refused.reason()).isEqualTo(Rejection.REVOKED_IDENTITY));
    join(CHANNEL);
    trust.accept(config(CHANNEL, List.of(org1.inChannel(revoking)), List.of()));
    assertThat(rejection(otherPeer.identity().identity())).isEmpty();
  }

  @Test
  void channelCanAcceptIdentitiesThatTheOwnMspCannotDeserialize() {
    TestOrg renewed = new TestOrg("Org1MSP");
    SigningIdentity otherPeer = renewed.signer("peer1", Role.PEER);
    assertThat(rejection(otherPeer.identity().identity())).contains(Rejection.FOREIGN_IDENTITY);
    trust.accept(config(CHANNEL, List.of(renewed.inChannel()), List.of()));
    assertThat(rejection(otherPeer.identity().identity())).isEmpty();
  }

  /** Returns the registry of a node that has a certificate of Org1, but calls it Org2MSP. */
  private TrustRegistry mislabeled() {
    PeerIdentity self = ParsedIdentity.of(org2.org(), org1.peer("peer0").idBytes()).identity();
    return new TrustRegistry(
        org2.msp(), List.of(), Providers.AUTO, 10, self, /* isFromPem= */ false);
  }

  @Test
  void onlyAFirstConfigurationIsRefusedForProvingTheMspIdWrong() {
    TrustRegistry registry = mislabeled();
    ChannelConfig proof = config(CHANNEL, List.of(org1.inChannel(), org2.inChannel()), List.of());

    assertThatThrownBy(() -> registry.accept(proof)).hasMessageContaining("use the MSP ID Org1MSP");
    assertThat(registry.channel(CHANNEL)).isEmpty();

    registry.accept(config(CHANNEL, List.of(org2.inChannel()), List.of()));
    registry.accept(proof);
    assertThat(registry.orgOf(org1.peer("peer1").identity())).contains(org1.org());
  }

  /** Organizations may share a CA, so the certificate's issuer alone proves nothing. */
  @Test
  void organizationThatAChannelLacksMayStillBeAdded() {
    TrustRegistry registry = mislabeled();

    registry.accept(config(CHANNEL, List.of(org1.inChannel()), List.of()));

    assertThat(registry.channel(CHANNEL)).isPresent();
  }

  @Test
  void ordererIsValidButItsGossipSignatureIsNotAccepted() {
    join(CHANNEL);
    SigningIdentity orderer = orderers.signer("orderer0", Role.ORDERER);
    Bytes signature = orderer.key().sign(MESSAGE);
    assertThat(rejection(orderer.identity().identity())).isEmpty();
    assertThat(service.verify(orderer.identity(), signature, MESSAGE)).isFalse();
    assertThat(service.verifyByChannel(CHANNEL, orderer.identity().identity(), signature, MESSAGE))
        .isFalse();
    trust.accept(config(OTHER, List.of(orderers.inChannel()), List.of(orderers.inChannel())));
    assertThat(service.verify(orderer.identity(), signature, MESSAGE)).isTrue();
  }

  @Test
  void identityThatIsNotCanonicalIsRejectedByAllMsps() {
    join(CHANNEL);
    String pem = certificate(foreign).pem().toUtf8();
    PeerIdentity padded = ParsedIdentity.of(org2.org(), Bytes.utf8(pem + "\n")).identity();
    assertThat(rejection(padded)).contains(Rejection.INVALID_IDENTITY);
    assertThat(trust.orgOf(padded)).contains(org2.org());
  }

  @Test
  void identityOfTheMaximumSizeIsAccepted() {
    join(CHANNEL);
    assertThat(rejection(identityOfSize(PeerIdentity.MAX_BYTES))).isEmpty();
  }

  @Test
  void oversizedIdentityIsRejectedWithItsSizeAndTheLimit() {
    join(CHANNEL);
    PeerIdentity large = identityOfSize(PeerIdentity.MAX_BYTES + 1);
    assertThat(service.validate(large))
        .isEqualTo(
            new IdentityVerdict.Refused(
                Rejection.INVALID_IDENTITY, "the identity has 98305 bytes; the limit is 98304"));
    assertThat(service.pkiIdOf(large)).isEmpty();
  }

  private PeerIdentity identityOfSize(int bytes) {
    int overhead = identityAfterComment(bytes).serialized().length() - bytes;
    return identityAfterComment(bytes - overhead);
  }

  private PeerIdentity identityAfterComment(int length) {
    String text = "x".repeat(length) + "\n" + certificate(foreign).pem().toUtf8();
    return ParsedIdentity.of(org2.org(), Bytes.utf8(text)).identity();
  }

  @Test
  void invalidConfigurationLeavesThePreviousOneInForce() {
    join(CHANNEL);
    PeerIdentity peer = foreign.identity().identity();
    Organization broken = new Organization(org2.org(), Bytes.hex("ffff"), List.of(), List.of());
    assertInvalid(config(CHANNEL, List.of(broken), List.of()), "is not an MSP configuration");
    Organization renamed =
        new Organization(new OrgId("OtherMSP"), org2.inChannel().msp(), List.of(), List.of());
    assertInvalid(config(CHANNEL, List.of(renamed), List.of()), "is called 'Org2MSP'");
    TestOrg twin = new TestOrg("Org2MSP");
    assertInvalid(
        config(CHANNEL, List.of(org2.inChannel()), List.of(twin.inChannel())),
        "has two different MSPs");
    Organization rootless = org2.inChannel(org2.configuration(List.of(), List.of(), List.of()));
    assertInvalid(config(CHANNEL, List.of(rootless), List.of()), "no root certificate");
    assertThat(rejection(peer)).isEmpty();
  }

  private void assertInvalid(ChannelConfig config, String reason) {
    assertThatThrownBy(() -> trust.accept(config))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(reason);
  }

  @Test
  void organizationWithoutX509MspHasNoMembers() {
    Organization idemix = new Organization(org2.org(), Bytes.hex("0801"), List.of(), List.of());
    trust.accept(config(CHANNEL, List.of(org1.inChannel(), idemix), List.of()));
    assertThat(rejection(foreign.identity().identity())).contains(Rejection.FOREIGN_IDENTITY);
  }

  @Test
  void olderBlocksAndChangesInThemAreVerifiedByAnEarlierConfiguration() {
    TestOrg former = new TestOrg("FormerMSP");
    SigningIdentity before = former.signer("orderer0", Role.ORDERER);
    SigningIdentity now = orderers.signer("orderer0", Role.ORDERER);
    SignedData signed =
        new SignedData(before.identity().identity(), MESSAGE, before.key().sign(MESSAGE));
    join(CHANNEL);
    LedgerCrypto.of(service)
        .verifyPast(config(CHANNEL, List.of(org1.inChannel()), List.of(former.inChannel())), 5);

    assertThat(isValid(5, before)).isTrue();
    assertThat(isValid(5, now)).isFalse();
    assertThat(isValid(6, before)).isFalse();
    assertThat(isValid(6, now)).isTrue();
    assertThat(LedgerCrypto.of(service).signers(CHANNEL, List.of(signed)).orElseThrow().count())
        .isEqualTo(1);

    LedgerCrypto.of(service).verifyPresent(CHANNEL);

    assertThat(isValid(5, now)).isTrue();
    assertThat(LedgerCrypto.of(service).signers(CHANNEL, List.of(signed)).orElseThrow().count())
        .isZero();
  }

  private boolean isValid(long number, SigningIdentity orderer) {
    return service.verifyBlock(CHANNEL, number, TestBlocks.valid(CHANNEL, number, orderer))
        instanceof BlockVerdict.Valid;
  }

  @Test
  void blockOfAnUnknownChannelIsRejected() {
    assertThat(service.verifyBlock(CHANNEL, 1, Bytes.EMPTY))
        .isEqualTo(new BlockVerdict.Refused("channel mychannel is not known"));
  }

  private Optional<Rejection> rejection(PeerIdentity identity) {
    return switch (service.validate(identity)) {
      case IdentityVerdict.Valid valid -> Optional.empty();
      case IdentityVerdict.Refused refused -> Optional.of(refused.reason());
    };
  }
}
