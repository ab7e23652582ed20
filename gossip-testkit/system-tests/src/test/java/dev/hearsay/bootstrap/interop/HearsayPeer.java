// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.awaitility.Awaitility.await;

import dev.hearsay.application.service.GossipService;
import dev.hearsay.bootstrap.Cli;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.bootstrap.node.NodeProcess;
import dev.hearsay.bootstrap.node.StartedNode;
import dev.hearsay.cli.client.AdminClient;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.crypto.generate.GeneratedNetwork.Organization;
import dev.hearsay.domain.channel.ChannelPeer;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.routing.PushSettings;
import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.testkit.memory.RecordingMetrics;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A Hearsay node beside Fabric's programs, started like {@code hearsay node --block-log}. It can be
 * stopped and started again.
 */
final class HearsayPeer implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** Enough to still have a leadership change after several minutes of gossip. */
  private static final int MAX_EVENTS = 200_000;

  private final Member member;
  private final Endpoint endpoint;
  private final Endpoint admin = Endpoint.of("127.0.0.1", TestPorts.next());
  private final Path configuration;
  private final String channel;
  private final RecordingMetrics events = new RecordingMetrics(MAX_EVENTS);
  private @Nullable NodeProcess node;
  private boolean listed = true;

  /** How it gets blocks, beside those that other peers send. */
  enum Role {
    /** It asks no orderer. */
    FOLLOWER,
    /**
     * It asks the orderer, and keeps the blocks for itself, as in Fabric's sample configuration.
     */
    STATIC_LEADER,
    /** It asks the orderer while it is elected, and publishes the blocks. */
    CANDIDATE
  }

  private HearsayPeer(
      Organization organization,
      Path genesis,
      Member member,
      String strategy,
      Role role,
      List<Endpoint> bootstrap) {
    this.member = member;
    endpoint = Endpoint.of("127.0.0.1", TestPorts.next());
    channel = FabricNetwork.CHANNEL + "=" + genesis;
    configuration =
        ConfigurationTemplate.write(
            "hearsay.yaml",
            folder(),
            Map.ofEntries(
                Map.entry("ADMIN", admin),
                Map.entry("STRATEGY", strategy),
                Map.entry("MSPID", organization.plan().mspId()),
                Map.entry("MSP", member.mspFolder()),
                Map.entry("TLS", member.tlsFolder()),
                Map.entry("ENDPOINT", endpoint),
                Map.entry(
                    "BOOTSTRAP",
                    bootstrap.stream().map(Endpoint::text).collect(Collectors.joining(" "))),
                Map.entry("ORG_LEADER", role == Role.STATIC_LEADER),
                Map.entry("LEADER_ELECTION", role == Role.CANDIDATE),
                Map.entry("BLOCK_GOSSIP", role == Role.CANDIDATE)));
  }

  private Path folder() {
    try {
      return Files.createDirectories(member.mspFolder().resolveSibling("node"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Starts a node of organization 1 or 2. */
  static HearsayPeer of(FabricNetwork network, int org) {
    return of(network, org, PushSettings.defaults().strategy());
  }

  /** Starts a node that uses the named dissemination strategy. */
  static HearsayPeer of(FabricNetwork network, int org, String strategy) {
    HearsayPeer peer = create(network, org, strategy);
    peer.start();
    return peer;
  }

  /** Starts a node of organization 1 or 2 that hides from Fabric's service discovery. */
  static HearsayPeer hidden(FabricNetwork network, int org) {
    return unlisted(
        network,
        org,
        yaml -> yaml.replace("\nhearsay:\n", "\nhearsay:\n  listInServiceDiscovery: false\n"));
  }

  /** Starts a node of organization 1 or 2 that has no external endpoint. */
  static HearsayPeer internal(FabricNetwork network, int org) {
    return unlisted(network, org, yaml -> yaml.replaceFirst("externalEndpoint: .*", ""));
  }

  private static HearsayPeer unlisted(FabricNetwork network, int org, UnaryOperator<String> edit) {
    HearsayPeer peer = create(network, org, PushSettings.defaults().strategy());
    try {
      Path file = peer.configuration;
      Files.writeString(file, edit.apply(Files.readString(file)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    peer.listed = false;
    peer.start();
    return peer;
  }

  private static HearsayPeer create(FabricNetwork network, int org, String strategy) {
    return new HearsayPeer(
        network.organization(org),
        network.genesis(),
        network.unusedMember(org),
        strategy,
        Role.FOLLOWER,
        List.of(network.peer(org, 0).endpoint(), network.peer(org, 1).endpoint()));
  }

  boolean isListed() {
    return listed;
  }

  /**
   * Creates a node of organization 1 without starting it.
   *
   * @param bootstrap peers of the organization
   */
  static HearsayPeer in(FabricNetwork network, Role role, List<Endpoint> bootstrap) {
    return in(network.organization(1), network.genesis(), network.unusedMember(1), role, bootstrap);
  }

  /**
   * Creates a node without starting it.
   *
   * @param genesis the file with the genesis block of the channel
   * @param bootstrap peers of the organization
   */
  static HearsayPeer in(
      Organization organization, Path genesis, Member member, Role role, List<Endpoint> bootstrap) {
    return new HearsayPeer(
        organization, genesis, member, PushSettings.defaults().strategy(), role, bootstrap);
  }

  /** The same node as a process of its own. Do not start both at the same time. */
  ChildProcess process() {
    return process(Cli.process())
        .arguments("--channel", channel, "--block-log", blockLog().toString());
  }

  /** Returns the same node as a process of the given Hearsay build, without any channel. */
  ChildProcess process(ChildProcess hearsay) {
    return hearsay
        .arguments("node", "--config", configuration.toString())
        .logTo(folder().resolve("node.log"))
        .onStart(LeftoverProcesses::record);
  }

  private Path blockLog() {
    return folder().resolve("blocks.log");
  }

  void start() {
    node = StartedNode.withBlockLog(configuration, channel, blockLog(), events);
  }

  void stop() {
    NodeProcess running = node;
    node = null;
    if (running != null) {
      running.close();
    }
  }

  GossipService service() {
    return Objects.requireNonNull(node, member.name() + " is stopped").service();
  }

  /** Its keys and certificates. */
  Member member() {
    return member;
  }

  Endpoint endpoint() {
    return endpoint;
  }

  /** Returns the address of the node's admin API. */
  Endpoint admin() {
    return admin;
  }

  /** The file with its configuration. */
  Path configuration() {
    return configuration;
  }

  PkiId pkiId() {
    return service().selfMembershipInfo().pkiId();
  }

  /** The channel configuration that is in effect. */
  ChannelConfig config() {
    return service().view().channel(FabricNetwork.CHANNEL).orElseThrow().config();
  }

  /** The peers that it sees alive in the channel. */
  Set<PkiId> peers() {
    return service().peersOfChannel(FabricNetwork.CHANNEL).stream()
        .map(ChannelPeer::member)
        .map(seen -> seen.pkiId())
        .collect(Collectors.toSet());
  }

  /** Waits until its ledger has this height. */
  void awaitHeight(long height) {
    await(member.name() + " has " + height + " blocks")
        .atMost(TIMEOUT)
        .until(() ->
            service()
                .view()
                .channel(FabricNetwork.CHANNEL)
                .filter(channel -> channel.ledgerHeight() >= height)
                .isPresent());
  }

  /** Returns the node's events of one type, including those before a restart. */
  <E extends GossipEvent> List<E> events(Class<E> type) {
    return events.events(type);
  }

  /** How it got each block that a peer has sent. */
  Map<Long, BlockRoute> routes() {
    return events.events(GossipEvent.BlockDelivered.class).stream()
        .collect(Collectors.toMap(block -> block.number(), block -> block.route()));
  }

  /** Publishes a block of the channel, as a node that gets it from an orderer. */
  void publish(Bytes block) throws InterruptedException {
    try (AdminClient client = new AdminClient(admin)) {
      client.publish(FabricNetwork.CHANNEL, block);
    }
  }

  /** Whether it is the elected leader of its organization. */
  boolean isLeader() {
    List<GossipEvent.LeaderChanged> changes = events.events(GossipEvent.LeaderChanged.class);
    return !changes.isEmpty() && changes.getLast().leader();
  }

  /** The orderer that sends it blocks; {@link Endpoint#NONE} if none does. */
  Endpoint orderer() throws InterruptedException {
    return new Endpoint(String.valueOf(channelStatus().get("orderer")));
  }

  /** Returns the number of the first stored block. */
  long firstBlock() throws InterruptedException {
    return channelStatus().get("firstBlock") instanceof Number first ? first.longValue() : -1;
  }

  /** What the admin API reports about the channel. */
  Map<?, ?> channelStatus() throws InterruptedException {
    try (AdminClient client = new AdminClient(admin)) {
      List<?> channels = (List<?>) Objects.requireNonNull(client.get("/channels").get("channels"));
      return (Map<?, ?>) channels.getFirst();
    }
  }

  /** The hash of the last block in its ledger. */
  Bytes lastHash() throws InterruptedException {
    try (AdminClient client = new AdminClient(admin)) {
      return client.ledger(FabricNetwork.CHANNEL).hash();
    }
  }

  /** Waits until the ledger has every block from block 0 up to the given height. */
  void awaitWholeChain(long height) {
    awaitHeight(height);
    await(member.name() + " has block 0").atMost(TIMEOUT).until(() -> firstBlock() == 0);
  }

  /** Returns the last height that its ledger reported, or 0 if there is none. */
  long ledgerHeight() {
    List<GossipEvent.LedgerHeight> reported = events(GossipEvent.LedgerHeight.class);
    return reported.isEmpty() ? 0 : reported.getLast().height();
  }

  /** How many blocks it has added to its ledger, including restarts. */
  long blocksCommitted() {
    return events.count(GossipEvent.BlockCommitted.class);
  }

  /** How often it has skipped blocks, including restarts. */
  long blocksSkipped() {
    return events.count(GossipEvent.BlocksSkipped.class);
  }

  /** The names by which Fabric's logs mention it. */
  List<String> names() {
    return List.of(pkiId().value().toHex(), endpoint.text());
  }

  @Override
  public void close() {
    stop();
  }
}
