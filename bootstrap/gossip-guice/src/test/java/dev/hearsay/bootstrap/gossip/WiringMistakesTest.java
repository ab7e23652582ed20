// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.inject.Module;
import dev.hearsay.application.service.Await;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.InMemoryChannelStore;
import dev.hearsay.crypto.generate.ExampleNetwork;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.testkit.crypto.KeylessAuthority;
import dev.hearsay.testkit.memory.Delivery;
import dev.hearsay.testkit.memory.MemoryNetwork;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Each likely mistake gets one line with its fix. */
@Timeout(300)
class WiringMistakesTest extends Nodes {
  private final CryptoAdapter keyless = new KeylessAuthority("a").newCrypto(new OrgId(ORG), "a");

  private static <T> Module binding(Class<T> type, T adapter) {
    return binder -> binder.bind(type).toInstance(adapter);
  }

  private static void assertAdvice(ThrowingCallable mistake, String... parts) {
    assertThatThrownBy(mistake).message().hasLineCount(1).contains(parts);
  }

  @Test
  void missingCryptoAdapter() {
    var comm = new MemoryNetwork(Delivery.immediate()).join("a", Endpoint.parse("a:1"));
    Module transport = binding(TransportAdapter.class, TransportAdapter.withoutTls(comm, () -> 1));

    assertAdvice(
        () -> new ServiceModule("a:1").start(transport), "no CryptoAdapter is bound; bind one");
  }

  @Test
  void missingTransportAdapter() {
    assertAdvice(
        () -> new ServiceModule("a:1").start(binding(CryptoAdapter.class, keyless)),
        "no TransportAdapter is bound; bind one");
  }

  @Test
  void onlyOnePortOfAnotherCryptoAdapter() {
    for (Module port :
        List.of(
            binding(MessageCryptoService.class, keyless.service()),
            binding(SecurityAdvisor.class, keyless.advisor()))) {
      assertAdvice(
          () -> module(0).start(port), "the SecurityAdvisor", "replace the whole CryptoAdapter");
    }
  }

  private GossipService startWithMspId(String mspId) {
    return closer.register(new GossipModule(mspId, network.peer(ORG, 0), ANY_PORT).start());
  }

  @Test
  void mspIdOfAnotherOrganizationInTheChannel() {
    GossipService node = startWithMspId("Org2MSP");
    ChannelConfig channel = network.channel(CHANNEL);
    String[] advice = {"belongs to Org1MSP, but its MSP ID is Org2MSP", "use the MSP ID Org1MSP"};

    assertAdvice(() -> node.follow(channel, new InMemoryChannelStore(), (_, _) -> {}), advice);
    assertAdvice(() -> Await.result(node.joinChan(channel), TIMEOUT), advice);
    assertThat(node.view().channels()).isEmpty();
  }

  @Test
  void mspIdThatTheChannelDoesNotList() {
    GossipService node = startWithMspId("Org1");

    assertAdvice(
        () -> node.follow(network.channel(CHANNEL), new InMemoryChannelStore(), (_, _) -> {}),
        "Org1 is not among",
        "check the node's MSP ID");
  }

  /** A later update may add the node's CA. */
  @Test
  void unknownCaProvesNoMistake(@TempDir Path directory) {
    ChannelConfig withOtherCas = new ExampleNetwork(directory, 1, 1).channel(CHANNEL);

    assertThat(startWithMspId(ORG).joinChan(withOtherCas)).succeedsWithin(TIMEOUT);
  }
}
