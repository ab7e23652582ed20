// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.crypto.fixture.Providers;
import dev.hearsay.crypto.fixture.TestBlocks;
import dev.hearsay.crypto.fixture.TestOrg;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.msp.MspValidation;
import dev.hearsay.crypto.msp.ParsedIdentity;
import dev.hearsay.crypto.msp.Role;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.config.ChannelRules;
import dev.hearsay.domain.config.Consenter;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.policy.Policy;
import dev.hearsay.domain.policy.Policy.OfGroups;
import dev.hearsay.domain.policy.Policy.OfSigners;
import dev.hearsay.domain.policy.Policy.Share;
import dev.hearsay.domain.policy.PolicyGroup;
import dev.hearsay.domain.policy.Principal;
import dev.hearsay.domain.policy.Principal.Exactly;
import dev.hearsay.domain.policy.Principal.InRole;
import dev.hearsay.domain.policy.Rule;
import dev.hearsay.domain.policy.Signers;
import dev.hearsay.domain.port.LedgerCrypto;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import dev.hearsay.wire.common.Block;
import dev.hearsay.wire.common.MetadataSignature;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Evaluates the policies of a channel with the certificates of members. */
final class ChannelPoliciesTest {

  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final Bytes MESSAGE = Bytes.utf8("message");

  private final TestOrg own = new TestOrg("Org1MSP");
  private final TestOrg foreign = new TestOrg("Org2MSP");
  private final TestOrg ordering = new TestOrg("OrdererMSP");
  private final SigningIdentity self = own.signer("peer0", Role.PEER);
  private final SigningIdentity peer = foreign.signer("peer0", Role.PEER);
  private final SigningIdentity orderer = ordering.signer("orderer0", Role.ORDERER);
  private final Block.Builder block =
      TestBlocks.unsigned(1, List.of(TestBlocks.transaction(CHANNEL, TestBlocks.TRANSACTION)));
  private final TrustRegistry trust =
      new TrustRegistry(
          own.msp(), List.of(), Providers.AUTO, 100, /* self= */ null, /* isFromPem= */ false);
  private final MessageCryptoService service = new BcMessageCryptoService(self, trust);

  // ---- readers

  @Test
  void readersPolicyAdmitsItsRoleOnly() {
    accept(readers(new InRole(foreign.org(), Principal.Role.PEER)));

    assertThat(mayRead(peer)).isTrue();
    assertThat(mayRead(foreign.signer("user", Role.CLIENT))).isFalse();
    assertThat(mayRead(own.signer("peer1", Role.PEER))).isFalse();
  }

  @Test
  void rolesAreDistinguished() {
    for (Role role : Role.values()) {
      accept(readers(new InRole(foreign.org(), Principal.Role.valueOf(role.name()))));
      for (Role other : Role.values()) {
        assertThat(mayRead(foreign.signer("somebody", other)))
            .as("%s as %s", other, role)
            .isEqualTo(role == other);
      }
    }
  }

  @Test
  void validMemberWithoutReadAccessCannotSignGossip() {
    accept(readers(new InRole(foreign.org(), Principal.Role.PEER)));
    SigningIdentity client = foreign.signer("user", Role.CLIENT);

    assertThat(service.validate(client.identity().identity()))
        .isInstanceOf(IdentityVerdict.Valid.class);
    assertThat(service.verify(client.identity(), client.key().sign(MESSAGE), MESSAGE)).isFalse();
  }

  @Test
  void principalCanNameASingleMember() {
    accept(readers(new Exactly(peer.identity().identity())));

    assertThat(mayRead(peer)).isTrue();
    assertThat(mayRead(foreign.signer("peer0", Role.PEER))).isFalse();
  }

  @Test
  void nominalMatchesEveryMemberAndNobodyMatchesNone() {
    accept(readers(new Principal.Nominal()));
    assertThat(mayRead(peer)).isTrue();
    accept(readers(new Principal.Nobody()));
    assertThat(mayRead(peer)).isFalse();
  }

  @Test
  void combinedPrincipalNeedsAllItsParts() {
    Principal isPeer = new InRole(foreign.org(), Principal.Role.PEER);

    accept(readers(new Principal.Combined(List.of(isPeer, new Principal.Nominal()))));
    assertThat(mayRead(peer)).isTrue();
    accept(readers(new Principal.Combined(List.of(isPeer, new Principal.Nobody()))));
    assertThat(mayRead(peer)).isFalse();
    accept(readers(new Principal.Combined(List.of())));
    assertThat(mayRead(peer)).isFalse();
  }

