// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static dev.hearsay.testkit.contracts.TestBlock.HEADER;
import static dev.hearsay.testkit.contracts.TestBlock.METADATA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.policy.Policy;
import dev.hearsay.domain.policy.Principal;
import dev.hearsay.domain.policy.Principal.Role;
import dev.hearsay.domain.port.BlockVerifier;
import dev.hearsay.domain.port.LedgerCrypto;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import dev.hearsay.domain.provider.CryptoProvider;
import dev.hearsay.wire.der.PemBlock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/**
 * Contract tests for a {@link CryptoProvider} and the three ports that it creates. To test an
 * adapter, extend this class and implement {@link #provider}. The contract creates the keys, MSP
 * directories, channels, blocks and forgeries itself, in Fabric's formats.
 *
 * <p>The tests cover what a Fabric peer checks in identities, messages, policies, blocks and
 * headers, and what other nodes need in order to accept the adapter's output. Each forgery differs
 * from a valid input in one way. A test first shows that the adapter accepts the valid input, and
 * then gives the forgery to every method that could admit it. A failure names the forgery and the
 * methods that accepted it.
 *
 * <p>An adapter must have a {@link LedgerCrypto}. It may leave out a {@link CryptoFeature}, by
 * overriding {@link #unsupportedFeatures}. For an algorithm that Fabric does not have, override
 * {@link #algorithm()}. For an adapter with its own formats, which has no provider, use {@link
 * MessageCryptoServiceContract} instead.
 *
 * <p>Not tested: resistance to side channels, the protection of private keys, and the time and
 * memory that hostile input can consume.
 */
public abstract class CryptoContract extends CryptoCacheContract {

  // ---- channels

  private Answers isInChannel(ChannelId id, TestMember signer) {
    SignedData signed = signer.sign(MESSAGE);
    return node.reads(id, signed).and(node.counts(id, signed));
  }

  private Answers isTrusted(TestMember signer) {
    return node.validates(signer.identity()).and(node.verifies(signer.sign(MESSAGE)));
  }

  private Answers hasOrganization(TestMember signer) {
    return new Answers().ask("orgOf()", () -> node.advisor().orgOf(signer.identity()).isPresent());
  }

  private Answers orders(ChannelId id, TestMember signer) {
    return node.verifiesSignatures(id, unsignedBlock(transaction(id, "pay 100")).signedBy(signer));
  }

  @Test
  void unknownChannelHasNoMembersOrBlocks() {
    Supplier<Answers> isKnown =
        () ->
            isInChannel(OTHER_CHANNEL, member)
                .and(isInChannel(OTHER_CHANNEL, self))
                .and(orders(OTHER_CHANNEL, orderer));
    Answers unknown = isKnown.get();
    Answers joined = askAfter(channel.withId(OTHER_CHANNEL), isKnown);
    assertRejected("the members and blocks of an unknown channel", joined, unknown);

    node.forget(OTHER_CHANNEL);
    isKnown.get().assertRejected("the members and blocks of a channel after forget()");
    assertAccepted("a member after forget() of another channel", isInChannel(CHANNEL, member));
  }

  @Test
  void organizationIsTrustedWhileAChannelListsIt() {
    Supplier<Answers> isKnown = () -> isTrusted(member).and(hasOrganization(member));
    node.join(channel.withId(OTHER_CHANNEL));
    node.forget(CHANNEL);
    Answers listed = isKnown.get();

    node.join(TestChannel.of(OTHER_CHANNEL, List.of(local), List.of(ordererOrg)));
    assertRejected("an organization that an update has removed", listed, isKnown.get());

    Answers listedAgain = askAfter(channel, isKnown);
    node.forget(CHANNEL);
    assertRejected(
        "an organization after forget() of its last channel", listedAgain, isKnown.get());

    node.forget(OTHER_CHANNEL);
    node.forget(ChannelId.of("unknown"));
    assertAccepted("the local organization without a channel", isTrusted(self));
  }

  @Test
  void ordererOrganizationIsTrustedWhileAChannelListsIt() {
    Answers listed = node.validates(orderer.identity());
    node.join(TestChannel.of(CHANNEL, List.of(local), List.of(org)));
    assertRejected("a removed orderer organization", listed, node.validates(orderer.identity()));
  }

