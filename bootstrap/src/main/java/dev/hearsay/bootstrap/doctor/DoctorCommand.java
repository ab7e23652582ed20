// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.doctor;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.bootstrap.cli.ExitCodes;
import dev.hearsay.bootstrap.cli.OutputTarget;
import dev.hearsay.bootstrap.cli.Quantity;
import dev.hearsay.bootstrap.configuration.PeerSettings;
import dev.hearsay.bootstrap.configuration.PeerSettings.AdapterNames;
import dev.hearsay.bootstrap.node.ConfigurationOptions;
import dev.hearsay.bootstrap.node.JavaFault;
import dev.hearsay.bootstrap.node.NodePreview;
import dev.hearsay.bootstrap.node.OwnCertificate;
import dev.hearsay.ledger.ChannelFile;
import java.io.PrintWriter;
import java.time.Clock;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code hearsay doctor}: looks for mistakes in the configuration of a node and at the peers that
 * it names. The node may be running.
 */
@Command(
    name = "doctor",
    description =
        "Looks for mistakes in the configuration of a node, and contacts the peers and orderers"
            + " that it names. The node may be running. Exits with 0 if nothing was found, with 1"
            + " if something was or the HSM is unavailable, and with 2 if the configuration is"
            + " invalid.",
    mixinStandardHelpOptions = true)
public final class DoctorCommand implements Callable<Integer> {
  private final InstantSource clock;
  private final Runtime.Version java;
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private ConfigurationOptions options = new ConfigurationOptions();

  @Option(
      names = "--json",
      paramLabel = "FILE",
      description = "writes the findings as JSON to this file; - for standard output")
  private @Nullable String json;

  /** The command. */
  public DoctorCommand() {
    this(Clock.systemUTC(), Runtime.version());
  }

  /** The command on a machine with this clock and this Java. */
  DoctorCommand(InstantSource clock, Runtime.Version java) {
    this.clock = clock;
    this.java = java;
  }

  /**
   * What the command has found.
   *
   * @param node the node, for people
   * @param contacts the addresses that were contacted
   */
  private record Result(String node, List<String> contacts, List<Finding> findings) {
    Map<String, @Nullable Object> toJson(Optional<String> javaFaults) {
      Map<String, @Nullable Object> fields = new LinkedHashMap<>();
      fields.put("contacts", contacts);
      javaFaults.ifPresent(faults -> fields.put("javaFaults", faults));
      fields.put("findings", findings.stream().map(Finding::toJson).toList());
      return fields;
    }
  }

  /** Looks for mistakes at others. */
  private interface Search {
    List<Finding> find() throws InterruptedException;
  }

  @Override
  public Integer call() throws InterruptedException {
    OutputTarget target = OutputTarget.fileOrStandardOutput("--json", json);
    target.check();
    PeerSettings settings = options.settings(spec.commandLine().getErr()::println);
    Result result = examine(settings, options.channels());
    Optional<String> javaFaults = JavaFault.describe(java);
    print(result, javaFaults, OutputTarget.report(spec.commandLine(), target));
    target.writeJson(result.toJson(javaFaults), spec.commandLine().getOut());
    return result.findings().isEmpty() ? ExitCodes.GOAL_MET : ExitCodes.GOAL_MISSED;
  }

  private Result examine(PeerSettings settings, List<ChannelFile> channels)
      throws InterruptedException {
    String transport = settings.adapters().transport();
    if (!transport.equalsIgnoreCase(AdapterNames.DEFAULTS.transport())) {
      throw new SetupException(
          "hearsay.transport is '%s', but hearsay doctor contacts peers by gRPC only; use hearsay check"
              .formatted(transport));
    }
    FileChecks files = new FileChecks(settings, clock.instant());
    files.checkCertificates();
    if (hasEnded(settings)) {
      return new Result("a node that cannot start", List.of(), files.findings());
    }
    try (NodePreview node = NodePreview.of(settings, channels);
        PeerChecks peers = new PeerChecks(node, clock);
        OrdererChecks orderers = new OrdererChecks(node, clock)) {
      files.checkConfiguration(node);
      List<Finding> findings = new ArrayList<>(files.findings());
      SideBySide.ask(List.<Search>of(peers::find, orderers::find), Search::find)
          .forEach(findings::addAll);
      List<String> contacts = new ArrayList<>(peers.contacts());
      contacts.addAll(orderers.contacts());
      return new Result(CheckCommand.name(node.crypto()), contacts, findings);
    }
  }

  /** Whether the node has no valid identity, with which it could contact others. */
  private boolean hasEnded(PeerSettings settings) {
    return NodePreview.certificates(settings).stream()
        .filter(certificate -> certificate.use() == OwnCertificate.Use.ENROLLMENT)
        .anyMatch(certificate -> certificate.isEndedAt(clock.instant()));
  }

  /** A fault of Java is no mistake of the configuration, so it has no part in the exit code. */
  private static void print(Result result, Optional<String> javaFaults, PrintWriter out) {
    int count = result.findings().size();
    out.println(
        result.node()
            + ": "
            + (count == 0 ? "no mistake" : Quantity.of(count, "mistake"))
            + " found");
    out.println(
        "contacted: "
            + (result.contacts().isEmpty() ? "nobody" : String.join(", ", result.contacts())));
    javaFaults.ifPresent(faults -> out.println("update Java: " + faults));
    for (Finding finding : result.findings()) {
      out.println();
      out.println(finding.mistake().key());
      out.println("  seen:        " + finding.evidence());
      out.println("  consequence: " + finding.mistake().consequence());
      out.println("  remedy:      " + finding.mistake().remedy());
    }
    out.flush();
  }
}
