// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pki;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.pki.TestAuthority.Issued;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** TLS certificates and keys are read from files as tools write them and people save them. */
@Tag("slow")
class KeyFormatsTest {

  @TempDir Path folder;
  private TestAuthority authority;

  @BeforeEach
  void createAuthority() {
    authority = new TestAuthority(folder, "authority");
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "ML_DSA")
  void keysAreReadInTheFormatsOfOpenssl(KeyType type) throws IOException {
    Issued pkcs8 = authority.issue(type, "node");
    PrivateKey key = read(pkcs8);
    // SEC 1 for EC, PKCS #1 for RSA; Ed25519 has PKCS #8 only
    Path traditional = write("traditional.key", TestAuthority.pem(key), StandardCharsets.US_ASCII);

    assertThat(read(new Issued(pkcs8.certificate(), traditional))).isEqualTo(key);
  }

  @Test
  void otherBlocksAndTextAreSkipped() throws IOException {
    Issued files = authority.issue("node");
    PrivateKey key = read(files);
    String parameters =
        "-----BEGIN EC PARAMETERS-----\nBggqhkjOPQMBBw==\n-----END EC PARAMETERS-----\n";
    String attributes = "Bag Attributes\n    localKeyID: 01 02\nKey Attributes: <No Attributes>\n";
    Path both =
        write(
            "both.pem",
            parameters
                + attributes
                + TestAuthority.pem(key)
                + attributes
                + Files.readString(files.certificate()),
            StandardCharsets.US_ASCII);

    assertThat(read(new Issued(both, both))).isEqualTo(key);
  }

  @Test
  void filesSavedOnWindowsAreRead() throws IOException {
    Issued files = authority.issue("node");
    PrivateKey key = read(files);
    String text =
        "\uFEFF"
            + (TestAuthority.pem(key) + Files.readString(files.certificate()))
                .replace("\n", "\r\n");

    for (Charset charset :
        new Charset[] {
          StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE
        }) {
      Path saved = write(charset.name(), text, charset);
      assertThat(read(new Issued(saved, saved))).as("%s", charset).isEqualTo(key);
    }
  }

  @Test
  void certificatesAreReadInDerToo() throws IOException {
    Issued files = authority.issue("node");
    Path root = Files.write(folder.resolve("root.der"), authority.rootDer().toArray());

    assertThat(PemSslContext.of(files.certificate(), files.key(), List.of(root))).isNotNull();
  }

  private Path write(String name, String text, Charset charset) throws IOException {
    return Files.writeString(folder.resolve(name), text, charset);
  }

  private static PrivateKey read(Issued files) {
    return TlsFileReader.certifiedKey(files.certificate(), files.key()).key();
  }
}
