// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.doctor;

import dev.hearsay.application.admin.HttpAddress;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.cli.node.ConfigurationOptions;
import dev.hearsay.cli.node.LocalCertificate;
import dev.hearsay.cli.node.NodeLauncher;
import dev.hearsay.cli.node.NodePreview;
import dev.hearsay.cli.node.NodeProfile;
import dev.hearsay.cli.support.ExitCodes;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.port.MessageCryptoService;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * The {@code hearsay check} command, which reads a configuration the way {@code hearsay node} does
 * and prints a summary of the configured node. The command opens no ports and makes no connections.
 */
@Command(
    name = "check",
    description =
        "Validates a configuration as 'hearsay node' does, without starting a node, and prints the"
            + " resulting settings. Exits with 0 if the node would start, with 1 if its HSM is"
            + " unavailable, and with 2 and the reason if the configuration is invalid.",
    mixinStandardHelpOptions = true)
public final class CheckCommand implements Callable<Integer> {
  private final NodeLauncher launcher;
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private ConfigurationOptions options = new ConfigurationOptions();

  /** Creates the command. */
  public CheckCommand(NodeLauncher launcher) {
    this.launcher = launcher;
  }

  @Override
  public Integer call() {
    NodeLauncher.Definition definition =
        options.read(launcher, spec.commandLine().getErr()::println);
    try (NodePreview node = definition.preview(options.channels(launcher))) {
      print(node, spec.commandLine().getOut());
    }
    return ExitCodes.GOAL_MET;
  }

  private static void print(NodePreview node, PrintWriter out) {
    NodeProfile settings = node.settings();
    line(out, "node", name(node.crypto()));
    line(out, "listens at", settings.listen());
    line(out, "admin", describe(settings.admin().address()));
    line(out, "endpoint", settings.endpoints().internal().text());
    Endpoint external = settings.endpoints().external();
    line(out, "external", external.isNone() ? "none: hidden from other organizations" : external);
    line(out, "bootstrap", joined(settings.endpoints().bootstrap()));
    line(out, "TLS", describeTls(settings));
    for (LocalCertificate certificate : settings.certificates()) {
      line(
          out,
          "certificate",
          "%s, until %s, in %s"
              .formatted(certificate.use().words(), certificate.end(), certificate.file()));
    }
    for (JoinBlock channel : node.channels()) {
      line(out, "channel", describe(channel, node.numberOf(channel)));
    }
    if (node.channels().isEmpty()) {
      line(out, "channel", "none");
    }
  }

  private static void line(PrintWriter out, String subject, Object text) {
    out.println("%-12s %s".formatted(subject, text));
  }

  /** Returns a node's name, organization and PKI-ID as text. */
  static String name(MessageCryptoService crypto) {
    ValidatedIdentity self = crypto.self();
    return "%s of %s, %s"
        .formatted(crypto.nameOf(self.pkiId()).orElse("unnamed"), self.org(), self.pkiId());
  }

  private static String joined(List<?> items) {
    return items.isEmpty()
        ? "none"
        : items.stream().map(String::valueOf).collect(Collectors.joining(", "));
  }

  private static String describe(HttpAddress address) {
    return switch (address) {
      case HttpAddress.Off ignored -> "off";
      case HttpAddress.On(var listen, var ignored) -> listen.toString();
      case HttpAddress.Default(var listen, var ignored) -> listen + " if it is free";
    };
  }

  private static String describeTls(NodeProfile settings) {
    if (settings.tls() == null) {
      return "off";
    }
    return settings.verifiesClients() ? "on; clients need a certificate from a trusted CA" : "on";
  }

  private static String describe(JoinBlock channel, long number) {
    List<OrgId> members =
        channel.config().applicationOrgs().stream().map(Organization::org).toList();
    return "%s, from block %s, with members %s"
        .formatted(channel.channel(), Long.toUnsignedString(number), joined(members));
  }
}
