// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.application.judge.ConfigurationPool;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.ledger.peer.ChannelFile;
import dev.hearsay.peer.channel.ChannelManager;
import dev.hearsay.peer.channel.ChannelManager.ChannelInfo;
import dev.hearsay.peer.commit.ChannelMemory;
import dev.hearsay.peer.participation.ChannelHost;
import dev.hearsay.peer.startup.NodeStartup;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Stands in for the node in {@code hearsay check} and {@code hearsay doctor}. It checks each
 * channel that the node would join, without joining it. Not thread-safe.
 */
final class PreviewedChannels implements ChannelHost {

  private final NodeStartup startup;
  private final Consumer<ChannelConfig> trust;
  private final Map<ChannelId, JoinBlock> channels = new LinkedHashMap<>();
  private final ConfigurationPool pool = new ConfigurationPool();

  /**
   * Creates an instance without channels.
   *
   * @param trust accepts a configuration or throws an {@link IllegalArgumentException}
   */
  PreviewedChannels(NodeStartup startup, Consumer<ChannelConfig> trust) {
    this.startup = startup;
    this.trust = trust;
  }

  /** Checks the channels together, as a node does at startup. */
  void joinAll(List<JoinBlock> blocks) {
    try (ChannelManager manager = new ChannelManager(blocks)) {
      manager.check(startup.commit(), startup.plan().canFetchFromOutside(), trust);
    }
    blocks.forEach(block -> channels.put(block.channel(), block));
  }

  @Override
  public Optional<ChannelInfo> find(ChannelId channel) {
    return Optional.ofNullable(channels.get(channel))
        .map(start -> new ChannelInfo(start, start.config(), true));
  }

  @Override
  public void join(JoinBlock start) {
    JoinBlock file =
        ChannelFile.read(Path.of(start.source()), SignatureProvider::hashNamed).sharing(pool);
    ChannelMemory.requireRoomFor(file, channels.values(), startup.commit().ledgers());
    joinAll(List.of(file));
  }

  @Override
  public void leave(ChannelId channel) {
    channels.remove(channel);
  }

  /** Returns the channels that the node would join. All of their blocks come from files. */
  List<JoinBlock> files() {
    return List.copyOf(channels.values());
  }
}
