// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.testkit.contracts.CommStation;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Nodes connect whatever the keys of their certificates are, and verify each other's. */
@Tag("slow")
class TlsKeyTypesTest {

  @TempDir Path folder;
  private final TestNodes nodes = new TestNodes();

  @AfterEach
  void closeAll() {
    nodes.close();
  }

  @ParameterizedTest
  @EnumSource
  void eachNodeConnectsToEachOther(KeyType authorityType) {
    TestAuthority authority = new TestAuthority(folder, "authority", authorityType);
    Map<KeyType, TransportSecurity> certificates = new EnumMap<>(KeyType.class);
    for (KeyType type : KeyType.values()) {
      certificates.put(type, verifying(authority, type));
    }
    certificates.forEach((serverType, serverTls) -> {
      CommStation server = nodes.started(TestNodes.settings(serverTls));
      certificates.forEach((clientType, clientTls) -> {
        // a new one each time, since a client remembers which TLS library it needed
        CommStation client = nodes.started(TestNodes.settings(clientTls));
        client.connect(1, server);
      });
      assertThat(server.recorder().awaitInbound()).as("%s", serverType).isNotNull();
    });
  }

  private static TransportSecurity verifying(TestAuthority authority, KeyType type) {
    TransportSecurity.KeyFiles files = authority.issue(type, type.name(), TestNodes.HOST);
    return new TransportSecurity.MutualTls(
        files,
        files,
        List.of(authority.root()),
        new TransportSecurity.ClientAuth.Required(List.of()),
        List.of(TransportSecurity.TlsVersion.values()));
  }
}
