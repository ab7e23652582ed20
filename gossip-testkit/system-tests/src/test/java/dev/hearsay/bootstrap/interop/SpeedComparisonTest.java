// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.interop;

import static dev.hearsay.bootstrap.interop.OrdererCluster.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.bootstrap.interop.HearsayPeer.Role;
import dev.hearsay.cli.client.AdminClient;
import dev.hearsay.cli.client.AdminException;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.OrdererClient.Content;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import dev.hearsay.fixtures.NewConfigurations;
import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.grpc.GrpcOrdererClient;
import dev.hearsay.grpc.GrpcTransports;
import dev.hearsay.testkit.contracts.OrdererRecorder;
import dev.hearsay.wire.config.ConfigBlocks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;

/**
 * Compares the speed of catch-up and backfill with the previous release, on a node with the Helm
 * chart's heap, six channels, a slow disk and a distant source. The releases alternate, so that
 * other load on the machine affects both.
 */
@Tag("speed")
@EnabledIfEnvironmentVariable(
    named = "SPEED_ROUNDS",
    matches = "\\d+",
    disabledReason = ".ci/speed runs the comparison")
class SpeedComparisonTest {
  private static final int BLOCKS = 600;
  private static final int BLOCK_BYTES = 100_000;
  private static final int IDLE_CHANNELS = 5;
  private static final Duration ROUND_TRIP = Duration.ofMillis(40);
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final double MAX_SLOWDOWN = 1.3;

  private final FabricPrograms programs = FabricPrograms.find().orElseThrow();
  private final Path folder = NetworkPerClass.emptyFolder("SpeedComparisonTest");
  private final Path latest = folder.resolve("latest.block");
  private final List<String> idleChannels = new ArrayList<>();

  @AutoClose
  private final OrdererCluster ordering =
      new OrdererCluster(programs, folder, Consensus.RAFT, 1, 3);

  private final FabricOrderer orderer = ordering.orderers().getFirst();

  /** The durations of one scenario in each round, in milliseconds. */
  private record Result(String scenario, List<Long> previous, List<Long> current) {
    double slowdown() {
      return (double) median(current) / median(previous);
    }

    private static long median(List<Long> millis) {
      return millis.stream().sorted().toList().get(millis.size() / 2);
    }

    @Override
    public String toString() {
      return "%s: %s ms %s; previous release: %s ms %s"
          .formatted(scenario, median(current), current, median(previous), previous);
    }
  }

  @FabricTest
  void catchUpAndBackfillAreAsFastAsInThePreviousRelease() throws IOException {
    LeftoverProcesses.endAll();
    createChannels();

    List<Result> results = new ArrayList<>(fromOrderer());
    results.addAll(fromPeer());

    assertThat(results).allMatch(result -> result.slowdown() <= MAX_SLOWDOWN);
  }

  private void createChannels() throws IOException {
    ordering.writeGenesis(Map.of("ORG1_ANCHOR", TestPorts.next(), "ORG2_ANCHOR", TestPorts.next()));
    ordering.start();
    for (int i = 0; i < IDLE_CHANNELS; i++) {
      ChannelId idle = ChannelId.of("idle" + i);
      Path genesis = folder.resolve(idle + ".block");
      programs.writeGenesis(folder, idle, genesis);
      orderer.join(idle, genesis);
      idleChannels.addAll(List.of("--channel", idle + "=" + genesis));
    }
    for (int i = 0; i < BLOCKS; i++) {
      ordering.order(BLOCK_BYTES);
    }
    ordering.configure(
        ConfigUpdateRequest.of(
            ordering.genesis(),
            NewConfigurations::addPolicy,
            ordering.members(1),
            ordering.members(2)));
    await().atMost(TIMEOUT).until(() -> orderer.height(CHANNEL) == ordering.height());
    downloadLatestBlock();
  }

  private void downloadLatestBlock() throws IOException {
    var reader = ordering.peer(1);
    OrdererRecorder delivered = new OrdererRecorder();
    try (GrpcTransports transports = new GrpcTransports(1);
        GrpcOrdererClient client =
            OrdererCluster.client(
                reader, reader.crypto()::sign, InstantSource.system(), transports)) {
      client.start(delivered);
      client.deliver(
          0,
          ConfigBlocks.orderingService(ordering.genesis()).orElseThrow().orderers().getFirst(),
          DeliverRequest.from(CHANNEL, ordering.height() - 1, Content.BLOCKS));
      client.request(0, 1);
      Files.write(latest, delivered.awaitBlocks(0, 1).getFirst().toArray());
    }
  }