  /** The policies allow any certificate, so only the channel's own MSPs keep a signer out. */
  @Test
  void eachChannelHasItsOwnMsps() {
    Policy anyone = signedBy(new Principal.Nominal());
    Function<List<TestMsp>, TestChannel> channelOf =
        msps ->
            TestChannel.of(CHANNEL, msps, List.of(ordererOrg))
                .withReaders(anyone)
                .withBlockValidation(anyone);
    node.join(channel.withId(OTHER_CHANNEL));
    for (TestMsp msp : List.of(org, local)) {
      TestMember signer = msp.equals(local) ? self : member;
      String whose = msp.equals(local) ? "the local node" : "a member";
      TestMsp third = newOrganization("Org3MSP");
      Supplier<Answers> belongs = () -> isInChannel(CHANNEL, signer).and(orders(CHANNEL, signer));
      BiConsumer<String, List<TestMsp>> assertExcluded =
          (reason, msps) ->
              assertRejected(
                  whose + " in a channel that " + reason + ", although another MSP trusts it",
                  askAfter(channelOf.apply(List.of(third, msp)), belongs),
                  askAfter(channelOf.apply(msps), belongs));
      assertExcluded.accept("does not list its organization", List.of(third));
      assertExcluded.accept("has revoked it", List.of(third, msp.revoking(signer)));
      assertExcluded.accept("lists another root CA", List.of(third, msp.withRoots(third.root())));
    }
    assertAccepted(
        "a member in a channel that has not changed", isInChannel(OTHER_CHANNEL, member));
  }

  // ---- unusable configurations

  private void assertUnusable(String problem, TestChannel update) {
    TestMsp added = newOrganization("Org3MSP");
    List<Organization> applications = new ArrayList<>(update.applications());
    applications.addFirst(added.inChannel());
    TestChannel unusable =
        new TestChannel(CHANNEL, applications, update.orderers(), update.rules());

    assertThatThrownBy(() -> node.join(unusable), "accept() must reject %s", problem)
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(
            () -> node.verifierOf(unusable.config(1)), "verifierOf() must reject %s", problem)
        .isInstanceOf(IllegalArgumentException.class);
    assertRejected(
        "an organization that only a rejected configuration lists",
        isInChannel(CHANNEL, member),
        isTrusted(added.newMember(Role.PEER)));
  }

  @Test
  void malformedMspIsRejected() {
    Organization malformed = new Organization(org.org(), Bytes.hex("ffffff"), List.of(), List.of());
    assertUnusable("a malformed MSP", channel.withApplication(malformed));
    assertUnusable("an MSP without a root CA", channelWith(org.withRoots()));
    assertUnusable(
        "an MSP with a malformed CRL",
        channelWith(org.withEncodedCrl(PemBlock.encode("X509 CRL", Asn1.sequence()))));
  }

  @Test
  void mspNeedsValidAdministrators() {
    TestMsp withoutRoles = org.withRolesDisabled();
    node.join(channelWith(withoutRoles.withAdmin(member)));
    assertUnusable("an MSP without administrators", channelWith(withoutRoles));
    assertUnusable(
        "an MSP whose administrator is not a member", channelWith(withoutRoles.withAdmin(self)));
    node.join(channelWith(org.withAdmin(org.newMember(Role.CLIENT))));
    assertUnusable(
        "an MSP that lists a peer as an administrator", channelWith(org.withAdmin(member)));
    if (algorithm.isFabricEcdsa()) {
      assertUnusable(
          "an MSP with NodeOUs whose administrator is not a member",
          channelWith(org.withAdmin(local.newMember(Role.CLIENT))));
    }
  }

  @Test
  void organizationHasOneMspWithItsOwnName() {
    Bytes ofOther = TestMsp.of("Org9MSP", org.root()).inChannel().msp();
    assertUnusable(
        "an organization whose MSP has another name",
        channel.withApplication(new Organization(org.org(), ofOther, List.of(), List.of())));
    assertUnusable(
        "an organization with different MSPs as an application and as an orderer",
        TestChannel.of(CHANNEL, List.of(local, org), List.of(org.revoking(member))));
  }

  // ---- earlier configurations

  private Answers verifiesBlock(BlockVerifier verifier, long number, TestMember signer) {
    Bytes block = unsignedBlock().withNumber(number).signedBy(signer).encode();
    return new Answers()
        .askVerdict("verifyBlock()", () -> verifier.verifyBlock(CHANNEL, number, block));
  }

  /** Asserts that one of two orderers signs a block, with its header, and that the other cannot. */
  private void assertOrderer(String forgery, long number, TestMember valid, TestMember other) {
    Function<TestMember, Answers> orders =
        signer -> {
          Bytes header =
              unsignedBlock().withNumber(number).signedBy(signer).encode(HEADER, METADATA);
          return verifiesBlock(node.crypto(), number, signer)
              .and(node.verifiesHeader(CHANNEL, number, header));
        };
    String block = "block " + Long.toUnsignedString(number);
    Answers ofValid = orders.apply(valid);
    orders.apply(other).assertRejected(block + " of " + forgery);
    assertAccepted(block + " of the right orderer, as opposed to " + forgery, ofValid);
  }

