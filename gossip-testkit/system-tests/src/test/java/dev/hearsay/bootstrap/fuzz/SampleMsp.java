// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.fuzz;

import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.crypto.generate.CertificateAuthority;
import dev.hearsay.crypto.generate.CertificateRequest;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.msp.MspConfiguration;
import dev.hearsay.crypto.msp.MspFolder;
import dev.hearsay.crypto.msp.MspPart;
import dev.hearsay.crypto.msp.ParsedIdentity;
import dev.hearsay.crypto.msp.Role;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.fixtures.SampleNetwork;
import dev.hearsay.wire.der.Der;
import dev.hearsay.wire.der.PemBlock;
import dev.hearsay.wire.der.PemFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The cryptography of a peer, and valid and hostile variants of what its organization issues. */
final class SampleMsp {
  static final OrgId ORG = new OrgId("Org1MSP");
  static final SignatureProvider PROVIDER = SignatureProvider.select(ProviderPreference.AUTO);
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final byte[] EMPTY_SEQUENCE = sequence();

  /** Positions in a TBSCertificate. */
  static final int SIGNATURE_ALGORITHM = 2;

  static final int ISSUER = 3;
  static final int SUBJECT = 5;
  static final int PUBLIC_KEY = 6;
  static final int EXTENSIONS = 7;

  final BcCrypto crypto;
  final MspConfiguration configuration;
  final CertificateAuthority ca;
  final Certificate certificate;
  final Bytes privateKey;
  final Bytes configYaml;

  /**
   * Generates an organization. Its files are deleted again, because a fuzz target has no cleanup.
   */
  SampleMsp() {
    try {
      Path directory = Files.createTempDirectory("msp");
      Clock clock = Clock.fixed(NOW, ZoneOffset.UTC);
      SampleNetwork network =
          new SampleNetwork(
              directory, clock, KeyAlgorithm.P256.algorithm(), ChannelLevel.V1_4_3, 1);
      Path msp = network.peer(0).mspFolder();
      MspFolder member = MspFolder.member(msp, ORG.mspId());
      crypto = BcCrypto.open(CryptoSettings.of(msp, ORG.mspId()), PROVIDER, NOW);
      configuration = member.configuration();
      ca = network.authority();
      certificate = Certificate.parsePem(member.certificate().content()).orElseThrow();
      privateKey = member.keys().getFirst().key();
      configYaml = PemFile.read(msp.resolve("config.yaml"));
      try (Stream<Path> files = Files.walk(directory)) {
        for (Path file : files.toList().reversed()) {
          Files.delete(file);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  CertificateRequest request(String commonName) {
    return CertificateRequest.member(
        commonName, Role.PEER, certificate.publicKey(), NOW, NOW.plusSeconds(60));
  }

  Bytes crl(int entries) {
    return ca.revocationList(
        LongStream.range(0, entries).mapToObj(BigInteger::valueOf).toList(), NOW);
  }

  /** The peer's certificate with one field replaced, which invalidates its signature. */
  byte[] withField(int position, byte[] field) {
    return withField(certificate, position, field);
  }

  static byte[] withField(Certificate original, int position, byte[] field) {
    List<byte[]> parts = Der.children(original.encoded().toArray(), Der.SEQUENCE);
    List<byte[]> fields = new ArrayList<>(Der.children(parts.getFirst(), Der.SEQUENCE));
    fields.set(position, field);
    return sequence(
        Der.constructed(Der.SEQUENCE, fields), fields.get(SIGNATURE_ALGORITHM), parts.get(2));
  }

  /** The peer's certificate with a single extension, whose OID is 2.5.29.{@code number}. */
  byte[] withExtension(int number, byte[] value) {
    byte[] id = {6, 3, 0x55, 0x1d, (byte) number};
    return withField(
        EXTENSIONS, Der.constructed(0xa3, List.of(sequence(sequence(id, Der.octetString(value))))));
  }

  byte[] withSignature(byte[] signature) {
    return certificate.withSignature(Bytes.wrap(signature)).orElseThrow().encoded().toArray();
  }

  /** The organization's configuration with more intermediate CAs and CRLs. */
  MspConfiguration with(List<Bytes> intermediates, List<Bytes> crls) {
    return new MspConfiguration(
        configuration.mspId(),
        new MspConfiguration.Authorities(configuration.authorities().roots(), parts(intermediates)),
        configuration.tlsAuthorities(),
        configuration.admins(),
        parts(crls),
        configuration.units(),
        configuration.hashes());
  }

  private static List<MspPart> parts(List<Bytes> contents) {
    return contents.stream().map(content -> new MspPart("part", content)).toList();
  }

  static PeerIdentity identity(byte[] certificate) {
    return ParsedIdentity.of(ORG, pem(certificate)).identity();
  }

  static Bytes pem(byte[] certificate) {
    return PemBlock.encode(PemBlock.CERTIFICATE, certificate);
  }

  static byte[] sequence(byte[]... elements) {
    return Der.constructed(Der.SEQUENCE, List.of(elements));
  }

  static byte[] repeated(int tag, int count, String hex) {
    return Der.constructed(tag, Collections.nCopies(count, Bytes.hex(hex).toArray()));
  }

  /** Sequences within each other, with definite lengths. */
  static byte[] nested(int depth) {
    byte[] value = EMPTY_SEQUENCE;
    for (int level = 1; level < depth; level++) {
      value = sequence(value);
    }
    return value;
  }

  /** Sequences within each other, with BER's indefinite lengths. */
  static byte[] nestedBer(int depth) {
    return Bytes.hex("3080".repeat(depth) + "0000".repeat(depth)).toArray();
  }
}
