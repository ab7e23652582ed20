// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import com.fasterxml.jackson.jr.ob.JSON;
import com.github.dockerjava.api.exception.DockerException;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.peer.delivery.Stall;
import dev.hearsay.platform.FileNames;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.MountableFile;

/**
 * A Hearsay node in a container. Configure it with Fabric's environment variables, for example
 * {@code withEnv("CORE_PEER_GOSSIP_BOOTSTRAP", "peer1:7051")}.
 *
 * <p>A node that was killed or shut down keeps its files and can be restarted. {@link #stop}
 * removes the container permanently.
 */
public final class HearsayContainer extends NodeContainer<HearsayContainer> {
  static final int PEER_PORT = 7051;
  private static final Logger LOG = LoggerFactory.getLogger(HearsayContainer.class);
  private static final String MSP_ID = "CORE_PEER_LOCALMSPID";
  private static final String ADMIN_ADDRESS = "CORE_HEARSAY_ADMINADDRESS";
  private static final String HEIGHT = "gossip_state_height";
  private static final int ADMIN_PORT = 9444;
  private static final String CONFIGURATION = "/etc/hearsay/";
  private static final String BLOCK_LOG = "/var/hearsay/blocks.log";

  /** The directory in which a node with multiple channels stores their blocks. */
  private static final String LEDGERS = "/var/hyperledger/production/hearsay-7051/ledgers/";

  /** The text that a node logs just before it starts gossiping. */
  private static final String SERVING = "serving at ";

  private final Set<String> channels = new LinkedHashSet<>();
  private final List<String> options = new ArrayList<>();

  /** The keys that were passed to the public constructor. */
  private final List<MountableFile> standaloneKeys = new ArrayList<>();

  /** The command that the test has set, or empty if the node runs the default command. */
  private List<String> ownCommand = List.of();

  /** The command with which the container was last started. */
  private List<String> lastCommand = List.of();

  private volatile @Nullable PkiId lastPkiId;

  /** Creates a node that gets its keys from a {@link HearsayNetwork}. */
  HearsayContainer(DockerImageName image) {
    super(image, SERVING, ADMIN_PORT);
    withEnv(ADMIN_ADDRESS, "0.0.0.0:" + ADMIN_PORT);
    withEnv("CORE_HEARSAY_ADMINPUBLIC", "true");
    // Disabling the optimizing JIT compiler (C2) speeds up startup. Its optimizations do not pay
    // off in a short test.
    withEnv("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1 -Xmx96m");
  }

  /**
   * Creates a node without starting it. If the node is added to a {@link HearsayNetwork}, the
   * network replaces the organization and the keys.
   *
   * @param image the node image, built from this project's Dockerfile
   * @param mspId the MSP ID of the node's organization
   * @param msp the node's MSP directory
   * @param tls the directory that contains {@code ca.crt}, {@code server.crt} and {@code
   *     server.key}
   */
  public HearsayContainer(DockerImageName image, String mspId, Path msp, Path tls) {
    this(image);
    MountableFile mspFiles = MountableFile.forHostPath(msp, Enrollment.READABLE);
    MountableFile tlsFiles = MountableFile.forHostPath(tls, Enrollment.READABLE);
    withEnv(MSP_ID, mspId);
    withCopyFileToContainer(mspFiles, CONFIGURATION + "msp");
    withCopyFileToContainer(tlsFiles, CONFIGURATION + "tls");
    standaloneKeys.addAll(List.of(mspFiles, tlsFiles));
  }

  @Override
  @SuppressWarnings("deprecation") // There is no other way to cancel a pending copy.
  void join(NodeSetup setup, Enrollment enrollment) {
    if (getCopyToFileContainerPathMap().keySet().removeAll(standaloneKeys)) {
      getEnvMap().remove(MSP_ID);
      LOG.warn(
          "{} uses the network's keys instead of the keys that were passed to its constructor",
          getNodeName());
    }
    setup.setVariables(enrollment);
    enrollment.copy(setup.keys().mspFolder(), CONFIGURATION + "msp");
    enrollment.copy(setup.keys().tlsFolder(), CONFIGURATION + "tls");
    enrollment.copy(setup.channel().joinBlock(mspId()), fileOf(setup.channel().name()));
    channels.add(setup.channel().name());
  }

