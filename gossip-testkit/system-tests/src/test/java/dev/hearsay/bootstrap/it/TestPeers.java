// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.it;

import dev.hearsay.crypto.generate.CertificateRequest;
import dev.hearsay.crypto.generate.CryptoGenerator;
import dev.hearsay.crypto.generate.GeneratedNetwork;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.crypto.generate.GeneratedNetwork.Organization;
import dev.hearsay.crypto.generate.GeneratorSettings;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.generate.KeyPairs;
import dev.hearsay.crypto.generate.OrganizationPlan;
import dev.hearsay.crypto.msp.Role;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.domain.id.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** The node under test and the peers that connect to it, with valid and invalid keys. */
final class TestPeers {
  private static final Duration FOUR_MINUTES = Duration.ofMinutes(4);

  private final Path folder;
  private final SignatureProvider provider;
  private final GeneratedNetwork network;
  private final Instant now = Instant.now();

  TestPeers(Path folder, SignatureProvider provider) {
    this.folder = folder;
    this.provider = provider;
    this.network =
        new CryptoGenerator(Clock.systemUTC())
            .generate(
                new GeneratorSettings(
                    folder.resolve("crypto"),
                    List.of(OrganizationPlan.of("Org1MSP", 4), OrganizationPlan.of("Org2MSP", 1)),
                    List.of(),
                    KeyAlgorithm.P256,
                    List.of()));
    revoke(member(3));
  }

  private Organization org1() {
    return network.peerOrganizations().getFirst();
  }

  private Member member(int number) {
    return org1().nodes().get(number);
  }

  /** The keys of the node under test. */
  Member node() {
    return member(0);
  }

  /** A peer of the same organization that sends valid messages. */
  SigningPeer valid() {
    return org1Member(member(1));
  }

  /** A peer of the same organization that sends invalid messages. */
  SigningPeer misbehaving() {
    return org1Member(member(2));
  }

  /** A peer of the same organization with a revoked certificate. */
  SigningPeer revoked() {
    return org1Member(member(3));
  }

  /** A peer with the keys of the node under test. */
  SigningPeer copyOfNode() {
    return org1Member(node());
  }

  private SigningPeer org1Member(Member member) {
    return SigningPeer.of(member, "Org1MSP", provider, now);
  }

  /** A peer of an organization that the node does not trust. */
  SigningPeer ofOtherOrganization() {
    return SigningPeer.of(otherOrganizationMember(), "Org2MSP", provider, now);
  }

  /** A peer that claims to belong to Org1, with a certificate of another organization. */
  SigningPeer ofForeignAuthority() {
    return SigningPeer.of(otherOrganizationMember(), "Org1MSP", provider, now);
  }

  private Member otherOrganizationMember() {
    return network.peerOrganizations().getLast().nodes().getFirst();
  }

  /** A peer of the same organization whose certificate expired a minute ago. */
  SigningPeer expired() {
    KeyPair keys =
        new KeyPairs(provider.bouncyCastle(), new SecureRandom()).generate(KeyAlgorithm.P256);
    Instant expiry = now.minus(Duration.ofMinutes(1));
    Certificate certificate =
        org1()
            .authorities()
            .identities()
            .issue(
                CertificateRequest.member(
                    "expired.org1",
                    Role.PEER,
                    KeyPairs.publicKey(keys),
                    now.minus(FOUR_MINUTES),
                    expiry));
    Path msp = folder.resolve("expired");
    copy(member(2).mspFolder(), msp);
    write(msp.resolve("signcerts/peer2.org1-cert.pem"), certificate.pem());
    write(msp.resolve("keystore/priv_sk"), KeyPairs.privatePem(keys));
    return SigningPeer.of(
        new Member("expired.org1", msp, member(2).tlsFolder()),
        "Org1MSP",
        provider,
        expiry.minusSeconds(1));
  }

  /** Adds a revocation list to the MSP folder of the node. */
  private void revoke(Member member) {
    Bytes pem = read(member.mspFolder().resolve("signcerts/" + member.name() + "-cert.pem"));
    Certificate certificate = Certificate.parsePem(pem).orElseThrow();
    write(
        node().mspFolder().resolve("crls/revoked.pem"),
        org1()
            .authorities()
            .identities()
            .revocationList(List.of(certificate.serial()), now.minus(FOUR_MINUTES)));
  }

  private static Bytes read(Path file) {
    try {
      return Bytes.wrap(Files.readAllBytes(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void write(Path file, Bytes content) {
    try {
      Files.createDirectories(file.resolveSibling(""));
      Files.write(file, content.toArray());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void copy(Path from, Path to) {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
