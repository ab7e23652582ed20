// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.operate;

import static dev.hearsay.peer.operate.MemoryPeer.CHANNEL;
import static dev.hearsay.peer.operate.MemoryPeer.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.peer.startup.FullNode;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class ReplaceNodeTest {
  @AutoClose private final MemoryPeer peer = new MemoryPeer().start();
  @AutoClose private final MemoryPeer other = peer.newColleague();

  @Test
  void firstNodeJoinsTheChannelsOfEarlierCommands() {
    other.store.recordJoin(MemoryPeer.parse(other.genesis));

    assertThat(other.start().admin.ledger(CHANNEL)).isPresent();
  }

  @Test
  void oldNodeRunsUntilTheNewOneIsPrepared() {
    Runnable replacement = peer.nodes.prepare();
    assertThat(peer.steps).containsExactly("prepare 2 at 7051");

    replacement.run();

    assertThat(peer.steps).endsWith("close 1", "serve 2", "replaced");
    assertThat(peer.failures).isEmpty();
  }

  @Test
  void newNodeContactsKnownMembersAndPublishesTheLastBlocksAgain() {
    peer.admin.join(CHANNEL, peer.genesis);
    assertThat(peer.admin.publish(CHANNEL, peer.firstBlock())).isEmpty();
    peer.meet(other.start());
    peer.network.setReachable(Endpoint.of("peer", 7051), false);

    peer.nodes.prepare().run();
    other.admin.join(CHANNEL, other.genesis);

    await().atMost(TIMEOUT).until(() -> other.admin.ledger(CHANNEL).orElseThrow().height() == 2);
  }

  @Test
  void nodeThatCannotStartEndsThePeer() {
    peer.beforeServing =
        () -> {
          throw new IllegalStateException("the port is in use");
        };

    assertThatThrownBy(peer.nodes.prepare()::run).hasMessage("the port is in use");

    assertThat(peer.steps).endsWith("close 1", "close 2");
    assertThat(peer.failures)
        .extracting(Throwable::getMessage)
        .containsExactly(
            "it cannot continue with its new keys and certificates: the port is in use");
  }

  @Test
  void ordererClientThatCannotStartIsClosed() {
    List<String> calls = new ArrayList<>();
    InvocationHandler broken =
        (proxy, method, arguments) -> {
          calls.add(method.getName());
          throw new IllegalStateException("cannot " + method.getName());
        };
    other.leadership = Leadership.STATIC;
    other.orderers =
        () ->
            (OrdererClient)
                Proxy.newProxyInstance(
                    OrdererClient.class.getClassLoader(),
                    new Class<?>[] {OrdererClient.class},
                    broken);
    FullNode node = other.start().current.get().full();

    assertThatThrownBy(() -> node.join(MemoryPeer.parse(other.genesis))).hasMessage("cannot start");

    assertThat(calls).containsExactly("start", "close");
  }
}
