// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.howto;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.tools.attach.VirtualMachine;
import dev.hearsay.bootstrap.Cli;
import dev.hearsay.bootstrap.Repository;
import dev.hearsay.bootstrap.plugin.PluginJar;
import dev.hearsay.crypto.SignatureAlgorithmProvider;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.domain.provider.MetricsProvider;
import dev.hearsay.domain.provider.TransportProvider;
import dev.hearsay.domain.routing.StrategyProvider;
import dev.hearsay.fixtures.SampleNetwork;
import dev.hearsay.fixtures.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.UnaryOperator;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.openmbean.TabularData;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * What {@code docs/howto/swap-an-adapter.md} says of adapters in jars of their own: the program
 * runs in a process that knows the jar from {@code HEARSAY_CLASSPATH} alone.
 */
@Timeout(300)
@Tag("slow")
class OwnPluginsTest {
  private static final Path EXAMPLES =
      Repository.file("gossip-testkit/examples/src/main/java/dev/hearsay/testkit/examples");

  @TempDir private Path temporary;

  private static ChildProcess hearsay(Path jar, String arguments) {
    return Cli.process(arguments.split(" "))
        .environment(Map.of("HEARSAY_CLASSPATH", jar.toString()));
  }

  /** Runs Hearsay to completion, and returns what it prints. */
  private static String run(Path jar, String arguments) {
    return hearsay(jar, arguments).run().text();
  }

  /** The transport is the one for Unix domain sockets that the page starts with. */
  @Test
  void demoUsesATransportThatIsNotInTheProgram() throws Exception {
    Path jar =
        new PluginJar(temporary)
            .withSources(
                Repository.file("docs/examples/unix-socket-transport/src/main/java"),
                UnaryOperator.identity())
            .providing(TransportProvider.class, "com.example.UnixTransport")
            .build(temporary.resolve("unix.jar"));

    assertThat(
            run(
                jar,
                "demo --no-ui --duration 3m --orgs 1 --peers 2 --blocks 2 --transport unix --json"
                    + " -"))
        .contains("\"transport\":\"unix\"")
        .contains("\"deliveries\":2");
    assertThat(run(jar, "demo --transport pigeon"))
        .contains("'pigeon' is unknown; use grpc, memory, tcp, unix, websocket, or put")
        .hasLineCount(1);
  }

  /** The algorithm is ML-DSA as the page shows it, with a package and a name of its own. */
  @Test
  void networkHasAnAlgorithmThatIsNotInTheProgram() throws Exception {
    Path jar =
        new PluginJar(temporary)
            .withSources(
                Repository.file("adapter-crypto-bc/src/main/java/dev/hearsay/crypto/algorithm"),
                text ->
                    text.replace("dev.hearsay.crypto.algorithm", "com.example")
                        .replaceAll("\"(sm2|ml-dsa-65)\"", "\"own-$1\""))
            .providing(SignatureAlgorithmProvider.class, "com.example.MlDsa")
            .build(temporary.resolve("own-algorithm.jar"));

    assertThat(
            run(
                jar,
                "demo --no-ui --duration 3m --orgs 1 --peers 2 --blocks 2 --crypto own-ml-dsa-65"
                    + " --json -"))
        .contains("\"deliveries\":2");
  }

  /** The strategy is the example of a ring, with a package and a name of its own. */
  private Path ring() throws IOException {
    return new PluginJar(temporary)
        .withSources(
            EXAMPLES.resolve("ring"),
            text ->
                text.replace("dev.hearsay.testkit.examples", "com.example")
                    .replace("\"ring\"", "\"own-ring\""))
        .providing(StrategyProvider.class, "com.example.ring.RingProvider")
        .build(temporary.resolve("own-ring.jar"));
  }

  @Test
  void simulationAndBenchmarkUseAStrategyThatIsNotInTheProgram() throws Exception {
    Path jar = ring();

    assertThat(
            run(jar, "simulate --nodes 6 --orgs 1 --duration 30s --blocks 9 --strategy OWN_RING"))
        .contains("9 of 1,024 bytes, pushed by own-ring")
        .containsPattern("copies +(6|5\\.\\d) of each block")
        .contains("--strategy own-ring");
    assertThat(
            run(
                jar,
                "bench dissemination --nodes 3 --blocks 5 --warmup 1s --transport memory --strategy"
                    + " own-ring --json -"))
        .contains("\"strategy\":\"own-ring\"")
        .contains("\"deliveries\":10");
  }

  @Test
  @Tag("nightly")
  void nodeWithAStrategyThatIsNotInTheProgramIsReplayedWithIt() throws Exception {
    Path jar = ring();
    Path recording = temporary.resolve("node.rec");
    Path config = configure("hearsay: {dissemination: own-ring}");
    try (ChildProcess node =
        hearsay(jar, "node --config %s --record %s".formatted(config, recording)).start()) {
      node.awaitOutput("serving at");
      node.terminate();
      node.awaitExit();
    }

    assertThat(run(jar, "replay " + recording)).contains("the same as recorded, to the end");
    assertThat(run(Path.of(""), "replay " + recording))
        .contains(recording.toString())
        .contains("'own-ring' is unknown; put its JAR in")
        .hasLineCount(1);
  }

  /** The metrics are those of the project that the page explains. */
  private Path jmx() throws IOException {
    return new PluginJar(temporary)
        .withSources(
            Repository.file("docs/examples/metrics-plugin/src/main/java"), UnaryOperator.identity())
        .providing(MetricsProvider.class, "com.example.JmxProvider")
        .build(temporary.resolve("hearsay-jmx.jar"));
  }

  @Test
  void nodeReportsItsEventsToMetricsThatAreNotInTheProgram() throws Exception {
    try (ChildProcess node =
        hearsay(jmx(), "node --config " + configure("hearsay: {metrics: jmx}")).start()) {
      node.awaitOutput("serving at");

      assertThat(nodesWithEvents(node)).as("it tells at least that no peer is there").isEqualTo(1);
    }
  }

  @Test
  @Tag("nightly")
  void eachNodeOfTheDemoHasMetricsOfItsOwn() throws Exception {
    try (ChildProcess demo =
        hearsay(
                jmx(),
                "demo --no-ui --duration 3m --orgs 1 --peers 3 --measure-idle 5m --metrics JMX")
            .start()) {
      demo.awaitOutput("all nodes know each other");

      assertThat(nodesWithEvents(demo)).isEqualTo(3);
    }
  }

  private Path configure(String more) throws IOException {
    Member peer = new SampleNetwork(temporary, 1).peer(0);
    return Files.writeString(
        temporary.resolve("core.yaml"),
        """
        peer:
          localMspId: Org1MSP
          mspConfigPath: %s
          listenAddress: 127.0.0.1:0
          address: 127.0.0.1:7051
          tls: {enabled: false}
        %s
        """
            .formatted(peer.mspFolder(), more));
  }

  @SuppressWarnings("BanJNDI") // the test has started the process itself
  private static long nodesWithEvents(ChildProcess program) throws Exception {
    VirtualMachine machine = VirtualMachine.attach(String.valueOf(program.handle().pid()));
    try (JMXConnector connector =
        JMXConnectorFactory.connect(new JMXServiceURL(machine.startLocalManagementAgent()))) {
      MBeanServerConnection server = connector.getMBeanServerConnection();
      long nodes = 0;
      for (ObjectName node : server.queryNames(new ObjectName("com.example:*"), null)) {
        if (!((TabularData) server.getAttribute(node, "Counts")).isEmpty()) {
          nodes++;
        }
      }
      return nodes;
    } finally {
      machine.detach();
    }
  }
}
