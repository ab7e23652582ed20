// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.doctor;

import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.cli.node.ConfigurationOptions;
import dev.hearsay.cli.node.JdkBugs;
import dev.hearsay.cli.node.LocalCertificate;
import dev.hearsay.cli.node.NodeLauncher;
import dev.hearsay.cli.node.NodePreview;
import dev.hearsay.cli.node.NodeProfile;
import dev.hearsay.cli.support.BaseCommand;
import dev.hearsay.cli.support.ExitCodes;
import dev.hearsay.cli.support.OutputTarget;
import dev.hearsay.cli.support.Quantity;
import dev.hearsay.peer.delivery.DeliveryClientSettings;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import java.io.PrintWriter;
import java.time.Clock;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code hearsay doctor} command, which looks for problems in a node's configuration and tests
 * the peers that the configuration lists. The command can be used while the node is running.
 */
@Command(
    name = "doctor",
    description =
        "Checks a node's configuration for problems, and contacts the peers and orderers that it"
            + " lists. Safe to use while the node is running. Exits with 0 if no problem was found,"
            + " with 1 if a problem was found or the HSM or remote signer is unavailable, and with"
            + " 2 if the"
            + " configuration is invalid.")
public final class DoctorCommand extends BaseCommand {
  private final NodeLauncher launcher;
  private final InstantSource clock;
  private final Runtime.Version java;
  @Mixin private ConfigurationOptions options = new ConfigurationOptions();

  @Option(
      names = "--json",
      paramLabel = "FILE",
      description = "writes the findings as JSON to this file; - for standard output")
  private @Nullable String json;

  /** Creates the command. */
  public DoctorCommand(NodeLauncher launcher) {
    this(launcher, Clock.systemUTC(), Runtime.version());
  }

  /** Creates the command with the given clock and Java version. */
  DoctorCommand(NodeLauncher launcher, InstantSource clock, Runtime.Version java) {
    this.launcher = launcher;
    this.clock = clock;
    this.java = java;
  }

  /**
   * The outcome of the examination.
   *
   * @param node a human-readable description of the node
   * @param listing whether Fabric's service discovery lists the node
   * @param contacts the addresses that were contacted
   * @param notes the warnings about CRLs
   */
  private record Result(
      String node,
      Listing listing,
      List<String> contacts,
      List<Finding> findings,
      List<String> notes) {
    Map<String, @Nullable Object> toJson(Optional<String> jdkBugs) {
      Map<String, @Nullable Object> fields = new LinkedHashMap<>();
      fields.put("contacts", contacts);
      fields.put("listedInServiceDiscovery", listing == Listing.LISTED);
      jdkBugs.ifPresent(bugs -> fields.put("javaFaults", bugs));
      fields.put("findings", findings.stream().map(Finding::toJson).toList());
      return fields;
    }
  }

  /** A search for problems that involves contacting remote nodes. */
  private interface Search {
    List<Finding> find() throws InterruptedException;
  }

  @Override
  public Integer call() throws InterruptedException {
    OutputTarget target = OutputTarget.fileOrStandardOutput("--json", json);
    target.check();
    NodeLauncher.Definition definition = options.read(launcher, stderr()::println);
    Result result = examine(definition, options.channels(launcher));
    Optional<String> jdkBugs = JdkBugs.describe(java, definition.usesGrpc());
    PrintWriter out = OutputTarget.report(commandLine(), target);
    print(result, definition.profile().delivery(), jdkBugs, out);
    target.writeJson(result.toJson(jdkBugs), stdout());
    return result.findings().isEmpty() ? ExitCodes.SUCCESS : ExitCodes.FAILURE;
  }

  private Result examine(NodeLauncher.Definition definition, List<JoinBlock> channels)
      throws InterruptedException {
    NodeProfile settings = definition.profile();
    FileChecks files = new FileChecks(settings, clock.instant());
    files.checkCertificates();
    Listing listing = Listing.of(settings.endpoints());
    if (hasExpiredIdentity(settings)) {
      return new Result(
          "a node that cannot start", listing, List.of(), files.findings(), List.of());
    }
    try (NodePreview node = definition.preview(channels)) {
      PeerChecks peers = new PeerChecks(node, clock);
      OrdererChecks orderers = new OrdererChecks(node);
      files.checkConfiguration(node);
      List<Finding> findings = new ArrayList<>(files.findings());
      ConcurrentChecks.ask(List.<Search>of(peers::find, orderers::find), Search::find)
          .forEach(findings::addAll);
      List<String> contacts = new ArrayList<>(peers.contacts());
      contacts.addAll(orderers.contacts());
      return new Result(
          CheckCommand.name(node.crypto()),
          listing,
          contacts,
          findings,
          node.adapters().crlWarnings());
    }
  }

  /**
   * Returns whether the node's enrollment certificate has expired. If it has, the node has no
   * identity with which to contact other nodes.
   */
  private boolean hasExpiredIdentity(NodeProfile settings) {
    return settings.certificates().stream()
        .filter(certificate -> certificate.use() == LocalCertificate.Use.ENROLLMENT)
        .anyMatch(certificate -> certificate.isEndedAt(clock.instant()));
  }

  /**
   * Prints the result. JDK bugs, block gossip, notes and the node's listing are reported but do not
   * affect the exit code, because they are not configuration problems.
   */
  private static void print(
      Result result, DeliveryClientSettings delivery, Optional<String> jdkBugs, PrintWriter out) {
    int count = result.findings().size();
    String problems = count == 0 ? "no problems" : Quantity.of(count, "problem");
    out.println(result.node() + ": " + problems + " found");
    out.println("contacted: " + CheckCommand.joined(result.contacts()));
    out.println("service discovery: " + result.listing().description());
    if (delivery.leadership() == Leadership.STATIC && delivery.gossipsBlocks()) {
      out.println(
          "block gossip: the node pushes every block to its organization. If all peers there have"
              + " orgLeader: true, as in Fabric's sample configuration, the extra copies can slow"
              + " them down: set peer.deliveryclient.blockGossipEnabled to false");
    }
    jdkBugs.ifPresent(bugs -> out.println("update Java: " + bugs));
    result.notes().forEach(note -> out.println("note: " + note));
    for (Finding finding : result.findings()) {
      out.println();
      out.println(finding.problem().key());
      out.println("  seen:        " + finding.evidence());
      out.println("  consequence: " + finding.problem().consequence());
      out.println("  remedy:      " + finding.remedy());
    }
    out.flush();
  }
}
