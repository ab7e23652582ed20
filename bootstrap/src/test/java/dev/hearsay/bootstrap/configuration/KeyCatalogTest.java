// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.configuration.KeyCatalog.Unknown;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeyCatalogTest {
  private final KeyCatalog catalog = KeyCatalog.ofFabric();

  @Test
  void keysInUseComeFirstInTheOrderOfTheirDeclarations() {
    assertThat(catalog.all()).startsWith(PeerKeys.MSP_ID, PeerKeys.MSP_FOLDER);
    assertThat(catalog.all()).filteredOn(Key::used).isEqualTo(PeerKeys.all());
  }

  @Test
  void everyPathIsUnique() {
    List<String> folded = catalog.all().stream().map(Key::folded).toList();

    assertThat(folded).doesNotHaveDuplicates();
    assertThat(folded).hasSizeGreaterThan(PeerKeys.all().size());
  }

  @Test
  void keysAreFoundWhateverTheirCase() {
    assertThat(catalog.find("PEER.gossip.ALIVEtimeinterval")).contains(PeerKeys.ALIVE_INTERVAL);
    assertThat(catalog.find("peer.gossip.nothing")).isEmpty();
  }

  @Test
  void variableNameIsThePathInUpperCase() {
    assertThat(PeerKeys.TLS_CLIENT_ROOTS.variable()).isEqualTo("CORE_PEER_TLS_CLIENTROOTCAS_FILES");
  }

  /** The paths that Fabric 1.0 to 3.1 know in the sections that are read. */
  @ParameterizedTest
  @MethodSource("pathsOfFabric")
  void everyKeyOfFabricIsReadOrListedAsUnused(String path) {
    assertThat(catalog.unknown(path)).isEmpty();
    assertThat(catalog.unknownVariable(Key.variable(path))).isEmpty();
  }

  static List<String> pathsOfFabric() throws IOException {
    try (InputStream file = KeyCatalogTest.class.getResourceAsStream("fabric-keys.txt")) {
      return new String(Objects.requireNonNull(file).readAllBytes(), UTF_8)
          .lines()
          .filter(line -> !line.startsWith("#"))
          .toList();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "peer.listenAdress, peer.listenAddress",
    "peer.tsl.enabled, peer.tls.enabled",
    "hearsay.signProvider, hearsay.signatureProvider"
  })
  void aNameLikeAKnownOneIsMisspelled(String path, String meant) {
    assertThat(catalog.unknown(path)).contains(new Unknown(path, meant, true));
    assertThat(catalog.unknownVariable(Key.variable(path)))
        .contains(new Unknown(Key.variable(path), Key.variable(meant), true));
  }

  @ParameterizedTest
  @ValueSource(strings = {"peer.ids", "peer.gossip.skipHandshake", "peer.jobs", "metrics.port"})
  void aNameLikeNoOtherIsNotMisspelled(String path) {
    assertThat(catalog.unknown(path).map(Unknown::misspelled)).contains(false);
    assertThat(catalog.unknownVariable(Key.variable(path)).map(Unknown::misspelled))
        .contains(false);
  }

  @ParameterizedTest
  @ValueSource(strings = {"PEER.ID", "peer.bccsp.sw.hash", "vm.endpoint", "ledger.state"})
  void keysOfOtherPartsOfAPeerAreKnown(String path) {
    assertThat(catalog.unknown(path)).isEmpty();
    assertThat(catalog.unknownVariable(Key.variable(path))).isEmpty();
  }
}
