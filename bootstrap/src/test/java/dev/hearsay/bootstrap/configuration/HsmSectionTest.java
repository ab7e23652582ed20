// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.configuration.PeerSettings.HardwareModule;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.pkcs11.TokenSettings;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HsmSectionTest extends ConfigFixture {
  private static final String PIN = "0471";
  private static final Bytes SKI = Bytes.hex("2a6dac");

  /** The section of Fabric's sample configuration, with values. */
  private HardwareModule module(String more) {
    String yaml =
        """
        peer:
          BCCSP:
            Default: PKCS11
            SW: {Hash: SHA2, Security: 256, FileKeyStore: {KeyStore: }}
            PKCS11:
              Library: /opt/module/libpkcs11.so
              Label: peers
              Pin: 0471
              Hash: SHA2
              Security: 256
              SoftwareVerify: true
              Immutable: false
        """;
    return Objects.requireNonNull(config.read(yaml + more.indent(6)).msp().module());
  }

  /** On Windows, the library's path gets the drive of the configuration file. */
  private String library() {
    return folder.resolve("/opt/module/libpkcs11.so").toString();
  }

  /** Returns the error without the directory, whose random name may contain the PIN's digits. */
  private String errorOf(String yaml) {
    return config.errorOf(yaml).replace(folder.toString(), "");
  }

  @Test
  void sectionOfAFabricPeerIsRead() {
    HardwareModule module = module("");

    assertThat(module.token()).isEqualTo(new TokenSettings(library(), "peers", PIN));
    assertThat(module.ids().apply(SKI)).isEqualTo(SKI);
    assertThat(module.toString()).doesNotContain(PIN);
  }

  @Test
  void variablesOverrideTheFile() {
    config.variable("CORE_PEER_BCCSP_PKCS11_LABEL", "others");
    config.variable("CORE_PEER_BCCSP_PKCS11_PIN", "\"1 2\"");
    config.variable("CORE_PEER_BCCSP_PKCS11_KEYIDS", "2A6DAC first, 00 second");

    HardwareModule module = module("");

    assertThat(module.token()).isEqualTo(new TokenSettings(library(), "others", "\"1 2\""));
    assertThat(module.ids().apply(SKI)).isEqualTo(Bytes.utf8("first"));
  }

  @ParameterizedTest
  @CsvSource({"./lib/module.so, lib/module.so", "/opt/module.so, /opt/module.so"})
  void pathOfTheLibraryStartsAtTheFolderOfTheFile(String written, Path file) {
    config.variable("CORE_PEER_BCCSP_PKCS11_LIBRARY", written);

    assertThat(module("").token().library()).isEqualTo(folder.resolve(file).toString());
  }

  @Test
  void nameOfTheLibraryIsLeftToTheSystem() {
    config.variable("CORE_PEER_BCCSP_PKCS11_LIBRARY", "libmodule.so");

    assertThat(module("").token().library()).isEqualTo("libmodule.so");
  }

  @Test
  void keysMayHaveOtherIds() {
    HardwareModule module = module("AltID: peer0\nKeyIds: [{SKI: 00, ID: zero}]");

    assertThat(module.ids().apply(SKI)).isEqualTo(Bytes.utf8("peer0"));
    assertThat(module.ids().apply(Bytes.hex("00"))).isEqualTo(Bytes.utf8("zero"));
  }

  @ParameterizedTest
  @CsvSource({
    "LIBRARY, specify the HSM's PKCS #11 library",
    "LABEL, specify the token's label",
    "PIN, set the environment variable CORE_PEER_BCCSP_PKCS11_PIN"
  })
  void missingSettingIsReported(String missing, String remedy) {
    for (String name : new String[] {"LIBRARY", "LABEL", "PIN"}) {
      config.variable("CORE_PEER_BCCSP_PKCS11_" + name, name.equals(missing) ? "" : PIN);
    }

    assertThat(errorOf("peer: {mspConfigPath: msp, BCCSP: {Default: PKCS11}}"))
        .containsIgnoringCase("peer.BCCSP.PKCS11." + missing + " is ''")
        .contains("; " + remedy)
        .doesNotContain(PIN);
  }

  @ParameterizedTest
  @ValueSource(strings = {"peer0", "[peer0]", "[{SKI: 00}]", "[{ID: zero}]"})
  void incompleteIdIsReported(String ids) {
    config.variable("CORE_PEER_BCCSP_PKCS11_PIN", PIN);
    String section = "{Library: a, Label: b, KeyIds: " + ids + "}";

    assertThat(errorOf("peer: {BCCSP: {Default: PKCS11, PKCS11: " + section + "}}"))
        .contains("peer.BCCSP.PKCS11.KeyIds", "is missing 'SKI' or 'ID'", "use a list such as")
        .doesNotContain(PIN);
  }
}
