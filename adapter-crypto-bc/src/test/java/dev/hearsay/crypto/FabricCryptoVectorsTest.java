// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.crypto.fixture.FabricCryptoVectors;
import dev.hearsay.crypto.fixture.FabricCryptoVectors.Entry;
import dev.hearsay.crypto.fixture.Providers;
import dev.hearsay.crypto.fixture.TestOrg;
import dev.hearsay.crypto.msp.Msp;
import dev.hearsay.crypto.msp.Role;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import dev.hearsay.wire.config.ConfigBlocks;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.ThrowingConsumer;

/**
 * Compares the results of this module with those of Fabric's own code, for a peer of Org1 in a
 * channel of Org1, Org2 and OrdererMSP, which a genesis block of Fabric configures.
 *
 * <p>There is one intended difference: Fabric ignores bytes after the DER sequence of a signature
 * and additional elements in it; here such signatures are rejected.
 */
final class FabricCryptoVectorsTest {

  private static final Set<String> STRICTER = Set.of("trailing-byte", "third-integer");
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");

  private final TrustRegistry trust = trust();
  private final MessageCryptoService service =
      new BcMessageCryptoService(new TestOrg("TesterMSP").signer("peer0", Role.PEER), trust);

  private static TrustRegistry trust() {
    Msp own = Msp.of(FabricCryptoVectors.msp("Org1MSP"), Providers.AUTO);
    TrustRegistry trust =
        new TrustRegistry(
            own, List.of(), Providers.AUTO, 100, /* self= */ null, /* isFromPem= */ false);
    Bytes genesis = FabricCryptoVectors.entry("blocks").list("real").getFirst().base64("block");
    trust.accept(ConfigBlocks.read(genesis).orElseThrow());
    return trust;
  }

  @TestFactory
  Stream<DynamicTest> pkiIdsAreThoseOfFabric() {
    return tests(
        FabricCryptoVectors.list("identities"),
        entry ->
            assertThat(service.pkiIdOf(FabricCryptoVectors.identity(entry)))
                .contains(new PkiId(entry.hex("pki_id_hex"))));
  }

  @TestFactory
  Stream<DynamicTest> identitiesAreValidatedAsInFabric() {
    return tests(
        FabricCryptoVectors.list("identities"),
        entry -> {
          IdentityVerdict verdict = service.validate(FabricCryptoVectors.identity(entry));
          assertThat(verdict instanceof IdentityVerdict.Valid)
              .as(verdict.toString())
              .isEqualTo(entry.flag("valid"));
        });
  }

  @TestFactory
  Stream<DynamicTest> expirationIsReadAsInFabricButNotValidated() {
    return tests(
        FabricCryptoVectors.list("identities").stream()
            .filter(entry -> entry.has("expires_at"))
            .toList(),
        entry -> {
          ValidatedIdentity identity = valid(FabricCryptoVectors.identity(entry));
          assertThat(identity.expiresAt()).isEqualTo(Instant.parse(entry.text("expires_at")));
          assertThat(identity.isExpiredAt(FabricCryptoVectors.madeAt()))
              .isEqualTo(entry.text("name").equals("expired"));
        });
  }

  @TestFactory
  Stream<DynamicTest> organizationsAreDeterminedAsInFabric() {
    BcSecurityAdvisor advisor = new BcSecurityAdvisor(trust);
    return tests(
        FabricCryptoVectors.list("identities"),
        entry ->
            assertThat(advisor.orgOf(FabricCryptoVectors.identity(entry)))
                .isEqualTo(
                    Optional.of(entry.text("org")).filter(org -> !org.isEmpty()).map(OrgId::new)));
  }

  @TestFactory
  Stream<DynamicTest> onlySignaturesWithCanonicalEncodingAreAccepted() {
    Entry vectors = FabricCryptoVectors.entry("signatures");
    ValidatedIdentity signer = valid(FabricCryptoVectors.identity(vectors.text("signer")));
    return tests(
        vectors.list("cases"),
        entry ->
            assertThat(service.verify(signer, entry.base64("signature"), vectors.base64("message")))
                .isEqualTo(entry.flag("ok") && !STRICTER.contains(entry.text("name"))));
  }

  @TestFactory
  Stream<DynamicTest> signaturesOfFabricPeersAreValid() {
    return tests(
        FabricCryptoVectors.list("messages"),
        entry -> {
          PeerIdentity signer = FabricCryptoVectors.identity(entry.text("signer"));
          Bytes signature = entry.base64("signature");
          Bytes payload = entry.base64("payload");
          assertThat(service.verify(valid(signer), signature, payload)).isTrue();
          assertThat(service.verifyByChannel(CHANNEL, signer, signature, payload)).isTrue();
          if (entry.has("secret_payload")) {
            assertThat(
                    service.verify(
                        valid(signer),
                        entry.base64("secret_signature"),
                        entry.base64("secret_payload")))
                .isTrue();
          }
        });
  }

  @TestFactory
  Stream<DynamicTest> blocksAreVerifiedAsInFabric() {
    return tests(
        FabricCryptoVectors.entry("blocks").list("verify_block"),
        entry -> {
          BlockVerdict verdict =
              service.verifyBlock(
                  ChannelId.of(entry.text("channel")),
                  entry.number("claimed_seq"),
                  entry.base64("block"));
          assertThat(verdict instanceof BlockVerdict.Valid)
              .as(verdict.toString())
              .isEqualTo(entry.flag("ok"));
        });
  }

  private ValidatedIdentity valid(PeerIdentity identity) {
    return switch (service.validate(identity)) {
      case IdentityVerdict.Valid valid -> valid.identity();
      case IdentityVerdict.Refused refused -> throw new AssertionError(refused.toString());
    };
  }

  private static Stream<DynamicTest> tests(List<Entry> entries, ThrowingConsumer<Entry> check) {
    return DynamicTest.stream(entries.stream(), entry -> entry.text("name"), check);
  }
}
