// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.node;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.msp.MspFolder;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.pki.TestAuthority;
import dev.hearsay.wire.der.PemBlock;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every CRL in a node's own files revokes the certificates that it lists, and no others. */
class LocalCrlsTest {
  private static final OrgId ORG = new OrgId("Org1MSP");

  private final UnusualCa ca = UnusualCa.root();
  @TempDir private Path temporary;

  /** The parts of a file: certificates, text, and CRLs in either encoding. */
  private Bytes content(String parts, BigInteger serial) {
    Bytes pem = ca.crl(serial).pem();
    Bytes other = ca.crl(BigInteger.TEN).pem();
    Map<String, Bytes> encodings =
        Map.of(
            "ca", ca.certificate(),
            "text", Bytes.utf8("0 entries were added\n"),
            "pem", pem,
            "der", PemBlock.first(pem).orElseThrow().content(),
            "other", other,
            "otherDer", PemBlock.first(other).orElseThrow().content(),
            "wrongId", ca.crl(serial).authority(new AuthorityKeyIdentifier(new byte[] {1})).pem(),
            "noId", ca.crl(serial).authority(null).pem(),
            "forged", ca.crl(serial).forged().pem(),
            "damaged", PemBlock.encode("X509 CRL", new byte[] {1}));
    return Bytes.concat(
        Splitter.on(' ')
            .splitToStream(parts)
            .map(part -> requireNonNull(encodings.get(part)))
            .toList());
  }

  private static void write(Path file, Bytes content) throws IOException {
    Files.createDirectories(file.getParent());
    Files.write(file, content.toArray());
  }

  private IdentityVerdict verdict(CryptoAdapter crypto) {
    return crypto.service().validate(ca.member(ORG).identity().identity());
  }

  private static void assertRevoked(IdentityVerdict verdict) {
    assertThat(verdict)
        .isInstanceOfSatisfying(
            IdentityVerdict.Refused.class,
            refused -> assertThat(refused.reason()).isEqualTo(Rejection.REVOKED_IDENTITY));
  }

  /** Returns a node that trusts the CA's clients. */
  private NodeFolder nodeWithMsp() throws IOException {
    NodeFolder folder = new NodeFolder(temporary);
    Path msp = folder.peer(0).mspFolder();
    write(msp.resolve("cacerts/unusual.pem"), ca.certificate());
    Path config = msp.resolve("config.yaml");
    Files.writeString(config, Files.readString(config).replaceAll(" *Certificate:.*\\R", ""));
    return folder;
  }

  @ParameterizedTest
  @CsvSource({
    "crls/all.pem, other pem",
    "crls/all.pem, other der",
    "crls/all.pem, other otherDer der",
    "crls/all.pem, other damaged noId",
    "crls/all.pem, wrongId",
    "crls/2027/01/new.crl, der",
    "crls/2027/new.pem, text noId text",
    "cacerts/unusual.pem, ca pem"
  })
  void crlInAnMspDirectoryApplies(String name, String parts) throws IOException {
    NodeFolder folder = nodeWithMsp();
    Path file = folder.peer(0).mspFolder().resolve(name);

    write(file, content(parts, BigInteger.TWO));
    assertThat(verdict(folder.crypto())).isInstanceOf(IdentityVerdict.Valid.class);

    write(file, content(parts, UnusualCa.MEMBER_SERIAL));
    assertRevoked(verdict(folder.crypto()));
  }

  @ParameterizedTest
  @CsvSource({
    "crls/old/a.pem, other forged, revokes nothing",
    "crls/a.pem, other damaged, is damaged",
    "crls/old/README, text, skipped"
  })
  void unusableCrlIsOnlyReported(String name, String parts, String warning) throws IOException {
    NodeFolder folder = nodeWithMsp();
    Path file = folder.peer(0).mspFolder().resolve(name);
    write(file, content(parts, UnusualCa.MEMBER_SERIAL));

    try (LogCapture log = new LogCapture("dev.hearsay.crypto")) {
      assertThat(verdict(folder.crypto())).isInstanceOf(IdentityVerdict.Valid.class);
      assertThat(log.lines())
          .filteredOn(line -> line.contains(file.toString()))
          .singleElement()
          .asString()
          .contains(warning);
    }
  }

  @Test
  void runningNodeWatchesTheSubdirectoriesOfCrls() throws IOException {
    NodeFolder folder = nodeWithMsp();
    Path msp = folder.peer(0).mspFolder();
    Path file = msp.resolve("crls/2027/new.pem");
    write(file, content("pem", BigInteger.TWO));
    write(msp.resolve("crls/..data/copy.pem"), content("pem", BigInteger.TWO));

    assertThat(MspFolder.files(msp, msp.resolve("keystore")))
        .filteredOn(each -> each.startsWith(msp.resolve("crls")))
        .containsExactly(file);
  }

  @ParameterizedTest
  @CsvSource({"ca pem, UTF-8", "other ca noId, UTF-8", "ca pem, UTF-16"})
  void crlInACaBundleApplies(String parts, Charset charset) throws IOException {
    TestAuthority own = new TestAuthority(temporary, "shop");
    TestAuthority.Issued node = own.issue("node", "localhost");
    Path bundle = temporary.resolve("bundle.pem");
    Supplier<CryptoAdapter> crypto =
        () -> BcCrypto.fromPem(ORG.mspId(), node.certificate(), node.key(), bundle).adapter();

    Files.writeString(
        bundle, Files.readString(own.root()) + content(parts, BigInteger.TWO).toUtf8(), charset);
    assertThat(verdict(crypto.get())).isInstanceOf(IdentityVerdict.Valid.class);

    Files.writeString(
        bundle,
        Files.readString(own.root()) + content(parts, UnusualCa.MEMBER_SERIAL).toUtf8(),
        charset);
    assertRevoked(verdict(crypto.get()));
  }
}
