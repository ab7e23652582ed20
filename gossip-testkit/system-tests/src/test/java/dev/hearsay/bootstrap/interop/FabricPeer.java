// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.bootstrap.interop.ServiceDiscovery.Found;
import dev.hearsay.bootstrap.it.SigningPeer;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.crypto.generate.GeneratedNetwork.Organization;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.fixtures.process.CommandResult;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A Fabric peer. It keeps its ledger when it is stopped and started again. The first peer of an
 * organization answers requests for up to eleven blocks, others for up to six.
 */
final class FabricPeer implements AutoCloseable {
  /**
   * Long, since a peer that is behind asks others at random for ten blocks at a time, and every
   * second one permits only five.
   */
  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  private static final Pattern HEIGHT = Pattern.compile("\"height\":(\\d+)");
  private static final Pattern HASH = Pattern.compile("\"currentBlockHash\":\"([^\"]+)\"");

  /** With the messages that it receives, and all that it learns about other peers. */
  private static final String LOG_LEVELS =
      "info:gossip.gossip=debug:gossip.discovery=debug:grpc=error";

  private final FabricPrograms programs;
  private final Path folder;
  private final Organization organization;
  private final int number;
  private final ServiceDiscovery discovery;
  private final List<Integer> ports = TestPorts.take(2);
  private Endpoint bootstrap = Endpoint.NONE;
  private @Nullable ChildProcess process;

  FabricPeer(FabricPrograms programs, Path folder, Organization organization, int number) {
    this.programs = programs;
    this.folder = folder;
    this.organization = organization;
    this.number = number;
    SigningPeer admin = SigningPeer.of(organization, organization.admin());
    discovery = new ServiceDiscovery(port(), tlsRoot(), admin);
  }

  int port() {
    return ports.getFirst();
  }

  Endpoint endpoint() {
    return Endpoint.of("127.0.0.1", port());
  }

  /** Its keys and certificates. */
  Member member() {
    return organization.nodes().get(number);
  }

  /** The root of its TLS certificate. */
  Path tlsRoot() {
    return member().tlsFolder().resolve("ca.crt");
  }

  /** Starts it for the first time, with another peer of its organization as bootstrap peer. */
  void startWithBootstrap(FabricPeer other) {
    bootstrap = other.endpoint();
    start(Map.of());
  }

  /**
   * Starts it with other settings than before.
   *
   * @param settings variables in addition to the usual ones, or instead of them
   */
  void start(Map<String, String> settings) {
    Map<String, String> environment = new HashMap<>(environment(bootstrap));
    environment.putAll(settings);
    process =
        programs
            .server("peer", environment, folder.resolve(member().name() + ".log"))
            .arguments("node", "start");
    start();
  }

  private Map<String, String> environment(Endpoint other) {
    Path tls = member().tlsFolder();
    Map<String, String> environment = new HashMap<>();
    environment.put("FABRIC_CFG_PATH", folder.toString());
    environment.put("FABRIC_LOGGING_SPEC", LOG_LEVELS);
    environment.put("CORE_PEER_ID", member().name());
    environment.put("CORE_PEER_LOCALMSPID", organization.plan().mspId());
    environment.put("CORE_PEER_MSPCONFIGPATH", member().mspFolder().toString());
    environment.put("CORE_PEER_ADDRESS", endpoint().text());
    environment.put("CORE_PEER_LISTENADDRESS", endpoint().text());
    environment.put("CORE_PEER_CHAINCODELISTENADDRESS", "127.0.0.1:" + ports.getLast());
    environment.put(
        "CORE_PEER_FILESYSTEMPATH", folder.resolve("data-" + member().name()).toString());
    environment.put(
        "CORE_LEDGER_SNAPSHOTS_ROOTDIR", folder.resolve("snap-" + member().name()).toString());
    environment.put("CORE_OPERATIONS_LISTENADDRESS", "127.0.0.1:0");
    environment.put("CORE_PEER_TLS_CERT_FILE", tls.resolve("server.crt").toString());
    environment.put("CORE_PEER_TLS_KEY_FILE", tls.resolve("server.key").toString());
    environment.put("CORE_PEER_TLS_ROOTCERT_FILE", tlsRoot().toString());
    environment.put("CORE_PEER_GOSSIP_BOOTSTRAP", other.text());
    environment.put("CORE_PEER_GOSSIP_ENDPOINT", endpoint().text());
    environment.put("CORE_PEER_GOSSIP_EXTERNALENDPOINT", endpoint().text());
    environment.put("CORE_PEER_GOSSIP_ORGLEADER", String.valueOf(number == 0));
    environment.put("CORE_PEER_GOSSIP_STATE_BATCHSIZE", number == 0 ? "10" : "5");
    return environment;
  }

  private ChildProcess process() {
    return Objects.requireNonNull(process, member().name() + " has not been started");
  }

  /** Starts it and waits until it serves. */
  void start() {
    process().start();
    await(member().name() + " serves")
        .atMost(TIMEOUT)
        .until(() -> {
          if (!process().isAlive()) {
            throw new IllegalStateException(member().name() + " has ended, see " + process().log());
          }
          return isServing();
        });
  }

