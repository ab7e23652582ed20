// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import ch.qos.logback.classic.Level;
import com.google.inject.Module;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.testkit.memory.Delivery;
import dev.hearsay.testkit.memory.MemoryNetwork;
import io.grpc.ServerBuilder;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Where a node listens, and what it advertises. */
@Timeout(300)
class AddressesTest extends Nodes {

  private static String externalEndpointOf(GossipService node) {
    return node.selfMembershipInfo().externalEndpoint().text();
  }

  @Test
  void externalEndpointIsTheEndpointUnlessItIsSetOrHidden() {
    GossipService plain = start(module(0));

    assertThat(externalEndpointOf(plain)).isEqualTo(endpointOf(plain)).doesNotEndWith(":0");
    assertThat(externalEndpointOf(start(module(0).externalEndpoint("public:1"))))
        .isEqualTo("public:1");
    assertThat(externalEndpointOf(start(module(0).externalEndpoint("")))).isEmpty();
  }

  @Test
  void nodeAcceptsPeersAtItsListenAddressButAdvertisesItsEndpoint() throws IOException {
    String listen = "127.0.0.1:" + freePort();
    String forwarded = "127.0.0.1:" + freePort();
    GossipService node = start(module(0, forwarded).listen(listen));
    start(module(1).bootstrap(listen));

    awaitPeer(node);
    assertThat(endpointOf(node)).isEqualTo(externalEndpointOf(node)).isEqualTo(forwarded);
  }

  @Test
  void endpointWithPortZeroGetsThePortOfTheListenAddress() throws IOException {
    int port = freePort();

    assertThat(endpointOf(start(module(0, "localhost:0").listen("127.0.0.1:" + port))))
        .isEqualTo("localhost:" + port);
  }

  @Test
  void unusableListenAddressIsRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> module(0).listen("7051"))
        .withMessageContaining("listen address '7051'");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> module(0, "a:1").listen(":0"))
        .withMessageContaining("specify the port");
    assertThatIllegalStateException()
        .isThrownBy(() -> module(0, "a:1").listen(":1").server(ServerBuilder.forPort(1)))
        .withMessageContaining("either listen or server");
    assertThatIllegalStateException()
        .isThrownBy(() -> module(0, "a:1").server(ServerBuilder.forPort(1)).listen(":1"))
        .withMessageContaining("either listen or server");
  }

  // ---- Wildcards

  private static Module withoutSockets() {
    var comm = new MemoryNetwork(Delivery.immediate()).join("node");
    var adapter = TransportAdapter.withoutTls(comm, () -> 1);
    return binder -> binder.bind(TransportAdapter.class).toInstance(adapter);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.0.0.0:1", ":1", "[::]:1", "[0:0:0:0:0:0:0:0]:1"})
  void externalEndpointIsAdvertisedInPlaceOfAWildcard(String wildcard) {
    GossipService node = start(module(0, wildcard).externalEndpoint("public:2"), withoutSockets());

    assertThat(endpointOf(node)).isEqualTo(externalEndpointOf(node)).isEqualTo("public:2");
    assertThat(logged(Level.WARN)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({":1,, 0.0.0.0:1", "[::]:1, '', [::]:1", "a:1, 0.0.0.0:2, 0.0.0.0:2"})
  void wildcardThatIsAdvertisedIsReported(String endpoint, String external, String advertised) {
    GossipModule module = module(0, endpoint);
    start(external == null ? module : module.externalEndpoint(external), withoutSockets());

    assertThat(logged(Level.WARN))
        .singleElement(STRING)
        .contains("wildcard address " + advertised, "only as the listen address");
  }

  @Test
  void otherEndpointsAreAdvertisedAsGiven() {
    GossipModule module = module(0, "10.0.0.0:1").listen(":1").externalEndpoint("[::1]:2");

    assertThat(endpointOf(start(module, withoutSockets()))).isEqualTo("10.0.0.0:1");
    assertThat(logged(Level.WARN)).isEmpty();
  }
}
