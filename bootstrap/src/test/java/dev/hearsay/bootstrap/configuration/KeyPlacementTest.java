// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Wherever a line stands in the file, it takes effect, causes an error, or is listed as unused. */
class KeyPlacementTest extends ConfigFixture {
  private static ConfigValues values(String yaml) {
    Path file = Path.of("core.yaml");
    return new ConfigValues(file, YamlFile.read(file, yaml.getBytes(UTF_8)), Map.of());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "peer.tls.clientAuthRequired: true",
        "peer.tls: {clientAuthRequired: true}",
        "peer: {tls.clientAuthRequired: true}",
        "PEER.TLS.clientAuthRequired: &strict true",
        "peer.tls.clientAuthRequired: true\npeer: {tls: {enabled: true}}",
        "peer.tls.clientAuthRequired: true\npeer: {tls: {clientAuthRequired: Yes}}",
        "peer.tls.clientAuthRequired: true\npeer: {tls: {clientAuthRequired: }}",
        "peer.tls.clientAuthRequired: true\npeer: {tls: {clientAuthRequired: ''}}",
        "peer.tls.clientAuthRequired: ''\npeer: {tls: {clientAuthRequired: true}}"
      })
  void dottedKeyTakesEffectAtAnyDepth(String yaml) {
    assertThat(values(yaml).get(PeerKeys.TLS_CLIENT_AUTH)).isTrue();
    assertThat(values(yaml).unused()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "hearsay.adminTls: true\nhearsay: {adminTls: false}",
        "hearsay: {adminTls: true, admintls: false}",
        "hearsay: {adminTls: true}\nHearsay: {adminTls: false}"
      })
  void conflictingDuplicatesAreRejected(String yaml) {
    assertThat(config.errorOf(yaml)).contains("hearsay.adminTls is set twice");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "hearsay: {adminTls: false, adminTls: true}",
        "x: &x {ledger: on}\nhearsay: {<<: *x, adminTls: false, adminTls: true}"
      })
  void repeatedKeyIsRejected(String yaml) {
    assertThat(config.errorOf(yaml)).contains("duplicate key adminTls");
  }

  @Test
  void conflictDoesNotRevealAPin() {
    assertThat(config.errorOf("peer.BCCSP.PKCS11: {Pin: first-pin, pin: second-pin}"))
        .contains("set twice")
        .doesNotContain("first-pin", "second-pin");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          haersay: {adminTls: true}                | hearsay.adminTls
          operation.tls.enabled: true              | operations.tls.enabled
          peer: {BCCSP: {Defualt: PKCS11}}         | peer.BCCSP.Default
          gossip: {orgLeader: true}                | peer.gossip.orgLeader
          peer: {clientAuthRequired: true}         | peer.tls.clientAuthRequired
          peer: {client: {interval: 1s}}           | peer.keepalive.client.interval
          ledger: off                              | hearsay.ledger
          ledger: {hearsay: {adminTls: true}}      | hearsay.adminTls
          peer: {hearsay: {adminTls: true}}        | hearsay.adminTls
          operations: {tls: true}                  | operations.tls.enabled
          """)
  void misspelledOrMisplacedSettingIsRejected(String yaml, String meant) {
    assertThat(config.errorOf(yaml)).contains("unknown key").endsWith("closest match is " + meant);
  }

  @Test
  void everySettingIsRejectedWithoutItsTopSection() {
    for (Key<?> key : PeerKeys.all()) {
      String rest = key.path().substring(key.path().indexOf('.') + 1);

      assertThatThrownBy(() -> values(rest + ": x")).hasMessageContaining("unknown key " + rest);
    }
  }

  @Test
  void misspelledKeyOfAnAddressOverrideIsRejected() {
    assertThat(
            config.errorOf(
                "peer.deliveryclient.addressOverrides: [{from: 'a:1', to: 'b:1', caCertFile: c}]"))
        .endsWith("an element has an unknown key; use from, to and caCertsFile");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "vm: {endpoint: a, Endpoint: b, docker: {tls: {enabled: true}}}",
        "vm.endpoint: a",
        "chaincode: &c {externalBuilders: [null], keepalive: 0}",
        "ledger: {state: {stateDatabase: goleveldb}}",
        "logging: {level: info, gossip: warning}",
        "peer: {adminService: {listenAddress: 'a:1', tls: {enabled: true}}}",
        "peer: {BCCSP: {SW: {Hash: SHA2}, PKCS11: {FileKeyStore: {KeyStore: a}}}}",
        "tls:\nhaersay: {adminTls: }\nnotes: ''\nmetrics: []\noperations: {}"
      })
  void fabricsOtherSectionsAndKeysWithoutAValueAreSilent(String yaml) {
    assertThat(values(yaml).unused()).isEmpty();
  }

  @Test
  void otherTopLevelKeysAreListedAsUnused() {
    assertThat(values("version: 3\nsaved: {peer: {address: 'a:1'}}\nnotes: [null]").unused())
        .containsExactly("version", "saved.peer.address", "notes");
  }

  @Test
  void holdersOfAnchorsAreListedAsUnusedWhateverTheirNames() {
    ConfigValues values =
        values(
            """
            address: &address a:1
            tls: &tls {clientAuthRequired: true}
            x-peer: {gossip: &gossip {orgLeader: true}}
            peer: {address: *address, tls: *tls, gossip: {<<: *gossip, orgLeader: false}}
            """);

    assertThat(values.unused()).containsExactly("address", "tls", "x-peer");
    assertThat(values.get(PeerKeys.TLS_CLIENT_AUTH)).isTrue();
    assertThat(values.get(PeerKeys.ORG_LEADER)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "''", "' '", "null", "None", "<no value>", "<nil>", "${TLS}", "{}", "[]"})
  void missingTemplateVariableDoesNotTurnTlsOff(String written) {
    assertThat(config.errorOf("peer:\n  tls:\n    enabled: " + written))
        .contains("peer.tls.enabled is ");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "operations.tls.enabled",
        "operations.tls.clientAuthRequired",
        "hearsay.adminTls",
        "peer.tls.clientAuthRequired"
      })
  void emptyStringTurnsNoProtectionOff(String key) {
    assertThatThrownBy(() -> values(key + ": ''").get(protectionNamed(key)))
        .hasMessageContainingAll(key, "it is empty");
  }

  private static Key<?> protectionNamed(String path) {
    return KeyCatalog.ofFabric().find(path).orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(strings = {"None", "<no value>", "${TLS}"})
  void placeholderForASwitchOrASectionIsRejected(String written) {
    assertThat(config.errorOf("hearsay:\n  adminTls: " + written)).contains("hearsay.adminTls is ");
    assertThat(config.errorOf("operations:\n  tls: " + written)).contains("key operations.tls,");
  }

  @Test
  void unrenderedTemplateIsRejected() {
    assertThat(config.errorOf("hearsay:\n  adminTls: {{ tls }}")).endsWith("correct the YAML");
  }
}
