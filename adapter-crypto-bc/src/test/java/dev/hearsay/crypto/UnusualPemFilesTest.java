// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.pki.DraftCertificate;
import dev.hearsay.wire.der.PemBlock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Instant;
import java.util.List;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A refusal of unusual PEM files names the cause. */
final class UnusualPemFilesTest {
  private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

  @TempDir private Path directory;
  private final DraftCertificate root = DraftCertificate.root("root", NOW);

  private Throwable refusal(DraftCertificate leaf, DraftCertificate... bundle) {
    return refusal(leaf, DraftCertificate.write(directory, List.of(bundle)));
  }

  private Throwable refusal(DraftCertificate leaf, Path bundle) {
    Path chain = DraftCertificate.write(directory, leaf.chain());
    return catchThrowable(
        () -> BcCrypto.fromPem("shop", chain, leaf.writeKey(directory), bundle, () -> NOW));
  }

  @Test
  void expiredLeafWithoutASubject() {
    assertThat(refusal(root.leaf("").days(-9, -1), root))
        .hasMessageContainingAll(
            "the certificate 'localhost'", "expired at", "enroll localhost again");
  }

  @Test
  void rsaPssKey() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSASSA-PSS");
    generator.initialize(2048);
    KeyPair keys = generator.generateKeyPair();

    assertThat(refusal(root.leaf("leaf").keys(keys), root)).hasMessageContaining("RSA-PSS key");
    assertThat(refusal(root.intermediate("middle").keys(keys).leaf("leaf"), root))
        .hasMessageContainingAll("'middle'", "RSA-PSS key");
  }

  @Test
  void unsupportedCriticalExtension() {
    var leaf = root.leaf("leaf").with(new ASN1ObjectIdentifier("1.2.3.4"), DERNull.INSTANCE);

    assertThat(refusal(leaf, root)).hasMessageContaining("critical extension (1.2.3.4)");
  }

  @Test
  void version1Root() {
    assertThat(refusal(root.version1().leaf("leaf"), root))
        .hasMessageContainingAll("'root'", "version 1");
  }

  @Test
  void trustedCertificate() throws IOException, GeneralSecurityException {
    ByteArrayOutputStream der = new ByteArrayOutputStream();
    der.write(root.certificate().getEncoded());
    der.write(new DERSequence(new DERSequence(KeyPurposeId.id_kp_serverAuth)).getEncoded());
    Bytes pem = PemBlock.encode("TRUSTED CERTIFICATE", der.toByteArray());

    assertThat(refusal(root.leaf("leaf"), Files.write(directory.resolve("ca.pem"), pem.toArray())))
        .hasMessageContainingAll("TRUSTED CERTIFICATE", "openssl x509");
  }

  @Test
  void bundleThatContainsTheLeafInsteadOfItsCa() {
    var leaf = root.leaf("leaf");

    assertThat(refusal(leaf, leaf))
        .hasMessageContainingAll("is itself in the CA bundle", "put that CA in");
  }
}
