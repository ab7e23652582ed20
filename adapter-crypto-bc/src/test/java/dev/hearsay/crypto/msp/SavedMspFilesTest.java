// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.msp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.fixture.Providers;
import dev.hearsay.crypto.fixture.TestNetworks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** How the files of an MSP folder may be saved. */
final class SavedMspFilesTest {

  private static final String CERTIFICATE = "signcerts/peer0.org1-cert.pem";
  private static final String AUTHORITY = "cacerts/ca.org1-cert.pem";
  private static final String KEY = "keystore/priv_sk";
  private static final String OTHER_BLOCK = "-----BEGIN ANY-----\nAAAA\n-----END ANY-----\n";

  @TempDir private Path temporary;
  private Path msp;

  @BeforeEach
  void generate() {
    msp =
        TestNetworks.organization(temporary.resolve("network"))
            .peerOrganizations()
            .getFirst()
            .nodes()
            .getFirst()
            .mspFolder();
  }

  /** {@code PemBlockTest} has all the forms that Fabric reads. */
  @Test
  void filesAreReadAsInFabric() throws IOException {
    for (String file : new String[] {CERTIFICATE, AUTHORITY, KEY}) {
      save(file, text -> "Bag Attributes\n" + text.replace("\n", "\r\n") + OTHER_BLOCK);
    }

    assertThat(open()).isNotNull();
  }

  /** Forms in which Fabric finds no certificate. A node that did would trust others than Fabric. */
  enum Rejected {
    WITH_BYTE_ORDER_MARK,
    WITH_OLD_LINE_BREAKS,
    INDENTED,
    IN_ONE_LINE,
    IN_DER,
    AFTER_ANOTHER_BLOCK;

    String change(String text) {
      return switch (this) {
        case WITH_BYTE_ORDER_MARK -> "\u00ef\u00bb\u00bf" + text;
        case WITH_OLD_LINE_BREAKS -> text.replace('\n', '\r');
        case INDENTED -> text.indent(4);
        case IN_ONE_LINE -> text.replace("\n", "");
        case IN_DER ->
            new String(
                Base64.getMimeDecoder().decode(text.replaceAll("-----.*-----", "")), ISO_8859_1);
        case AFTER_ANOTHER_BLOCK -> OTHER_BLOCK + text;
      };
    }

    String reason() {
      return this == WITH_BYTE_ORDER_MARK
          ? "begins with a byte-order mark"
          : "contains no valid certificate";
    }
  }

  @ParameterizedTest
  @EnumSource
  void certificatesThatFabricDoesNotFindAreReported(Rejected form) throws IOException {
    for (String file : new String[] {AUTHORITY, CERTIFICATE}) {
      String good = save(file, form::change);
      assertThatExceptionOfType(CryptoConfigurationException.class)
          .isThrownBy(this::open)
          .withMessageStartingWith(msp.resolve(file) + ": " + form.reason());
      save(file, _ -> good);
    }
  }

  /** A key concerns the node alone. */
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "IN_DER")
  void keyIsFoundInTheseFormsToo(Rejected form) throws IOException {
    save(KEY, form::change);

    assertThat(open()).isNotNull();
  }

  @Test
  void keyWithAPasswordInAnOlderFormatIsNamedAsThat() throws IOException {
    String header = "EC PRIVATE KEY-----\nProc-Type: 4,ENCRYPTED\nDEK-Info: AES-128-CBC,00\n\n";
    save(
        KEY, text -> text.replace("PRIVATE KEY", "EC PRIVATE KEY").replaceFirst("EC .*\n", header));

    assertThatExceptionOfType(CryptoConfigurationException.class)
        .isThrownBy(this::open)
        .withMessageStartingWith(msp.resolve(KEY) + ": contains an encrypted key");
  }

  private SigningIdentity open() {
    return SigningIdentity.open(msp, "Org1MSP", Providers.AUTO, TestNetworks.NOW);
  }

  /** Changes a file, and returns what was in it. */
  private String save(String name, UnaryOperator<String> change) throws IOException {
    Path file = msp.resolve(name);
    String text = Files.readString(file, ISO_8859_1);
    Files.writeString(file, change.apply(text), ISO_8859_1);
    return text;
  }
}
