// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static dev.hearsay.testkit.contracts.TestBlock.HEADER;
import static dev.hearsay.testkit.contracts.TestBlock.METADATA;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.policy.Principal.InRole;
import dev.hearsay.domain.policy.Principal.Role;
import dev.hearsay.domain.port.LedgerCrypto;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/**
 * The part of {@link CryptoContract} about caches: an answer must not be reused for a question that
 * only looks the same. A faulty cache fails many other tests too, but these tests name the cause.
 */
abstract class CryptoCacheContract extends CryptoBlockContract {

  // ---- two channels at the same time

  /**
   * Asks the same question in two channels in turn, without any update that could clear a cache.
   */
  private void assertPerChannel(
      String forgery,
      TestChannel allowing,
      TestChannel forbidding,
      Function<ChannelId, Answers> ask) {
    node.join(allowing);
    node.join(forbidding.withId(OTHER_CHANNEL));
    for (int round = 0; round < 2; round++) {
      assertRejected(
          forgery
              + ", even after accepting it in another channel (is the channel in the cache key?)",
          ask.apply(CHANNEL),
          ask.apply(OTHER_CHANNEL));
    }
  }

  private TestBlock blockOf(ChannelId id) {
    return unsignedBlock(transaction(id, "pay 100"));
  }

  @Test
  void eachChannelAppliesItsOwnPolicies() {
    SignedData signed = member.sign(MESSAGE);
    assertPerChannel(
        "a reader that a channel's Readers policy excludes",
        channel,
        channel.withReaders(signedBy(new InRole(org.org(), Role.ADMIN))),
        id -> node.reads(id, signed));
    assertPerChannel(
        "an orderer that a channel's BlockValidation policy excludes",
        channel,
        channel.withBlockValidation(signedBy(new InRole(ordererOrg.org(), Role.ADMIN))),
        id -> node.verifiesSignatures(id, blockOf(id).signedBy(orderer)));
  }

  @Test
  void eachChannelAppliesItsOwnCrls() {
    SignedData signed = member.sign(MESSAGE);
    assertAccepted("a member that no channel has revoked", node.validates(signed.signer()));
    assertPerChannel(
        "a member that a channel has revoked",
        channel,
        channelWith(org.revoking(member)),
        id -> node.reads(id, signed).and(node.counts(id, signed)));
    Bytes header = unsignedBlock().signedBy(orderer).encode(HEADER, METADATA);
    assertPerChannel(
        "the header of an orderer that a channel has revoked",
        channel,
        TestChannel.of(CHANNEL, List.of(local, org), List.of(ordererOrg.revoking(orderer))),
        id -> node.verifiesHeader(id, NUMBER, header));
  }

  @Test
  void eachChannelAssignsItsOwnRoles() {
    TestMember admin = org.newMember(Role.CLIENT);
    assertPerChannel(
        "as an administrator a member that a channel does not list",
        channelWith(org.withAdmin(admin)),
        channel,
        id -> node.matches(id, admin, new InRole(org.org(), Role.ADMIN)));
  }

  @Test
  void eachChannelNumbersItsOwnConsenters() {
    needs(CryptoFeature.BFT_CONSENTERS);
    assertPerChannel(
        "a consenter number that belongs to another orderer in a channel",
        channel.withConsenters(orderer),
        channel.withConsenters(orderer.sibling()),
        id -> node.verifiesSignatures(id, blockOf(id).signedAs(1, orderer)));
  }

  // ---- similar inputs

  @Test
  void validIdentityDoesNotVouchForALookalike() {
    assertNoMember(
        "a forged certificate with the issuer, name, serial and key of one that it has validated"
            + " (is the whole identity the cache key?)",
        member.with(valid -> valid.withIssuerKey(algorithm.newKey())));
  }

  @Test
  void validBlockDoesNotVouchForItsHeader() {
    TestBlock block = unsignedBlock();
    assertRejected(
        "an unsigned block with the header of a block that it has verified (is the whole block the"
            + " cache key?)",
        node.verifiesSignatures(CHANNEL, block.signedBy(orderer)),
        node.verifiesSignatures(CHANNEL, block));
  }

  @Test
  void oneMethodDoesNotVouchForAnother() {
    TestBlock valid = unsignedBlock().signedBy(orderer);
    Bytes unsigned = valid.withSignatures(List.of()).encode();
    Bytes changed = valid.withTransactions(transaction(CHANNEL, "pay 900")).encode();
    LedgerCrypto.of(node.crypto()).verifyContent(CHANNEL, NUMBER, unsigned);
    LedgerCrypto.of(node.crypto()).verifyHeader(CHANNEL, NUMBER, changed);
    for (Bytes forged : List.of(unsigned, changed)) {
      assertRejected(
          "a block of which only verifyContent() or only verifyHeader() approves (do the methods"
              + " share a cache?)",
          node.verifiesBlock(CHANNEL, NUMBER, valid.encode()),
          node.verifiesBlock(CHANNEL, NUMBER, forged));
    }
  }

  // ---- updates

  @Test
  void updateOfACrlTakesEffect() {
    assertNoMember(
        "a member after an update that only changes a serial number in a CRL (does an MSP or"
            + " verdict outlive its configuration?)",
        member,
        org.revoking(org.newMember(Role.PEER)),
        org.revoking(member));
  }

  @Test
  void eachConfigurationHasItsOwnVerifier() {
    Bytes block = unsignedBlock().signedBy(orderer).encode();
    TestChannel replaced = TestChannel.of(CHANNEL, List.of(local), List.of(org));
    Function<ChannelConfig, Answers> verifies =
        config ->
            new Answers()
                .askVerdict(
                    "verifierOf().verifyBlock()",
                    () -> node.verifierOf(config).verifyBlock(CHANNEL, NUMBER, block));
    assertRejected(
        "a block of an orderer that only an earlier argument of verifierOf() lists (is the verifier"
            + " cached per channel?)",
        verifies.apply(channel.config(1)),
        verifies.apply(replaced.config(2)));
  }
}
