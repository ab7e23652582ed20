// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.msp.KeyFile;
import dev.hearsay.crypto.msp.MspConfigYaml;
import dev.hearsay.crypto.msp.MspPart;
import dev.hearsay.crypto.signature.HashFamily;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.pki.TlsFileReader;
import dev.hearsay.wire.der.Der;
import dev.hearsay.wire.der.PemBlock;
import dev.hearsay.wire.der.PemFile;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.junit.jupiter.params.provider.MethodSource;

/** Fuzzes the readers of files with keys and certificates, and of an MSP's config.yaml. */
class KeyFileFuzzTest {
  private static final AllocationLimit LIMIT = new AllocationLimit(64, 4 << 20);
  private static final AllocationLimit YAML_LIMIT = new AllocationLimit(200, 8 << 20);
  private static final SampleMsp MSP = new SampleMsp();

  static Stream<byte[]> seeds() {
    byte[] pkcs8 = MSP.privateKey.toArray();
    byte[] sec1 = Der.content(Der.children(pkcs8, Der.SEQUENCE).get(2), 4).orElseThrow();
    String key = PemBlock.encode("PRIVATE KEY", pkcs8).toUtf8();
    String certificate = MSP.certificate.pem().toUtf8();
    return Stream.of(
        pkcs8,
        sec1,
        MSP.certificate.encoded().toArray(),
        SampleMsp.nestedBer(10),
        (key + "text\n" + certificate).replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8),
        key.replaceFirst("\n", "\nProc-Type: 4,ENCRYPTED\n").getBytes(StandardCharsets.UTF_16),
        MSP.configYaml.toArray(),
        """
        OrganizationalUnitIdentifiers:
          - &unit {Certificate: "cacerts/ca.pem", OrganizationalUnitIdentifier: !!str unit}
        NodeOUs: {Enable: !!bool true, PeerOUIdentifier: *unit, AdminOUIdentifier: {<<: *unit}}
        """
            .getBytes(StandardCharsets.UTF_8));
  }

  @MethodSource("seeds")
  @FuzzTest
  void fileIsReadOrRejected(byte[] input) {
    Bytes file = Bytes.wrap(input);
    LIMIT.check("certificates", input.length, () -> certificates(file));
    LIMIT.check("key", input.length, () -> key(file));
    LIMIT.check("key in DER", input.length, () -> decode(new KeyFile("key", file)));
    YAML_LIMIT.check("config.yaml", input.length, () -> configYaml(file));

    List<byte[]> elements = Der.children(input, Der.SEQUENCE);
    if (!elements.isEmpty()) {
      assertThat(Der.constructed(Der.SEQUENCE, elements)).isEqualTo(input);
    }
    Bytes encoded = PemBlock.encode("DATA", input);
    assertThat(PemBlock.only(encoded)).contains(new PemBlock("DATA", false, file));
    assertThat(PemFile.blocks(encoded)).containsExactly(new PemBlock("DATA", false, file));
  }

  static void certificates(Bytes file) {
    try {
      TlsFileReader.parse(file);
    } catch (CertificateException rejected) {
      // documented
    }
  }

  static void key(Bytes file) {
    try {
      decode(KeyFile.of(new MspPart("key", file)));
    } catch (CryptoConfigurationException rejected) {
      // documented
    }
  }

  private static void decode(KeyFile file) {
    SubjectPublicKeyInfo certified = MSP.certificate.publicKey();
    file.decode(certified)
        .ifPresent(key -> SampleMsp.PROVIDER.signingKey(key, certified, HashFamily.SHA2));
  }

  /** The paths in the file are not opened, so the fuzzer cannot reach this machine's files. */
  static void configYaml(Bytes file) {
    try {
      MspConfigYaml.parse(
          new MspPart("config.yaml", file),
          path -> MspPart.NONE,
          path -> new MspPart(path, Bytes.utf8("certificate")));
    } catch (CryptoConfigurationException rejected) {
      // documented
    }
  }
}
