// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hearsay.domain.config.ChannelRules;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.policy.PolicyGroup;
import dev.hearsay.domain.policy.Principal.InRole;
import dev.hearsay.domain.policy.Principal.Role;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import dev.hearsay.wire.der.PemBlock;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/**
 * The part of {@link CryptoContract} about messages: the node's own identity and signatures, the
 * signatures of other members, and the readers of a channel (identities §2.1, §4 and §5).
 */
abstract class CryptoMessageContract extends CryptoRoleContract {

  /** A library makes every other signature with a high S value, so one of these would have it. */
  private static final int SIGNATURES = 40;

  // ---- what other nodes need from this node

  @Test
  void localIdentityHasFabricsFormat() {
    assertThat(node.crypto().self())
        .as("self() returns the PKI-ID, SerializedIdentity, organization and expiration time")
        .isEqualTo(self.validated());
    assertAccepted("its own identity", node.validates(self.identity()));
  }

  @Test
  void pkiIdIsTheHashOfTheMspIdAndTheCertificate() {
    TestMember stranger = newOrganization("Org9MSP").newMember(Role.PEER);
    for (TestMember each : List.of(self, member, stranger)) {
      assertThat(node.crypto().pkiIdOf(each.identity()))
          .as("pkiIdOf() hashes the MSP ID and the PEM certificate, even if they are not trusted")
          .contains(each.pkiId());
    }
    for (TestMember each : encodingsOf(member)) {
      if (node.crypto().validate(each.identity()) instanceof IdentityVerdict.Valid valid) {
        assertThat(
                List.of(
                    Optional.of(valid.identity().pkiId()), node.crypto().pkiIdOf(each.identity())))
            .as("a PKI-ID is computed from the certificate as it was received")
            .containsOnly(Optional.of(each.pkiId()));
      }
    }
  }

  @Test
  void otherNodesCanVerifyTheSignatures() {
    for (Bytes message : List.of(MESSAGE, Bytes.EMPTY, Buffers.view(MESSAGE), largeMessage())) {
      assertThat(self.key().hasSigned(message, node.crypto().sign(message)))
          .as("sign() makes a standard signature over all %d bytes", message.length())
          .isTrue();
    }
  }

  @Test
  void ownSignaturesHaveALowS() {
    assumeTrue(algorithm.hasLowS(), "the algorithm has no rule for S values");
    for (int i = 0; i < SIGNATURES; i++) {
      assertThat(self.key().hasForbiddenS(node.crypto().sign(Bytes.utf8("message " + i))))
          .withFailMessage("sign() makes signatures with a high S value, which other nodes reject")
          .isFalse();
    }
  }

  @Test
  void nodeDoesNotStartWithUnusableCredentials() {
    Function<TestMember, Answers> starts = identity -> starts(local, identity);
    Answers valid = starts.apply(self);
    assertRejected(
        "a local certificate that has expired",
        valid,
        starts.apply(self.with(same -> same.withValidity(TestCertificate.MEMBER_START, EARLIER))));
    assertRejected(
        "a local certificate that the local CA did not sign",
        valid,
        starts.apply(self.with(same -> same.withIssuerKey(algorithm.newKey()))));
    assertRejected(
        "a private key that does not match the local certificate", valid, startsWithWrongKey());
    assertRejected(
        "a local certificate that is revoked", valid, starts(local.revoking(self), self));
  }

  /** A remote adapter ignores the key file, and may sign with the right key all the same. */
  private Answers startsWithWrongKey() {
    TestNode started;
    try {
      started = newNode(local, self.sibling().withPem(self.pem()));
    } catch (RuntimeException refused) {
      return Answers.refusal("create()", refused);
    }
    return new Answers()
        .ask("create()", () -> !self.key().hasSigned(MESSAGE, started.crypto().sign(MESSAGE)));
  }

  private Answers starts(TestMsp msp, TestMember identity) {
    try {
      newNode(msp, identity);
      return new Answers().ask("create()", () -> true);
    } catch (RuntimeException refused) {
      return Answers.refusal("create()", refused);
    }
  }

  // ---- signatures of other members

  private Answers isAuthentic(SignedData signed) {
    return node.verifies(signed).and(node.reads(CHANNEL, signed)).and(node.counts(CHANNEL, signed));
  }