  @Test
  void organizationalUnitMustBeIssuedByTheNamedAuthority() {
    ParsedIdentity identity = ParsedIdentity.parse(peer.identity().identity()).orElseThrow();
    Bytes certifiers =
        ((MspValidation.Valid) foreign.msp().validate(identity)).member().certifiersIdentifier();

    accept(readers(new Principal.InUnit(foreign.org(), "peer", certifiers)));
    assertThat(mayRead(peer)).isTrue();
    accept(readers(new Principal.InUnit(foreign.org(), "client", certifiers)));
    assertThat(mayRead(peer)).isFalse();
    accept(readers(new Principal.InUnit(foreign.org(), "peer", Bytes.utf8("others"))));
    assertThat(mayRead(peer)).isFalse();
    accept(readers(new Principal.InUnit(foreign.org(), "peer", Bytes.EMPTY)));
    assertThat(mayRead(peer)).isFalse();
  }

  @Test
  void nobodyMayReadWithoutAPolicy() {
    accept(new ChannelRules(PolicyGroup.EMPTY, ChannelLevel.V3_0, List.of()));

    assertThat(mayRead(peer)).isFalse();
  }

  // ---- other policies

  @Test
  void policiesSeeTheRoleOfAMember() {
    accept(readers(new InRole(foreign.org(), Principal.Role.MEMBER)));
    Signers signers = LedgerCrypto.of(service).signer(CHANNEL, peer.identity());

    assertThat(signers.count()).isEqualTo(1);
    assertThat(signers.fits(0, new InRole(foreign.org(), Principal.Role.PEER))).isTrue();
    assertThat(signers.fits(0, new InRole(foreign.org(), Principal.Role.ADMIN))).isFalse();
    assertThat(signers.fits(0, new InRole(own.org(), Principal.Role.PEER))).isFalse();
  }

  @Test
  void policiesDoNotSeeWhoIsNoMember() {
    accept(readers(new InRole(foreign.org(), Principal.Role.MEMBER)));
    SigningIdentity stranger = new TestOrg("Org3MSP").signer("peer0", Role.PEER);

    assertThat(LedgerCrypto.of(service).signer(CHANNEL, stranger.identity()).count()).isZero();
    assertThat(LedgerCrypto.of(service).signer(ChannelId.of("nowhere"), self.identity()).count())
        .isZero();
  }

  // ---- key algorithms

  @Test
  void ed25519KeysNeedTheNewestChannelLevel() {
    TestOrg edwards = new TestOrg("Org3MSP", KeyAlgorithm.ED25519);
    SigningIdentity member = edwards.signer("peer0", Role.PEER);
    PolicyGroup policies = readers(new InRole(edwards.org(), Principal.Role.MEMBER));

    trust.accept(config(edwards, new ChannelRules(policies, ChannelLevel.V3_0, List.of())));
    assertThat(mayRead(member)).isTrue();
    trust.accept(config(edwards, new ChannelRules(policies, ChannelLevel.V1_4_3, List.of())));
    assertThat(mayRead(member)).isFalse();
  }

  @Test
  void blockWithAnEd25519SignatureIsRefusedWithTheCapabilityThatIsMissing() {
    TestOrg edwards = new TestOrg("Org3MSP", KeyAlgorithm.ED25519);
    SigningIdentity signer = edwards.signer("orderer0", Role.ORDERER);
    trust.accept(config(edwards, quorum(1, consenters(List.of(signer)), ChannelLevel.V1_4_3)));

    assertThat(verify(List.of(TestBlocks.signature(block, signer))))
        .isInstanceOfSatisfying(
            BlockVerdict.Refused.class,
            refused ->
                assertThat(refused.detail())
                    .contains("0 of its 1 signatures are valid", "'orderer0'", "capability V3_0"));
  }

  // ---- signers of blocks

  @Test
  void quorumOfConsentersCanSignByNumber() {
    List<SigningIdentity> orderers =
        IntStream.range(0, 4).mapToObj(i -> ordering.signer("orderer" + i, Role.ORDERER)).toList();
    accept(quorum(3, consenters(orderers), ChannelLevel.V3_0));
    List<MetadataSignature> signatures =
        IntStream.range(0, 4)
            .mapToObj(i -> TestBlocks.signature(block, orderers.get(i), i + 1))
            .toList();

    assertValid(signatures);
    assertValid(signatures.subList(1, 4));
    assertRefused(signatures.subList(0, 2));
    List<MetadataSignature> twice = new ArrayList<>(signatures.subList(0, 2));
    twice.add(signatures.get(1));
    assertRefused(twice);
  }

