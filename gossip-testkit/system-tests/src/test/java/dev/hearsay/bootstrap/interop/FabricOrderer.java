// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.crypto.generate.GeneratedNetwork.Organization;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.fixtures.process.CommandResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** An orderer, which can be stopped or frozen, and started again. */
final class FabricOrderer implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Pattern HEIGHT = Pattern.compile("\"height\": *(\\d+)");

  private final FabricPrograms programs;
  private final Path folder;
  private final Organization organization;
  private final int id;
  private final Member member;
  private final ChildProcess process;
  private final List<Integer> ports = TestPorts.take(2);
  private @Nullable TransactionSender sender;
  private boolean isFrozen;

  /**
   * Creates an orderer that is not started.
   *
   * @param folder has its configuration when it starts
   * @param number its number in the organization
   */
  FabricOrderer(FabricPrograms programs, Path folder, Organization organization, int number) {
    this.programs = programs;
    this.folder = folder;
    this.organization = organization;
    id = number + 1;
    member = organization.nodes().get(number);
    process =
        programs.server(
            "orderer",
            Map.of("FABRIC_CFG_PATH", folder.toString(), "FABRIC_LOGGING_SPEC", "info"),
            folder.resolve("orderer.log"));
  }

  /** The values for its configuration. */
  Map<String, Object> values() {
    return Map.of(
        "ORDERER_PORT", ports.getFirst(),
        "ADMIN_PORT", ports.getLast(),
        "ORDERER_TLS", member.tlsFolder(),
        "ORDERER_NODE_MSP", member.mspFolder(),
        "FOLDER", folder);
  }

  /** The values for the configuration of a channel that these orderers serve. */
  static Map<String, Object> channelValues(List<FabricOrderer> orderers, Consensus consensus) {
    List<String> consenters =
        orderers.stream().map(orderer -> "{" + orderer.consenter(consensus) + "}").toList();
    return Map.of(
        "ORDERERS", orderers.stream().map(orderer -> orderer.endpoint().text()).toList(),
        "CONSENSUS",
            ConfigurationTemplate.fill(consensus.template(), Map.of("CONSENTERS", consenters)),
        "CHANNEL_CAPABILITY", consensus.capability(),
        "ORDERER_MSP", orderers.getFirst().organization.mspFolder());
  }

  private String consenter(Consensus consensus) {
    Path tls = member.tlsFolder().resolve("server.crt");
    String address =
        "Host: 127.0.0.1, Port: %s, ClientTLSCert: %s, ServerTLSCert: %s"
            .formatted(ports.getFirst(), tls, tls);
    return switch (consensus) {
      case RAFT -> address;
      case BFT ->
          "ID: %s, MSPID: %s, Identity: %s/signcerts/%s-cert.pem, %s"
              .formatted(
                  id, organization.plan().mspId(), member.mspFolder(), member.name(), address);
    };
  }

  /** Its number among the consenters of a channel with BFT. */
  int id() {
    return id;
  }

  /** Has its configuration, ledger and log. */
  Path folder() {
    return folder;
  }

  Endpoint endpoint() {
    return Endpoint.of("127.0.0.1", ports.getFirst());
  }

  /** The root of its TLS certificate. */
  Path tlsRoot() {
    return member.tlsFolder().resolve("ca.crt");
  }

  /** Starts it, without any channel. */
  void start() {
    process.start();
  }

  /** Joins a channel from its genesis block. Waits until the orderer serves. */
  void join(ChannelId channel, Path genesis) {
    await("the orderer joins " + channel)
        .atMost(TIMEOUT)
        .until(() -> {
          if (!process.isAlive()) {
            throw new IllegalStateException("the orderer has ended, see " + process.log());
          }
          return admin("join", channel, "--config-block", genesis.toString()).exitCode() == 0;
        });
  }

  private CommandResult admin(String action, ChannelId channel, String... more) {
    Path tls = member.tlsFolder();
    List<String> arguments =
        new ArrayList<>(List.of("channel", action, "--channelID", channel.toString()));
    arguments.addAll(List.of(more));
    arguments.addAll(List.of("-o", "127.0.0.1:" + ports.getLast()));
    arguments.addAll(List.of("--ca-file", tls.resolve("ca.crt").toString()));
    arguments.addAll(List.of("--client-cert", tls.resolve("server.crt").toString()));
    arguments.addAll(List.of("--client-key", tls.resolve("server.key").toString()));
    return programs.run(folder, Map.of(), "osnadmin", arguments.toArray(String[]::new));
  }

  /** The height of its ledger; 0 if it does not respond. */
  long height(ChannelId channel) {
    Matcher height = HEIGHT.matcher(admin("list", channel).out());
    return height.find() ? Long.parseLong(height.group(1)) : 0;
  }

  /** Sends transactions of this client, which must always be the same. */
  TransactionSender sender(Member client) {
    TransactionSender open = sender;
    if (open == null) {
      open = new TransactionSender(ports.getFirst(), tlsRoot(), client);
      sender = open;
    }
    return open;
  }

  /** Whether it runs, and is not frozen. */
  boolean isAlive() {
    return process.isAlive() && !isFrozen;
  }

  FabricLog log() {
    return new FabricLog(process);
  }

  void stop() {
    process.stop();
  }

  /** Ends it at once, like {@code kill -9}. */
  void kill() {
    process.kill();
  }

  /** Lets it do nothing, with all its connections open, until {@link #restore()}. */
  void freeze() {
    process.signal("STOP");
    isFrozen = true;
  }

  private void resume() {
    process.signal("CONT");
    isFrozen = false;
  }

  /** Starts or resumes it, unless it runs. */
  void restore() {
    if (isFrozen) {
      resume();
    } else if (!isAlive()) {
      start();
    }
  }

  @Override
  public void close() {
    TransactionSender open = sender;
    if (open != null) {
      open.close();
    }
    if (isFrozen) {
      resume();
    }
    process.stop();
  }
}