  private boolean isServing() {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port())) {
      return socket.isConnected();
    } catch (IOException refused) {
      return false;
    }
  }

  void stop() {
    process().stop();
  }

  boolean isAlive() {
    return process().isAlive();
  }

  /** Its log, with debug lines of gossip. */
  FabricLog log() {
    return new FabricLog(process());
  }

  // ---- administration

  private CommandResult peerCommand(String... arguments) {
    Member admin = organization.admin();
    return programs.run(
        folder,
        Map.of(
            "FABRIC_CFG_PATH", folder.toString(),
            "FABRIC_LOGGING_SPEC", "error",
            "CORE_PEER_LOCALMSPID", organization.plan().mspId(),
            "CORE_PEER_MSPCONFIGPATH", admin.mspFolder().toString(),
            "CORE_PEER_ADDRESS", endpoint().text(),
            "CORE_PEER_TLS_ROOTCERT_FILE", tlsRoot().toString()),
        "peer",
        arguments);
  }

  void join(Path genesis) {
    await(member().name() + " joins")
        .atMost(TIMEOUT)
        .until(() -> peerCommand("channel", "join", "-b", genesis.toString()).exitCode() == 0);
  }

  /** Takes a snapshot of the ledger, which has the given height, and returns its directory. */
  Path snapshot(long height) {
    String channel = FabricNetwork.CHANNEL.toString();
    peerCommand(
            "snapshot",
            "submitrequest",
            "-c",
            channel,
            "-b",
            "0",
            "--peerAddress",
            endpoint().text(),
            "--tlsRootCertFile",
            tlsRoot().toString())
        .expectSuccess();
    Path snapshot =
        folder
            .resolve("snap-" + member().name())
            .resolve("completed")
            .resolve(channel)
            .resolve(Long.toString(height - 1));
    await("the snapshot is complete").atMost(TIMEOUT).until(() -> Files.isDirectory(snapshot));
    return snapshot;
  }

  /** Joins the channel from a snapshot, so that the peer never has the earlier blocks. */
  void joinBySnapshot(Path snapshot) {
    await(member().name() + " joins")
        .atMost(TIMEOUT)
        .until(() ->
            peerCommand("channel", "joinbysnapshot", "--snapshotpath", snapshot.toString())
                    .exitCode()
                == 0);
  }

  /** The hash of the last block in its ledger; empty if it does not respond. */
  Bytes lastHash(ChannelId channel) {
    return ledgerInfo(channel, HASH)
        .map(Base64.getDecoder()::decode)
        .map(Bytes::wrap)
        .orElse(Bytes.EMPTY);
  }

  private Optional<String> ledgerInfo(ChannelId channel, Pattern field) {
    CommandResult outcome = peerCommand("channel", "getinfo", "-c", channel.toString());
    Matcher found = field.matcher(outcome.out());
    return outcome.exitCode() == 0 && found.find() ? Optional.of(found.group(1)) : Optional.empty();
  }

  /** Waits until its ledger has this height, whether or not the peer has announced it. */
  void awaitCommitted(ChannelId channel, long height) {
    await(member().name() + " has committed " + height + " blocks of " + channel)
        .atMost(TIMEOUT)
        .until(
            () -> ledgerInfo(channel, HEIGHT).filter(h -> Long.parseLong(h) >= height).isPresent());
  }

  /** Waits until its discovery service reports this ledger height. */
  void awaitHeight(ChannelId channel, long height) {
    await(member().name() + " has " + height + " blocks of " + channel)
        .atMost(TIMEOUT)
        .until(() ->
            discovery.peers(channel).stream()
                .anyMatch(peer -> peer.endpoint().equals(endpoint()) && peer.height() >= height));
  }

  /** Runs a command of its administrator that needs the channel and an orderer. */
  CommandResult order(FabricOrderer orderer, String... command) {
    List<String> arguments = new ArrayList<>(List.of(command));
    arguments.addAll(List.of("--channelID", FabricNetwork.CHANNEL.toString()));
    arguments.addAll(List.of("--orderer", orderer.endpoint().text()));
    arguments.addAll(List.of("--tls", "--cafile", orderer.tlsRoot().toString()));
    return peerCommand(arguments.toArray(String[]::new));
  }

  /** Writes a block of the channel, as the orderer has it, into a file. */
  void fetch(long number, Path file, FabricOrderer orderer) {
    order(orderer, "channel", "fetch", Long.toString(number), file.toString()).expectSuccess();
  }

  /** Installs a package with a chaincode. */
  void install(Path chaincode) {
    peerCommand("lifecycle", "chaincode", "install", chaincode.toString()).expectSuccess();
  }

  /** What a chaincode returns that it has installed, without a transaction. */
  CommandResult query(String chaincode, String arguments) {
    return peerCommand(
        "chaincode",
        "query",
        "--name",
        chaincode,
        "--ctor",
        arguments,
        "--channelID",
        FabricNetwork.CHANNEL.toString());
  }

  /** Whether it has the private data of an approval. */
  boolean hasApproval(String chaincode) {
    CommandResult outcome =
        peerCommand(
            "lifecycle",
            "chaincode",
            "queryapproved",
            "--name",
            chaincode,
            "--channelID",
            FabricNetwork.CHANNEL.toString());
    return outcome.exitCode() == 0;
  }

  /**
   * The peers that its service discovery lists in the channel, including itself, with their
   * heights; none if it does not respond.
   */
  Map<Endpoint, Long> members() {
    return members(Found::height);
  }

  /** The certificates, in PEM, of the peers that {@link #members()} lists. */
  Map<Endpoint, String> certificates() {
    return members(Found::certificate);
  }

  private <T> Map<Endpoint, T> members(Function<Found, T> property) {
    Map<Endpoint, T> members = new TreeMap<>();
    discovery
        .peers(FabricNetwork.CHANNEL)
        .forEach(peer -> members.put(peer.endpoint(), property.apply(peer)));
    return members;
  }

  @Override
  public void close() {
    discovery.close();
    if (process != null) {
      process.stop();
    }
  }
}
