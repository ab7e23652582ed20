// SPDX-License-Identifier: Apache-2.0
package example;

import com.google.inject.Guice;
import com.google.inject.Module;
import com.google.inject.util.Modules;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.bootstrap.gossip.GossipModule;
import dev.hearsay.crypto.generate.ExampleNetwork;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.port.GossipMetrics;
import java.nio.file.Files;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Starts two nodes, and replaces the Prometheus adapter of the first node with one binding. */
public class SwapMetrics {
  static class ConsoleMetrics implements GossipMetrics {
    final CountDownLatch discovered = new CountDownLatch(1);

    @Override
    public void on(GossipEvent event) {
      if (event instanceof GossipEvent.MemberAlive alive) {
        System.out.println("ConsoleMetrics: discovered " + alive.endpoint());
        discovered.countDown();
      }
    }
  }

  public static void main(String[] args) throws Exception {
    var network = new ExampleNetwork(Files.createTempDirectory("keys"), /* peers...= */ 2);
    var first = new GossipModule("Org1MSP", network.peer("Org1MSP", 0), "localhost:0");
    var second = new GossipModule("Org1MSP", network.peer("Org1MSP", 1), "localhost:0");

    var metrics = new ConsoleMetrics();
    Module swap = binder -> binder.bind(GossipMetrics.class).toInstance(metrics);

    try (var a = start(Modules.override(first).with(swap));
        var b = start(second.bootstrap(a.selfMembershipInfo().externalEndpoint().text()))) {
      if (!metrics.discovered.await(1, TimeUnit.MINUTES)) {
        throw new TimeoutException("the nodes did not discover each other");
      }
    }
  }

  static GossipService start(Module module) {
    return Guice.createInjector(module).getInstance(GossipService.class);
  }
}