  /**
   * Configures the node to join a channel at startup and store its blocks. Call this method once
   * per channel.
   *
   * @param genesisBlock the channel's genesis block
   * @return this container
   */
  public HearsayContainer withChannel(String name, Bytes genesisBlock) {
    withCopyToContainer(Transferable.of(genesisBlock.toArray(), Enrollment.READABLE), fileOf(name));
    channels.add(name);
    return this;
  }

  private static String fileOf(String channel) {
    return CONFIGURATION + channel + ".block";
  }

  /**
   * Adds command-line options for {@code hearsay node}. If you have replaced the whole command with
   * {@code withCommand}, the options are appended to your command.
   *
   * @return this container
   */
  public HearsayContainer withOptions(String... further) {
    options.addAll(List.of(further));
    return this;
  }

  @Override
  protected void configure() {
    List<String> current = List.of(getCommandParts());
    if (!current.equals(lastCommand)) {
      ownCommand = current;
    }
    List<String> command = ownCommand.isEmpty() ? defaultCommand() : ownCommand;
    lastCommand = Stream.concat(command.stream(), options.stream()).toList();
    setCommand(lastCommand.toArray(String[]::new));
  }

  private List<String> defaultCommand() {
    List<String> arguments = withConfiguration("node");
    if (channels.size() == 1) {
      arguments.addAll(List.of("--block-log", BLOCK_LOG));
    }
    return arguments;
  }

  private List<String> withConfiguration(String command) {
    List<String> arguments =
        new ArrayList<>(List.of(command, "--config", CONFIGURATION + "core.yaml"));
    channels.forEach(name -> arguments.addAll(List.of("--channel", name + "=" + fileOf(name))));
    return arguments;
  }

  @Override
  boolean listensOn(int port) {
    String setting =
        port == ADMIN_PORT ? getEnvMap().getOrDefault(ADMIN_ADDRESS, "") : metricsSetting();
    return setting.replaceAll("#.*", "").contains("0.0.0.0:" + port);
  }

  /**
   * Returns the value or the YAML that sets the metrics address, or an empty string if it is
   * unknown.
   */
  private String metricsSetting() {
    return Stream.of("CORE_METRICS_ADDRESS", "CORE_OPERATIONS_LISTENADDRESS")
        .flatMap(variable -> Stream.ofNullable(getEnvMap().get(variable)))
        .findFirst()
        .orElseGet(() ->
            ownCommand.isEmpty()
                ? copyFileFromContainer(
                    CONFIGURATION + "core.yaml",
                    file -> new String(file.readAllBytes(), StandardCharsets.UTF_8))
                : "");
  }

  // ---- state -----------------------------------------------------------------------------------

  /**
   * Runs a {@code hearsay} command inside the container to query the node. Examples are {@code
   * members}, {@code channels} and {@code rejections}.
   *
   * @return the command's output
   * @throws IllegalStateException if the command fails
   */
  public String ask(String... command) {
    ExecResult result = hearsay(List.of(command));
    if (result.getExitCode() != 0) {
      throw new IllegalStateException(getNodeName() + ": " + result.getStderr().strip());
    }
    return result.getStdout();
  }

  private ExecResult hearsay(List<String> arguments) {
    return execute(Map.of(), Stream.concat(Stream.of("hearsay"), arguments.stream()).toList());
  }

  /**
   * Returns the output of {@code hearsay doctor}, which checks the node's configuration and its
   * peers.
   */
  public String doctor() {
    ExecResult result = hearsay(withConfiguration("doctor"));
    return result.getStdout() + result.getStderr();
  }

  /**
   * Returns the number of other nodes that this node considers alive.
   *
   * @throws IOException if the node does not respond
   */
  public int members() throws IOException {
    return (int) metric("gossip_membership_members{state=\"alive\"}");
  }

  /** Asks the node, because its crypto adapter defines how the PKI-ID is computed. */
  @Override
  Optional<PkiId> pkiId() {
    try {
      if (takesPart()) {
        lastPkiId = idOf(admin("/node"));
      }
    } catch (IOException | DockerException unresponsiveOrRemoved) {
      // The other nodes still know the node by its last PKI-ID.
    }
    return Optional.ofNullable(lastPkiId);
  }

  @Override
  Optional<String> compareMembers(Set<String> reachable, Map<PkiId, String> network)
      throws IOException {
    Set<String> alive =
        list("members")
            .filter(member -> "alive".equals(member.get("state")))
            .flatMap(member -> Stream.ofNullable(network.get(idOf(member))))
            .collect(Collectors.toCollection(TreeSet::new));
    return alive.equals(reachable)
        ? Optional.empty()
        : Optional.of("has the live members %s instead of %s".formatted(alive, reachable));
  }

