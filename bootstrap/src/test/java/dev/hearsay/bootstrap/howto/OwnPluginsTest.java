// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.howto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.tools.attach.VirtualMachine;
import dev.hearsay.bootstrap.Main;
import dev.hearsay.bootstrap.Repository;
import dev.hearsay.bootstrap.plugin.PluginJar;
import dev.hearsay.crypto.SignatureAlgorithmProvider;
import dev.hearsay.crypto.generate.CryptoGenerator;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.crypto.generate.GeneratorSettings;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.generate.OrganizationPlan;
import dev.hearsay.domain.provider.MetricsProvider;
import dev.hearsay.domain.provider.TransportProvider;
import dev.hearsay.domain.routing.StrategyProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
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

  private Process start(Path jar, String arguments) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp"));
    command.addAll(List.of(PluginJar.programClassPath(), Main.class.getName()));
    command.addAll(List.of(arguments.split(" ")));
    ProcessBuilder program =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output().toFile());
    program.environment().put("HEARSAY_CLASSPATH", jar.toString());
    return program.start();
  }

  private Path output() {
    return temporary.resolve("output");
  }

  /** Runs the program to its end, and returns what it prints. */
  private String run(Path jar, String arguments) throws Exception {
    Process program = start(jar, arguments);
    try {
      assertThat(program.waitFor(90, TimeUnit.SECONDS)).isTrue();
    } finally {
      program.destroyForcibly();
    }
    return Files.readString(output());
  }

  /** The transport is the one for Unix domain sockets that the page starts with. */
  @Test
  void demoUsesATransportThatIsNotInTheProgram() throws Exception {
    Path jar =
        new PluginJar(temporary)
            .withSources(Repository.file("dist/transport/src/main/java"), UnaryOperator.identity())
            .providing(TransportProvider.class, "com.example.UnixTransport")
            .build(temporary.resolve("unix.jar"));

    assertThat(
            run(
                jar,
                "demo --no-ui --fast --orgs 1 --peers 2 --blocks 2 --transport unix --json" + " -"))
        .contains("\"transport\":\"unix\"")
        .contains("\"deliveries\":2");
    assertThat(run(jar, "demo --transport pigeon"))
        .contains("'pigeon' is unknown; use grpc, memory, tcp, tls-socket, unix, websocket, or put")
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
                "demo --no-ui --fast --orgs 1 --peers 2 --blocks 2 --crypto own-ml-dsa-65 --json"
                    + " -"))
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
  void nodeWithAStrategyThatIsNotInTheProgramIsReplayedWithIt() throws Exception {
    Path jar = ring();
    Path recording = temporary.resolve("node.rec");
    Path config = configure("hearsay: {dissemination: own-ring}");
    Process node = start(jar, "node --config %s --record %s".formatted(config, recording));
    try {
      awaitOutput(node, "serving at");
    } finally {
      node.destroy();
      assertThat(node.waitFor(30, TimeUnit.SECONDS)).isTrue();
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
        .withSources(Repository.file("dist/plugin/src/main/java"), UnaryOperator.identity())
        .providing(MetricsProvider.class, "com.example.JmxProvider")
        .build(temporary.resolve("hearsay-jmx.jar"));
  }

  @Test
  void nodeReportsItsEventsToMetricsThatAreNotInTheProgram() throws Exception {
    Process node = start(jmx(), "node --config " + configure("hearsay: {metrics: jmx}"));
    try {
      awaitOutput(node, "serving at");

      assertThat(nodesWithEvents(node)).as("it tells at least that no peer is there").isEqualTo(1);
    } finally {
      end(node);
    }
  }

  @Test
  void eachNodeOfTheDemoHasMetricsOfItsOwn() throws Exception {
    Process demo =
        start(jmx(), "demo --no-ui --fast --orgs 1 --peers 3 --measure-idle 90s --metrics JMX");
    try {
      awaitOutput(demo, "all nodes know each other");

      assertThat(nodesWithEvents(demo)).isEqualTo(3);
    } finally {
      end(demo);
    }
  }

  private void awaitOutput(Process program, String text) throws IOException {
    await()
        .atMost(Duration.ofSeconds(60))
        .until(() -> Files.readString(output()).contains(text) || !program.isAlive());
    assertThat(program.isAlive()).as(Files.readString(output())).isTrue();
  }

  private static void end(Process program) throws InterruptedException {
    program.destroyForcibly();
    assertThat(program.waitFor(30, TimeUnit.SECONDS)).isTrue();
  }

  private Path configure(String more) throws IOException {
    Member peer =
        new CryptoGenerator(Clock.systemUTC())
            .generate(
                new GeneratorSettings(
                    temporary.resolve("keys"),
                    List.of(OrganizationPlan.of("Org1MSP", 1)),
                    List.of(),
                    KeyAlgorithm.P256,
                    List.of()))
            .peerOrganizations()
            .getFirst()
            .nodes()
            .getFirst();
    return Files.writeString(
        temporary.resolve("core.yaml"),
        """
        peer:
          localMspId: Org1MSP
          mspConfigPath: %s
          listenAddress: 127.0.0.1:0
          address: 127.0.0.1:7051
        %s
        """
            .formatted(peer.mspFolder(), more));
  }

  @SuppressWarnings("BanJNDI") // the test has started the process itself
  private static long nodesWithEvents(Process program) throws Exception {
    VirtualMachine machine = VirtualMachine.attach(String.valueOf(program.pid()));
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
