// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.doctor;

import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.cli.node.ConfigurationOptions;
import dev.hearsay.cli.node.LocalCertificate;
import dev.hearsay.cli.node.NodeLauncher;
import dev.hearsay.cli.node.NodePreview;
import dev.hearsay.cli.node.NodeProfile;
import dev.hearsay.cli.support.BaseCommand;
import dev.hearsay.cli.support.ExitCodes;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.peer.admin.HttpAddress;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * The {@code hearsay check} command, which reads a configuration the way {@code hearsay node} does
 * and prints a summary of the configured node. The command opens no ports and makes no connections.
 */
@Command(
    name = "check",
    description =
        "Validates a configuration as 'hearsay node' does, without starting a node, and prints the"
            + " resulting settings. Exits with 0 if the node would start, with 1 if its HSM or"
            + " remote signer is"
            + " unavailable, and with 2 and the reason if the configuration is invalid.")
public final class CheckCommand extends BaseCommand {
  private final NodeLauncher launcher;
  @Mixin private ConfigurationOptions options = new ConfigurationOptions();

  /** Creates the command. */
  public CheckCommand(NodeLauncher launcher) {
    this.launcher = launcher;
  }

  @Override
  public Integer call() {
    NodeLauncher.Definition definition = options.read(launcher, stderr()::println);
    try (NodePreview node = definition.preview(options.channels(launcher))) {
      print(node);
    }
    return ExitCodes.SUCCESS;
  }

  private void print(NodePreview node) {
    NodeProfile settings = node.settings();
    line("node", name(node.crypto()));
    line("listens at", settings.listen());
    line("admin", describe(settings.admin().address()));
    line("endpoint", settings.endpoints().internal().text());
    Endpoint external = settings.endpoints().external();
    line("external", external.isNone() ? "none: hidden from other organizations" : external);
    line("bootstrap", joined(settings.endpoints().bootstrap()));
    line("TLS", describeTls(settings));
    for (LocalCertificate certificate : settings.certificates()) {
      line(
          "certificate",
          "%s, until %s, in %s"
              .formatted(certificate.use().words(), certificate.end(), certificate.file()));
    }
    for (JoinBlock channel : node.channels()) {
      line("channel", describe(channel, node.numberOf(channel)));
    }
    if (node.channels().isEmpty()) {
      line("channel", "none");
    }
    node.adapters().crlWarnings().forEach(warning -> line("warning", warning));
  }

  private void line(String subject, Object text) {
    stdout().println("%-12s %s".formatted(subject, text));
  }

  /** Returns a node's name, organization and PKI-ID as text. */
  static String name(MessageCryptoService crypto) {
    ValidatedIdentity self = crypto.self();
    return "%s of %s, %s"
        .formatted(crypto.nameOf(self.pkiId()).orElse("unnamed"), self.org(), self.pkiId());
  }

  /** Lists items with commas, or returns "none". */
  static String joined(List<?> items) {
    return items.isEmpty()
        ? "none"
        : items.stream().map(String::valueOf).collect(Collectors.joining(", "));
  }

  private static String describe(HttpAddress address) {
    return switch (address) {
      case HttpAddress.Off _ -> "off";
      case HttpAddress.On(var listen, var _) -> listen.toString();
      case HttpAddress.Default(var listen, var _) -> listen + " if it is free";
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