  private List<Result> fromOrderer() throws IOException {
    HearsayPeer leader = node(0, Role.STATIC_LEADER);
    try (LatencyProxy proxy = new LatencyProxy(orderer.endpoint(), ROUND_TRIP)) {
      configure(
          leader,
          "deliveryclient: {",
          "deliveryclient: {addressOverrides: [{from: '%s', to: '%s', caCertsFile: '%s'}], "
              .formatted(orderer.endpoint(), proxy.endpoint(), orderer.tlsRoot()));
      return List.of(
          compare("catch-up from an orderer", leader, ordering.genesisFile()),
          compare("backfill from an orderer", leader, latest));
    }
  }

  private List<Result> fromPeer() throws IOException {
    HearsayPeer source = node(1, Role.STATIC_LEADER);
    try (LatencyProxy proxy = advertiseProxy(source);
        ChildProcess process = process(source, "CURRENT_RELEASE", ordering.genesisFile()).start()) {
      awaitBlocks(source, process, ordering.height());
      HearsayPeer follower = node(2, Role.FOLLOWER, proxy.endpoint());
      try (LatencyProxy _ = advertiseProxy(follower)) {
        return List.of(
            compare("catch-up from a peer", follower, ordering.genesisFile()),
            compare("backfill from a peer", follower, latest));
      }
    }
  }

  private HearsayPeer node(int number, Role role, Endpoint... bootstrap) {
    var org = ordering.members(1);
    return HearsayPeer.in(
        org, ordering.genesisFile(), org.nodes().get(number), role, List.of(bootstrap));
  }

  private static LatencyProxy advertiseProxy(HearsayPeer node) throws IOException {
    LatencyProxy proxy = new LatencyProxy(node.endpoint(), ROUND_TRIP);
    for (String key : List.of("endpoint: ", "externalEndpoint: ")) {
      configure(node, key + node.endpoint(), key + proxy.endpoint());
    }
    return proxy;
  }

  private static void configure(HearsayPeer node, String text, String replacement)
      throws IOException {
    String yaml = Files.readString(node.configuration());
    assertThat(yaml).contains(text);
    Files.writeString(node.configuration(), yaml.replace(text, replacement));
  }

  private Result compare(String scenario, HearsayPeer node, Path joinBlock) {
    Result result = new Result(scenario, new ArrayList<>(), new ArrayList<>());
    for (int round = Integer.parseInt(variable("SPEED_ROUNDS")); round > 0; round--) {
      result.previous().add(fetchMillis(node, "PREVIOUS_RELEASE", joinBlock));
      result.current().add(fetchMillis(node, "CURRENT_RELEASE", joinBlock));
    }
    System.out.println(result);
    return result;
  }

  /** Measures from the first fetched block, because timers decide when a node finds its source. */
  private long fetchMillis(HearsayPeer node, String release, Path joinBlock) {
    try (ChildProcess process = process(node, release, joinBlock)) {
      process.environment(Map.of("LD_PRELOAD", variable("SLOW_DISK"))).start();
      awaitBlocks(node, process, 2);
      long beginNanos = System.nanoTime();
      awaitBlocks(node, process, ordering.height());
      return Duration.ofNanos(System.nanoTime() - beginNanos).toMillis();
    }
  }

  /** Returns a process with an empty data directory. */
  private ChildProcess process(HearsayPeer node, String release, Path joinBlock) {
    Path data = NetworkPerClass.emptyFolder("SpeedComparisonTest/" + node.member().name());
    ChildProcess hearsay =
        ChildProcess.of(ChildProcess.JAVA, "-XX:+UseSerialGC")
            .arguments("-Xmx256m", "-Xms24m", "-XX:NewSize=8m", "-XX:NewRatio=7")
            .arguments("-jar", Path.of(variable(release), "hearsay.jar").toString());
    return node.process(hearsay)
        .withoutVariables(name -> name.startsWith("CORE_"))
        .environment(Map.of("CORE_PEER_FILESYSTEMPATH", data.toString()))
        .arguments(idleChannels)
        .arguments("--channel", CHANNEL + "=" + joinBlock);
  }

  private static void awaitBlocks(HearsayPeer node, ChildProcess process, long count) {
    try (AdminClient client = new AdminClient(node.admin())) {
      await(node.member().name() + " has " + count + " blocks")
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofMillis(50))
          .failFast("the node has exited, see " + process.log(), () -> !process.isAlive())
          .ignoreExceptionsInstanceOf(AdminException.class)
          .until(() -> storedBlocks(client) >= count);
    }
  }

  private static long storedBlocks(AdminClient client) throws InterruptedException {
    for (Object each : (List<?>) Objects.requireNonNull(client.get("/channels").get("channels"))) {
      if (each instanceof Map<?, ?> status
          && CHANNEL.toString().equals(status.get("name"))
          && status.get("height") instanceof Number height
          && status.get("firstBlock") instanceof Number first) {
        return height.longValue() - first.longValue();
      }
    }
    return 0;
  }

  private static String variable(String name) {
    return Objects.requireNonNull(System.getenv(name), name);
  }
}
