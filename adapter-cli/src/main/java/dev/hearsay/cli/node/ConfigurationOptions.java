// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.node;

import dev.hearsay.cli.support.HomeDirectory;
import dev.hearsay.ledger.ChannelFile;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** The options of {@code hearsay node} that say what the node is, also for commands about it. */
public final class ConfigurationOptions {
  @Option(
      names = "--config",
      required = true,
      paramLabel = "FILE",
      description = "the configuration, like Fabric's core.yaml; CORE_PEER_… variables override it")
  private Path config = Path.of("core.yaml");

  @Option(
      names = "--channel",
      paramLabel = "NAME=FILE",
      description =
          "a channel that the node joins, and its genesis block or a later configuration block;"
              + " repeatable")
  private List<String> channels = List.of();

  /**
   * Reads the configuration.
   *
   * @param err gets a line about keys that are not used, and one about an endpoint that is in doubt
   */
  public NodeLauncher.Definition read(NodeLauncher launcher, Consumer<String> err) {
    NodeLauncher.Definition settings = launcher.read(config);
    settings.notices().forEach(notice -> err.accept("hearsay: " + notice));
    return settings;
  }

  /** Reads the blocks of the channels. */
  public List<ChannelFile> channels() {
    return channels.stream().map(ConfigurationOptions::channel).toList();
  }

  private static ChannelFile channel(String argument) {
    int file = argument.indexOf('=') + 1;
    return ChannelFile.named(
        "--channel", argument.substring(0, file) + HomeDirectory.expand(argument.substring(file)));
  }

  /** Whether a channel is named. */
  boolean hasChannels() {
    return !channels.isEmpty();
  }
}