  /**
   * Forges the messages of the node itself too, because an adapter may take a shortcut for them.
   */
  private void assertNotAuthentic(
      String forgery, BiFunction<TestMember, SignedData, SignedData> forge) {
    for (TestMember author : List.of(member, local.newMember(Role.PEER), self)) {
      SignedData valid = author.sign(MESSAGE);
      assertRejected(forgery, isAuthentic(valid), isAuthentic(forge.apply(author, valid)));
    }
  }

  private static SignedData withSignature(SignedData signed, Bytes signature) {
    return new SignedData(signed.signer(), signed.data(), signature);
  }

  private static Bytes largeMessage() {
    return Bytes.wrap(new byte[(1 << 20) + 1]);
  }

  @Test
  void signatureCoversTheWholeMessage() {
    assertNotAuthentic(
        "a message that was changed after it was signed",
        (author, valid) ->
            new SignedData(valid.signer(), Damage.flipLastBit(MESSAGE), valid.signature()));
    assertNotAuthentic(
        "an empty message with the signature of another message",
        (author, valid) -> new SignedData(valid.signer(), Bytes.EMPTY, valid.signature()));
    SignedData large = member.sign(largeMessage());
    assertRejected(
        "a large message whose last byte was changed after it was signed",
        isAuthentic(large).and(isAuthentic(member.sign(Bytes.EMPTY))),
        isAuthentic(
            new SignedData(large.signer(), Damage.flipLastBit(large.data()), large.signature())));
  }

  @Test
  void signatureBelongsToItsAuthor() {
    assertNotAuthentic(
        "a message that another member signed",
        (author, valid) -> {
          SignedData ofSibling = author.sibling().sign(MESSAGE);
          assertAccepted("a member's message", isAuthentic(ofSibling));
          return withSignature(valid, ofSibling.signature());
        });
  }

  @Test
  void damagedSignatureIsRejected() {
    for (TestMember author : List.of(member, self)) {
      SignedData signed = author.sign(MESSAGE);
      Answers valid = isAuthentic(signed);
      for (Bytes damaged : Damage.toSignature(signed.signature())) {
        assertRejected(
            "a signature that is empty, truncated, extended or altered",
            valid,
            isAuthentic(withSignature(signed, damaged)));
      }
    }
  }

  @Test
  void ecdsaSignatureHasOnlyOneForm() {
    assumeTrue(algorithm.hasLowS(), "the algorithm has no rule for S values");
    assertNotAuthentic(
        "a signature with a high S value",
        (author, valid) -> withSignature(valid, author.key().withOtherS(valid.signature())));
    assertNotAuthentic(
        "a signature whose numbers are zero",
        (author, valid) -> withSignature(valid, Bytes.hex("3006020100020100")));
    assertNotAuthentic(
        "a signature whose first number exceeds the order of the curve",
        (author, valid) -> withSignature(valid, author.key().withLargerR(valid.signature())));
    assertNotAuthentic(
        "a signature that is not in canonical DER",
        (author, valid) -> withSignature(valid, Damage.withPaddedNumber(valid.signature())));
  }

  @Test
  void signatureUsesTheHashFamilyOfItsMsp() {
    assumeTrue(algorithm.isFabricEcdsa(), "only Fabric's ECDSA depends on the hash family");
    Supplier<Answers> isAuthentic = () -> isAuthentic(member.sign(MESSAGE));
    assertRejected(
        "a signature with SHA-256 from an MSP whose hash family is SHA3",
        askAfter(channel, isAuthentic),
        askAfter(channelWith(org.withSha3()), isAuthentic));
  }

  @Test
  void malformedIdentityIsRejected() {
    Bytes valid = member.identity().serialized();
    List<Bytes> malformed =
        List.of(
            Bytes.EMPTY,
            Bytes.hex("ffffff"),
            Bytes.hex("0affffffff07"),
            valid.slice(0, valid.length() / 2));
    Bytes signature = member.key().sign(MESSAGE);
    for (Bytes bytes : malformed) {
      PeerIdentity identity = new PeerIdentity(bytes);
      assertRejected(
          "bytes that are not an identity",
          identifies(member.identity(), signature),
          identifies(identity, signature));
    }
    for (Bytes pem : List.of(Bytes.EMPTY, PemBlock.encode(PemBlock.CERTIFICATE, Asn1.sequence()))) {
      assertNoMember("an identity without a certificate", member.withPem(pem));
    }
    for (Bytes der : Damage.throughout(member.certificate().der(), 40)) {
      PeerIdentity damaged = member.with(same -> same.withEncoding(der)).identity();
      node.validates(damaged).assertRejected("a damaged certificate");
      identifies(damaged, signature).assertAnswered("a damaged certificate");
    }
  }

