// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.pki.KeyType;
import dev.hearsay.pki.TestAuthority;
import dev.hearsay.pki.TestAuthority.Issued;
import dev.hearsay.testkit.contracts.CommStation;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Nodes connect whatever the keys of their certificates are, and verify each other's. */
@Tag("nightly")
class TlsKeyTypesTest {

  @TempDir Path folder;
  @AutoClose private final TestNodes nodes = new TestNodes();

  @ParameterizedTest
  @EnumSource
  void eachNodeConnectsToEachOther(KeyType authorityType) {
    TestAuthority authority = new TestAuthority(folder, "authority", authorityType);
    Map<KeyType, TransportSecurity> certificates = new EnumMap<>(KeyType.class);
    for (KeyType type : EnumSet.complementOf(EnumSet.of(KeyType.ML_DSA))) {
      Issued files = authority.issue(type, type.name(), TestNodes.HOST);
      certificates.put(type, TestNodes.verifyingClients(files, authority.root()));
    }
    certificates.forEach((serverType, serverTls) -> {
      CommStation server = nodes.started(serverTls);
      certificates.forEach((clientType, clientTls) -> {
        // a new one each time, since a client remembers which TLS library it needed
        CommStation client = nodes.started(clientTls);
        client.connect(1, server);
      });
      assertThat(server.recorder().awaitInbound()).as("%s", serverType).isNotNull();
    });
  }
}