  /** Fabric keeps the files of consenters as they were, and reads the first certificate. */
  @ParameterizedTest
  @ValueSource(strings = {"%s\n", "%s%s", "Certificate:\n%s"})
  void certificateFileOfAConsenterMayContainMore(String file) {
    Bytes pem = ParsedIdentity.parse(orderer.identity().identity()).orElseThrow().idBytes();
    String issuer = ordering.root().certificate().pem().toUtf8();
    Bytes content = Bytes.utf8(file.formatted(pem.toUtf8(), issuer));
    Consenter consenter = new Consenter(1, ParsedIdentity.of(ordering.org(), content).identity());
    accept(quorum(1, List.of(consenter), ChannelLevel.V3_0));

    assertValid(List.of(TestBlocks.signature(block, orderer, 1)));
    assertValid(List.of(TestBlocks.signature(block, orderer)));
  }

  @Test
  void signatureWithUnknownConsenterNumberIsIgnored() {
    accept(quorum(1, consenters(List.of(orderer)), ChannelLevel.V3_0));

    assertRefused(List.of(TestBlocks.signature(block, orderer, 9)));
    assertValid(
        List.of(TestBlocks.signature(block, orderer, 9), TestBlocks.signature(block, orderer, 1)));
  }

  @Test
  void consenterNumbersNeedTheNewestChannelLevel() {
    accept(quorum(1, consenters(List.of(orderer)), ChannelLevel.V1_4_3));

    assertRefused(List.of(TestBlocks.signature(block, orderer, 1)));
    assertValid(List.of(TestBlocks.signature(block, orderer)));
  }

  @Test
  void policyCanLetAPeerSignBlocks() {
    SigningIdentity colleague = own.signer("peer1", Role.PEER);
    accept(quorum(1, consenters(List.of(colleague)), ChannelLevel.V3_0));

    assertValid(List.of(TestBlocks.signature(block, colleague)));
  }

  // ---- configurations

  private void accept(PolicyGroup policies) {
    accept(new ChannelRules(policies, ChannelLevel.V3_0, List.of()));
  }

  private void accept(ChannelRules rules) {
    trust.accept(config(foreign, rules));
  }

  private ChannelConfig config(TestOrg other, ChannelRules rules) {
    List<Organization> members = List.of(own.inChannel(), other.inChannel());
    return new ChannelConfig(CHANNEL, 1, members, List.of(ordering.inChannel()), rules);
  }

  private static PolicyGroup readers(Principal principal) {
    return channel(
        "Application",
        new PolicyGroup(
            Map.of("Readers", new OfGroups("Readers", Share.ANY)),
            Map.of("org", new PolicyGroup(Map.of("Readers", OfSigners.one(principal)), Map.of()))));
  }

  private static PolicyGroup channel(String name, PolicyGroup group) {
    return new PolicyGroup(Map.of(), Map.of(name, group));
  }

  /** The consenters with these identities, numbered from 1. */
  private static List<Consenter> consenters(List<SigningIdentity> orderers) {
    return IntStream.range(0, orderers.size())
        .mapToObj(i -> new Consenter(i + 1, orderers.get(i).identity().identity()))
        .toList();
  }

  /** Rules with these consenters, of which {@code count} must sign. */
  private static ChannelRules quorum(int count, List<Consenter> consenters, ChannelLevel level) {
    Policy policy =
        new OfSigners(
            new Rule.AtLeast(
                count,
                IntStream.range(0, consenters.size()).<Rule>mapToObj(Rule.SignedBy::new).toList()),
            consenters.stream().<Principal>map(c -> new Exactly(c.identity())).toList());
    PolicyGroup orderer = new PolicyGroup(Map.of("BlockValidation", policy), Map.of());
    return new ChannelRules(channel("Orderer", orderer), level, consenters);
  }

  private BlockVerdict verify(List<MetadataSignature> signatures) {
    return service.verifyBlock(CHANNEL, 1, TestBlocks.with(block, signatures));
  }

  private void assertValid(List<MetadataSignature> signatures) {
    assertThat(verify(signatures)).isInstanceOf(BlockVerdict.Valid.class);
  }

  private void assertRefused(List<MetadataSignature> signatures) {
    assertThat(verify(signatures)).isInstanceOf(BlockVerdict.Refused.class);
  }

  private boolean mayRead(SigningIdentity signer) {
    return service.verifyByChannel(
        CHANNEL, signer.identity().identity(), signer.key().sign(MESSAGE), MESSAGE);
  }
}