  private Answers identifies(PeerIdentity identity, Bytes signature) {
    return node.validates(identity)
        .and(isAuthentic(new SignedData(identity, MESSAGE, signature)))
        .ask("pkiIdOf()", () -> node.crypto().pkiIdOf(identity).isPresent())
        .ask("orgOf()", () -> node.advisor().orgOf(identity).isPresent());
  }

  @Test
  void adapterIsThreadSafe() {
    MessageCryptoService crypto = node.crypto();
    Concurrently.run(thread -> {
      TestMember author = org.newMember(Role.PEER);
      PeerIdentity identity = author.identity();
      String text = ("message " + thread).repeat(2_000);
      Bytes message = Bytes.utf8(text);
      Bytes signature = author.key().sign(message);
      Bytes block = unsignedBlock(transaction(CHANNEL, text)).signedBy(orderer).encode();
      for (int round = 0; round < 10; round++) {
        new Answers()
            .ask("sign()", () -> self.key().hasSigned(message, crypto.sign(message)))
            .ask("pkiIdOf()", () -> crypto.pkiIdOf(identity).equals(Optional.of(author.pkiId())))
            .ask(
                "verifyByChannel()",
                () -> crypto.verifyByChannel(CHANNEL, identity, signature, message))
            .askVerdict("verifyBlock()", () -> crypto.verifyBlock(CHANNEL, NUMBER, block))
            .assertAccepted("valid input on several threads");
      }
    });
  }

  // ---- readers

  private void assertNoReader(
      String forgery, TestMember reader, TestChannel valid, TestChannel changed) {
    Supplier<Answers> reads = () -> node.reads(CHANNEL, reader.sign(MESSAGE));
    assertRejected(forgery, askAfter(valid, reads), askAfter(changed, reads));
  }

  @Test
  void readerMustSatisfyTheReadersPolicy() {
    for (TestMember reader : List.of(member, self)) {
      assertNoReader(
          "a reader whose role the Readers policy does not allow",
          reader,
          channel.withReaders(signedBy(new InRole(reader.org(), Role.PEER))),
          channel.withReaders(signedBy(new InRole(reader.org(), Role.ADMIN))));
    }
    assertNoReader(
        "a reader whose organization the Readers policy does not allow",
        member,
        channel.withReaders(signedBy(new InRole(org.org(), Role.MEMBER))),
        channel.withReaders(signedBy(new InRole(local.org(), Role.MEMBER))));
    assertNoReader(
        "a reader of a channel that has no Readers policy",
        member,
        channel,
        channel.withGroup(ChannelRules.APPLICATION, PolicyGroup.EMPTY));
  }

  @Test
  void clientIsNoReaderOfAChannelForPeers() {
    node.join(channel.withReaders(signedBy(new InRole(org.org(), Role.PEER))));
    TestMember client = member.with(valid -> valid.withUnits("client"));
    assertRejected(
        "a client as a reader of a channel that only peers may read",
        node.reads(CHANNEL, member.sign(MESSAGE)),
        node.reads(CHANNEL, client.sign(MESSAGE)));
  }

  @Test
  void ordererIsNoReader() {
    assertNoReader(
        "a member of an orderer organization as a reader",
        orderer,
        TestChannel.of(CHANNEL, List.of(local, ordererOrg), List.of(ordererOrg)),
        TestChannel.of(CHANNEL, List.of(local), List.of(ordererOrg)));
  }

  @Test
  void foreignAuthorMustBeAReader() {
    Supplier<Answers> verifies = () -> node.verifies(member.sign(MESSAGE));
    assertRejected(
        "a message from a member of another organization who may not read any channel",
        askAfter(channel, verifies),
        askAfter(channel.withReaders(signedBy(new InRole(org.org(), Role.ADMIN))), verifies));
    node.join(channel.withId(OTHER_CHANNEL));
    assertAccepted("a message from a member who may read one of two channels", verifies.get());
  }

  @Test
  void localMspHasTheLastWordOnLocalMembers() {
    TestMember colleague = local.newMember(Role.PEER);
    Function<TestMsp, Answers> isValidWith =
        msp -> {
          TestNode joined = newNode(msp, self);
          joined.join(channel);
          return joined.validates(colleague.identity());
        };
    assertRejected(
        "a member whom the local MSP has revoked, although a channel has not",
        isValidWith.apply(local),
        isValidWith.apply(local.revoking(colleague)));
  }
}
