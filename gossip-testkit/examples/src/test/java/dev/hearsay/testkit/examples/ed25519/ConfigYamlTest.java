// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.ed25519;

import static dev.hearsay.testkit.examples.ed25519.Ed25519TestNetwork.NOW;
import static dev.hearsay.testkit.examples.ed25519.Ed25519TestNetwork.ORG1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.testkit.examples.pem.UnusableMaterialException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The ways in which people write {@code config.yaml}. The member's only unit is {@code peer}. */
final class ConfigYamlTest {

  private static final String PLAIN =
      "NodeOUs:\n  Enable: true\n  PeerOUIdentifier:\n    OrganizationalUnitIdentifier: UNIT\n";

  private final Ed25519TestNetwork network;
  private final Path msp;
  private final X509Certificate member;

  ConfigYamlTest(@TempDir Path folder) {
    network = new Ed25519TestNetwork(folder);
    msp = network.mspFolder(ORG1, 0);
    member = network.issueCertificate(ORG1, NOW.plusSeconds(60));
  }

  private boolean admits(String yaml, Charset charset) throws IOException {
    Files.writeString(msp.resolve("config.yaml"), yaml, charset);
    return ConfigYaml.read(msp).admits(member);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        PLAIN,
        """
        \uFEFF# ours\r
        NodeOUs:\r
          Enable : yes\r
          PeerOUIdentifier:\r
            OrganizationalUnitIdentifier: 'UNIT'\r
        """,
        "---\nOrganizationalUnitIdentifiers: []\n" + PLAIN + "...\n",
        """
        NodeOUs:
          PeerOUIdentifier:
            OrganizationalUnitIdentifier:
              UNIT\t# ours
          Enable: true\
        """,
        "{\"NodeOUs\": {\"Enable\": true, PeerOUIdentifier: {OrganizationalUnitIdentifier: UNIT}}}",
        """
        NodeOUs:
          Enable: !!bool true
          AdminOUIdentifier: &admin
            Certificate: >-
              cacerts/ca.org1-cert.pem
            OrganizationalUnitIdentifier: "Team #1"
          PeerOUIdentifier:
            <<: *admin
            OrganizationalUnitIdentifier: UNIT
        """,
        """
        OrganizationalUnitIdentifiers:
          - OrganizationalUnitIdentifier: UNIT
            Certificate: cacerts/ca.org1-cert.pem
          - OrganizationalUnitIdentifier: hr
        """
      })
  void rulesApplyInEveryStyle(String yaml) throws IOException {
    assertThat(admits(yaml.replace("UNIT", "peer"), StandardCharsets.UTF_8)).isTrue();
    assertThat(admits(yaml.replace("UNIT", "sales"), StandardCharsets.UTF_8)).isFalse();
  }

  @Test
  void rulesApplyInUtf16() throws IOException {
    assertThat(admits(PLAIN.replace("UNIT", "peer"), StandardCharsets.UTF_16)).isTrue();
    assertThat(admits(PLAIN.replace("UNIT", "sales"), StandardCharsets.UTF_16)).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "true | ture | neither true nor false",
        "Enable | Enabled | Enabled",
        "NodeOUs | NodeOU | NodeOU",
        "': true' | ':\u00a0true' | cannot be used",
        "'  PeerOUIdentifier' | PeerOUIdentifier | wrong section",
        "UNIT | *unit | line 4",
        "UNIT | caf\u00e9 | UTF-8"
      })
  void mistakeIsRejectedWithItsCause(String right, String wrong, String cause) {
    Charset charset = cause.equals("UTF-8") ? StandardCharsets.ISO_8859_1 : StandardCharsets.UTF_8;

    assertThatThrownBy(() -> admits(PLAIN.replace(right, wrong), charset))
        .isInstanceOf(UnusableMaterialException.class)
        .hasMessageContaining(cause);
  }

  @Test
  void copyOfTheRootIsNoIntermediateCa() throws IOException {
    Path copy = Files.createDirectories(msp.resolve("intermediatecerts")).resolve("root.pem");
    Files.copy(msp.resolve("cacerts/ca.org1-cert.pem"), copy);

    assertThat(Ed25519Crypto.open(Ed25519Settings.of(msp, ORG1), NOW).self().org()).isEqualTo(ORG1);
  }
}