  /** Returns a configuration in which a former organization has taken the place of all others. */
  private ChannelConfig earlierConfig(TestMsp former) {
    return TestChannel.of(CHANNEL, List.of(local, former), List.of(former)).config(1);
  }

  @Test
  void earlierConfigurationVerifiesOnlyItsBlocks() {
    TestMsp formerOrg = newOrganization("FormerMSP");
    TestMember former = formerOrg.newMember(Role.ORDERER);
    node.join(channel.withId(OTHER_CHANNEL));

    LedgerCrypto.of(node.crypto()).verifyPast(earlierConfig(formerOrg), NUMBER);
    for (long old : List.of(NUMBER - 1, NUMBER)) {
      assertOrderer("a current orderer after verifyPast(earlier, 7)", old, former, orderer);
    }
    for (long later : List.of(NUMBER + 1, -2L)) {
      assertOrderer("a former orderer after verifyPast(earlier, 7)", later, orderer, former);
    }
    assertAccepted("a block after verifyPast() of another channel", orders(OTHER_CHANNEL, orderer));

    LedgerCrypto.of(node.crypto()).verifyPast(earlierConfig(formerOrg), NUMBER - 1);
    assertOrderer(
        "a former orderer after verifyPast(earlier, 6) has replaced verifyPast(earlier, 7)",
        NUMBER,
        orderer,
        former);

    LedgerCrypto.of(node.crypto()).verifyPresent(CHANNEL);
    assertOrderer("a former orderer after verifyPresent()", NUMBER - 1, orderer, former);
  }

  @Test
  void earlierConfigurationHasAdministratorsButNoReaders() {
    TestMsp formerOrg = newOrganization("FormerMSP");
    SignedData former = formerOrg.newMember(Role.ADMIN).sign(MESSAGE);
    SignedData current = org.newMember(Role.ADMIN).sign(MESSAGE);

    LedgerCrypto.of(node.crypto()).verifyPast(earlierConfig(formerOrg), NUMBER);
    Answers ofFormer = node.counts(CHANNEL, former);
    node.counts(CHANNEL, current).assertRejected("a later administrator after verifyPast()");
    assertAccepted("an administrator of the configuration in verifyPast()", ofFormer);
    assertRejected(
        "a former member as a reader or a valid identity after verifyPast()",
        node.reads(CHANNEL, current).and(node.validates(current.signer())),
        node.reads(CHANNEL, former).and(node.validates(former.signer())));

    LedgerCrypto.of(node.crypto()).verifyPresent(CHANNEL);
    assertRejected(
        "the signature of a former administrator after verifyPresent()",
        node.counts(CHANNEL, current),
        node.counts(CHANNEL, former));
  }

  @Test
  void verifierOfIsIndependent() {
    TestMsp formerOrg = newOrganization("FormerMSP");
    TestMember former = formerOrg.newMember(Role.ORDERER);

    BlockVerifier verifier = node.verifierOf(earlierConfig(formerOrg));
    assertOrderer("a former orderer after verifierOf()", NUMBER, orderer, former);
    node.validates(former.identity()).assertRejected("a former member after verifierOf()");

    node.verifierOf(channel.config(2));
    LedgerCrypto.of(node.crypto()).verifyPast(channel.config(2), NUMBER);
    assertRejected(
        "in verifierOf() a block that only another configuration allows",
        verifiesBlock(verifier, NUMBER, former),
        verifiesBlock(verifier, NUMBER, orderer));
  }

  // ---- organizations

  @Test
  void organizationComesFromTheMspId() {
    TestMember revoked = member.sibling();
    node.join(channelWith(org.revoking(revoked)));
    for (TestMember each : List.of(self, member, orderer, revoked)) {
      assertThat(node.advisor().orgOf(each.identity()))
          .as("orgOf() for a member of a trusted organization, even a revoked one")
          .contains(each.org());
    }
    assertRejected(
        "an identity with an unknown MSP ID",
        hasOrganization(member),
        hasOrganization(member.withOrg(new OrgId("Org9MSP"))));
    assertRejected(
        "an identity with a trusted MSP ID, but without a certificate",
        hasOrganization(member),
        hasOrganization(member.withPem(Bytes.utf8("no certificate"))));
  }

  @Test
  void identityCannotClaimAnotherOrganization() {
    assumeTrue(algorithm.isFabricEcdsa(), "Fabric checks this only for ECDSA certificates");
    assertRejected(
        "a certificate with the MSP ID of another trusted organization",
        hasOrganization(member),
        hasOrganization(member.withOrg(local.org())));
  }
}
