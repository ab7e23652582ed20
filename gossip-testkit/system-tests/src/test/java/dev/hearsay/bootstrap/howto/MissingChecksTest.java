// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.howto;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.bootstrap.node.NodeFolder;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.SecurityCheck;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.testkit.memory.Delivery;
import dev.hearsay.testkit.memory.MemoryNetwork;
import dev.hearsay.wire.ProtobufCodec;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The section "Security checks" of {@code docs/howto/swap-crypto.md}. */
class MissingChecksTest {

  @Test
  void aNodeLogsOneWarningForEachMissingCheck(@TempDir Path folder) {
    BcCrypto bc = bouncyCastle(folder);
    MessageCryptoService withDefaults =
        (MessageCryptoService)
            Proxy.newProxyInstance(
                MessageCryptoService.class.getClassLoader(),
                new Class<?>[] {MessageCryptoService.class},
                (proxy, method, arguments) ->
                    method.isDefault()
                        ? InvocationHandler.invokeDefault(proxy, method, arguments)
                        : method.invoke(bc.service(), arguments));

    assertThat(startupLog(bc, withDefaults))
        .containsExactlyElementsOf(
            Stream.of(SecurityCheck.values())
                .map(check -> "WARN reduced security: " + check.warning())
                .toList());
  }

  @Test
  void aNodeWithEveryCheckLogsNoWarning(@TempDir Path folder) {
    BcCrypto bc = bouncyCastle(folder);

    assertThat(startupLog(bc, bc.service())).isEmpty();
  }

  @Test
  void theManualListsEveryCheck() {
    String page = HowToPage.of("swap-crypto.md").text();

    for (SecurityCheck check : SecurityCheck.values()) {
      assertThat(page)
          .containsIgnoringCase(
              "| %s | `%s` | %s |".formatted(check.title(), check.method(), check.consequence()));
    }
  }

  private static BcCrypto bouncyCastle(Path folder) {
    return BcCrypto.open(
        CryptoSettings.of(new NodeFolder(folder).peer(0).mspFolder(), "Org1MSP"),
        SignatureProvider.select(ProviderPreference.AUTO),
        Instant.now());
  }

  private static List<String> startupLog(BcCrypto bc, MessageCryptoService crypto) {
    Endpoint endpoint = Endpoint.of("peer0", 7051);
    NodePorts ports =
        new NodePorts(
            new MemoryNetwork(Delivery.immediate()).join("peer0", endpoint),
            new ProtobufCodec(),
            crypto,
            bc.advisor(),
            bc.channels(),
            ignored -> {},
            ignored -> {});
    SelfDescription self = new SelfDescription(endpoint, endpoint, Bytes.EMPTY, crypto.self());
    try (LogCapture log = new LogCapture(RunningNode.class.getName());
        NodeRuntime runtime = new NodeRuntime();
        GossipService ignored = RunningNode.start(NodeSettings.defaults(), self, ports, runtime)) {
      return log.lines();
    }
  }
}
