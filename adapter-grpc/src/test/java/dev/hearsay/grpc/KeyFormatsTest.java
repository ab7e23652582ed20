// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.wire.tls.PemSslContext;
import dev.hearsay.wire.tls.TlsFileReader;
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
  @EnumSource
  void keysAreReadInTheFormatsOfOpenssl(KeyType type) throws IOException {
    TransportSecurity.KeyFiles pkcs8 = authority.issue(type, "node");
    PrivateKey key = read(pkcs8);
    // SEC 1 for EC, PKCS #1 for RSA; Ed25519 has PKCS #8 only
    Path traditional = write("traditional.key", TestAuthority.pem(key), StandardCharsets.US_ASCII);

    assertThat(read(new TransportSecurity.KeyFiles(pkcs8.certificate(), traditional)))
        .isEqualTo(key);
  }

  @Test
  void otherBlocksAndTextAreSkipped() throws IOException {
    TransportSecurity.KeyFiles files = authority.issue("node");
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

    assertThat(read(new TransportSecurity.KeyFiles(both, both))).isEqualTo(key);
  }

  @Test
  void filesSavedOnWindowsAreRead() throws IOException {
    TransportSecurity.KeyFiles files = authority.issue("node");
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
      assertThat(read(new TransportSecurity.KeyFiles(saved, saved)))
          .as("%s", charset)
          .isEqualTo(key);
    }
  }

  /** What happens to text on its way into a file. */
  enum Saved {
    WITHOUT_FINAL_LINE_BREAK,
    WITH_BLANK_LINES,
    WITH_TRAILING_SPACES,
    WITH_MIXED_LINE_BREAKS,
    WITH_OLD_LINE_BREAKS,
    WITH_END_OF_FILE_CHARACTER,
    WITH_MARK_IN_THE_MIDDLE,
    WITH_COMMENT,
    INDENTED,
    IN_ONE_LINE,
    IN_ONE_LINE_WITH_SPACES,
    IN_QUOTES,
    BESIDE_TEXT,
    BEFORE_AN_UNFINISHED_BLOCK,
    BEFORE_ANOTHER_END,
    WITHOUT_PADDING;

    String change(String text) {
      return switch (this) {
        case WITHOUT_FINAL_LINE_BREAK -> text.strip();
        case WITH_BLANK_LINES -> "\n \n" + text.replace("\n", "\n\n");
        case WITH_TRAILING_SPACES -> text.replace("\n", "  \n");
        case WITH_MIXED_LINE_BREAKS -> text.replaceFirst("\n", "\r\n");
        case WITH_OLD_LINE_BREAKS -> text.replace('\n', '\r');
        case WITH_END_OF_FILE_CHARACTER -> text + "\u001a";
        case WITH_MARK_IN_THE_MIDDLE -> "Node:\n\u00ef\u00bb\u00bf" + text;
        case WITH_COMMENT -> text.replaceFirst("-----\n", "-----\nComment: of the node\n\n");
        case INDENTED -> text.indent(4);
        case IN_ONE_LINE -> text.replace("\n", "");
        case IN_ONE_LINE_WITH_SPACES -> text.replace('\n', ' ');
        case IN_QUOTES -> '"' + text.strip() + '"';
        case BESIDE_TEXT -> "for you: " + text.strip() + " bye";
        case BEFORE_AN_UNFINISHED_BLOCK -> text + "-----BEGIN CERTIFICATE-----\nAAAA\n";
        case BEFORE_ANOTHER_END -> text + "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERT-----\n";
        case WITHOUT_PADDING -> text.replace("=", "");
      };
    }
  }

  @ParameterizedTest
  @EnumSource
  void filesAreReadAsPeopleSaveThem(Saved form) throws IOException {
    TransportSecurity.KeyFiles files = authority.issue("node");
    Path root = authority.root();
    for (Path file : List.of(files.certificate(), files.key(), root)) {
      String text = form.change(Files.readString(file));
      Files.writeString(file, text, StandardCharsets.ISO_8859_1);
    }

    assertThat(PemSslContext.of(files.certificate(), files.key(), List.of(root))).isNotNull();
  }

  @Test
  void certificatesAreReadInDerToo() throws IOException {
    TransportSecurity.KeyFiles files = authority.issue("node");
    Path root = Files.write(folder.resolve("root.der"), authority.rootDer().toArray());

    assertThat(PemSslContext.of(files.certificate(), files.key(), List.of(root))).isNotNull();
  }

  private Path write(String name, String text, Charset charset) throws IOException {
    return Files.writeString(folder.resolve(name), text, charset);
  }

  private static PrivateKey read(TransportSecurity.KeyFiles files) {
    return TlsFileReader.certifiedKey(files.certificate(), files.key()).key();
  }
}