  @Override
  Optional<String> leader(String channel) throws IOException {
    Map<?, ?> status =
        list("channels")
            .filter(each -> channel.equals(each.get("name")))
            .findAny()
            .orElse(Map.of());
    if (Boolean.TRUE.equals(status.get("leads"))) {
      return Optional.of(getNodeName());
    }
    return status.get("leader") instanceof Map<?, ?> leader
        ? list("members")
            .filter(member -> idOf(member).equals(idOf(leader)))
            .map(member -> String.valueOf(member.get("endpoint")))
            .findAny()
        : Optional.empty();
  }

  private Map<String, Object> admin(String path) throws IOException {
    return JSON.std.mapFrom(response(connect(ADMIN_PORT, path)));
  }

  /** Returns the objects in one of the admin API's lists, such as {@code members}. */
  private Stream<Map<?, ?>> list(String name) throws IOException {
    return admin("/" + name).get(name) instanceof Collection<?> objects
        ? objects.stream().map(each -> (Map<?, ?>) each)
        : Stream.empty();
  }

  private static PkiId idOf(Map<?, ?> peer) {
    return new PkiId(Bytes.hex(String.valueOf(peer.get("id"))));
  }

  @Override
  public long height(String channel) throws IOException {
    return height(HEIGHT, channel, channels);
  }

  /**
   * A node creates a channel's series when it joins the channel, except for the series that exist
   * only while the channel is stalled, or after the node has become a leader.
   */
  @Override
  boolean isExpected(String series, Scrape scrape) {
    return channels.stream()
        .anyMatch(channel ->
            scrape.find(Scrape.series(HEIGHT, channel)).isPresent()
                ? transientSeries(channel).anyMatch(series::equals)
                : series.contains("channel=\"" + channel + "\""));
  }

  private static Stream<String> transientSeries(String channel) {
    return Stream.concat(
        Stream.of("gossip_orderer_connected", "gossip_orderer_last_block_seconds")
            .map(metric -> Scrape.series(metric, channel)),
        Stream.of(Stall.Cause.values())
            .map(cause ->
                "gossip_channel_stalled{cause=\"%s\",channel=\"%s\"}".formatted(cause, channel)));
  }

  /** Returns the numbers of the blocks received on the node's first channel, in delivery order. */
  public List<Long> blocks() {
    return blocks(channels.stream().findFirst().orElse(""));
  }

  /**
   * Returns the numbers of the blocks received on the given channel, in delivery order.
   *
   * @throws IllegalArgumentException if the node is not configured with that channel
   */
  public List<Long> blocks(String channel) {
    if (!channels.contains(channel)) {
      throw noChannel(channel, channels);
    }
    String file =
        channels.size() == 1 ? BLOCK_LOG : LEDGERS + FileNames.withSuffix(channel, ".blocks");
    // A ledger starts with the genesis block, which the node did not receive from the network.
    return copyFileFromContainer(file, HearsayContainer::blockNumbers).stream()
        .filter(number -> number != 0)
        .toList();
  }

  /**
   * Reads the block numbers from a file written by {@code hearsay node --block-log}. The file has
   * an eight-byte header followed by one record per block: number, length, block and a four-byte
   * checksum. The highest bit of the length is a flag. An incomplete last record is ignored.
   */
  static List<Long> blockNumbers(InputStream file) throws IOException {
    List<Long> numbers = new ArrayList<>();
    DataInputStream in = new DataInputStream(file);
    in.skipNBytes(8);
    try {
      while (true) {
        long number = in.readLong();
        in.skipNBytes((in.readInt() & Integer.MAX_VALUE) + 4L);
        numbers.add(number);
      }
    } catch (EOFException end) {
      return numbers;
    }
  }

  /**
   * Publishes a block through the node, which sends the block to the other nodes in the same
   * organization.
   *
   * @throws IOException if the node does not respond or rejects the block
   */
  public void publish(String channel, Bytes block) throws IOException {
    HttpURLConnection connection = connect(ADMIN_PORT, "/channels/" + channel + "/blocks");
    connection.setDoOutput(true);
    connection.setFixedLengthStreamingMode(block.length());
    try (OutputStream out = connection.getOutputStream()) {
      out.write(block.toArray());
    }
    response(connection);
  }
}
