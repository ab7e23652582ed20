// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.node;

import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.cli.support.HomeDirectory;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/**
 * The options that define a node, shared by {@code hearsay node} and the commands that examine a
 * node's configuration.
 */
public final class ConfigurationOptions {
  @Option(
      names = "--config",
      required = true,
      paramLabel = "FILE",
      description =
          "the configuration file, in the format of Fabric's core.yaml; CORE_PEER_… environment"
              + " variables override it")
  private Path config = Path.of("core.yaml");

  @Option(
      names = "--channel",
      paramLabel = "NAME=FILE",
      description =
          "a channel to join, and its genesis block or a later configuration block; repeatable")
  private List<String> channels = List.of();

  /**
   * Reads the configuration.
   *
   * @param err receives a warning line about unused keys, and another about a questionable endpoint
   */
  public NodeLauncher.Definition read(NodeLauncher launcher, Consumer<String> err) {
    NodeLauncher.Definition settings = launcher.read(config);
    settings.notices().forEach(notice -> err.accept("hearsay: " + notice));
    return settings;
  }

  /** Reads the block file of each channel. */
  public List<JoinBlock> channels(NodeLauncher launcher) {
    return channels.stream()
        .map(argument -> launcher.readChannel("--channel", expanded(argument)))
        .toList();
  }

  private static String expanded(String argument) {
    int file = argument.indexOf('=') + 1;
    return argument.substring(0, file) + HomeDirectory.expand(argument.substring(file));
  }
}
