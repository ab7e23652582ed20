// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.bootstrap.Main;
import dev.hearsay.bootstrap.lab.BcCryptoSource;
import dev.hearsay.bootstrap.lab.GrpcLinks;
import dev.hearsay.bootstrap.lab.LinkSource;
import dev.hearsay.bootstrap.lab.LocalWiring;
import dev.hearsay.http.admin.MapRoutes;
import dev.hearsay.http.admin.MapServer;
import dev.hearsay.http.report.EventFeed;
import dev.hearsay.testkit.lab.network.LocalNetwork;
import dev.hearsay.testkit.lab.network.NetworkPlan;
import dev.hearsay.testkit.map.Chromium;
import dev.hearsay.testkit.map.WithChromium;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Takes the pictures of the manual from networks of this program, into the folder {@code
 * target/pictures}. Those in {@code docs/howto/pictures} are copies, made smaller with {@code
 * pngquant}.
 */
@Tag("nightly")
@WithChromium
@Timeout(300)
class MapPicturesTest {
  private static final Path PICTURES = Path.of("target", "pictures");
  private static final Pattern ADDRESS = Pattern.compile("live map at (\\S+)");

  /** The first blocks are slow, since the JVM still loads and compiles their code. */
  private static final int EARLIER_BLOCKS = 70;

  private Chromium page;

  @BeforeEach
  void startBrowser() throws IOException {
    page = new Chromium();
    page.prefer("prefers-reduced-motion", "reduce");
  }

  @AfterEach
  void stopBrowser() throws IOException {
    page.close();
  }

  /** The network of {@code hearsay demo --web} after the README's {@code kill peer1.org1}. */
  @Test
  void demoWithAKilledNode() throws IOException {
    EventFeed feed = new EventFeed(10_000);
    NetworkPlan plan = NetworkPlan.uniform(2, 3, NodeSettings.defaults().faster(10));
    LinkSource links = new GrpcLinks();
    try (LocalNetwork network =
            new LocalNetwork(
                plan, new LocalWiring(links, new BcCryptoSource()), slot -> List.of(), feed);
        MapServer server = MapServer.start(0, MapRoutes.of("demo", network.observed(), feed))) {
      long _ = network.start();
      await().atMost(Duration.ofMinutes(1)).until(() -> network.channelProgress().isComplete());
      var blocks = network.blockMaker();
      for (int i = 0; i < EARLIER_BLOCKS; i++) {
        network.publish(blocks.apply(1024)).toCompletableFuture().join();
      }
      network.kill("peer1.org1");
      await().atMost(Duration.ofMinutes(1)).until(() -> network.membershipProgress().isComplete());
      page.open(URI.create(server.url()));
      page.awaitText("connection", "Live");
      var _ = network.publish(blocks.apply(1024));
      page.awaitText("nodes", " ms");

      save("demo");
    }
  }

  @Test
  void partitionInTheSimulator() throws IOException {
    try (SimulationInThread simulation =
        new SimulationInThread(
            "--nodes",
            "12",
            "--seed",
            "7",
            "--duration",
            "3m",
            "--faults",
            "PARTITION",
            "--fault-count",
            "1",
            "--latency",
            "1ms..5ms")) {
      page.open(simulation.address());
      page.awaitText("title", "seed 7");
      for (int percent = 0; !page.text("disagreements").contains("dead"); percent++) {
        seek(percent);
      }

      save("partition");
    }
  }

  @Test
  void hundredNodes() throws IOException {
    try (SimulationInThread simulation =
        new SimulationInThread(
            "--nodes", "100", "--orgs", "4", "--duration", "40s", "--blocks", "10")) {
      page.open(simulation.address());
      page.awaitText("title", "seed 1");
      seek(60);

      save("hundred");
    }
  }

  /** Chooses a time in per cent of the simulation. */
  private void seek(int percent) {
    page.evaluate(
        """
        {
          const time = document.getElementById("time");
          time.value = time.max * %s / 100;
          time.dispatchEvent(new Event("input"));
        }
        """
            .formatted(percent));
    page.evaluate("new Promise(requestAnimationFrame)");
  }

  private void save(String name) throws IOException {
    Files.createDirectories(PICTURES);
    Path picture = Files.write(PICTURES.resolve(name + ".png"), page.screenshot());
    assertThat(picture).isNotEmptyFile();
    assertThat(page.exceptions()).isEmpty();
  }

  /** {@code hearsay simulate --web} until it is closed. */
  private static final class SimulationInThread implements AutoCloseable {
    private final StringWriter out = new StringWriter();
    private final Thread thread;

    SimulationInThread(String... options) {
      String[] args =
          Stream.concat(Stream.of("simulate", "--web"), Stream.of(options)).toArray(String[]::new);
      PrintWriter output = new PrintWriter(out, true);
      thread = Thread.ofPlatform().daemon().start(() -> Main.run(args, output, output));
    }

    URI address() {
      Predicate<String> hasAddress = ADDRESS.asPredicate();
      await().forever().until(() -> hasAddress.test(out.toString()) || !thread.isAlive());
      var match = ADDRESS.matcher(out.toString());
      assertThat(match.find()).as(out.toString()).isTrue();
      return URI.create(match.group(1));
    }

    @Override
    public void close() {
      thread.interrupt();
    }
  }
}
