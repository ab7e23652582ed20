// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import com.google.inject.Guice;
import dev.hearsay.application.commit.ChannelManager;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.application.commit.LoadedJoinBlock;
import dev.hearsay.application.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.application.participation.ChannelParticipation;
import dev.hearsay.application.participation.JoinOutcome;
import dev.hearsay.application.startup.FullNode;
import dev.hearsay.bootstrap.configuration.DataDirectory;
import dev.hearsay.bootstrap.configuration.PeerSettings;
import dev.hearsay.bootstrap.wiring.ParticipationModule;
import dev.hearsay.cli.node.NodeOptions;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.platform.Threads;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the nodes of a process in the channels that the operator has configured, put in the channel
 * directory, or joined with a command. Thread-safe.
 */
final class ProcessChannels implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  /** The interval between two checks of the channels. */
  private static final int POLL_SECONDS = 1;

  private final Leadership leadership;
  private final NodeMonitor monitor;
  private final ChannelParticipation participation;
  private final ChannelManager manager;

  /** The channels that {@link #reportUnusedOrderers} has reported. */
  private final Set<ChannelId> withUnusedOrderers = ConcurrentHashMap.newKeySet();

  ProcessChannels(PeerSettings settings, NodeOptions options, NodeMonitor monitor) {
    this.leadership = settings.delivery().leadership();
    this.monitor = monitor;
    this.participation = participation(settings, options);
    // The blocks are kept in memory, because operators overwrite their files with newer blocks.
    this.manager =
        new ChannelManager(
            participation.atStartup(options.channels()).stream().map(LoadedJoinBlock::of).toList());
  }

  /** Creates the use case that decides which channels the nodes are in. */
  static ChannelParticipation participation(PeerSettings settings, NodeOptions options) {
    Path commands = DataDirectory.channels(settings.privateData().folder());
    return Guice.createInjector(
            new ParticipationModule(commands, settings.channelDirectory(), options::requireRoomFor))
        .getInstance(ChannelParticipation.class);
  }

  /** Returns the channels and their ledgers, which all nodes share. */
  ChannelManager manager() {
    return manager;
  }

  /** Executes a join command. */
  JoinOutcome join(FullNode node, JoinBlock block) {
    JoinOutcome outcome = participation.join(node, block);
    reportUnusedOrderers();
    return outcome;
  }

  /** Executes a leave command, and returns false if the node had already left the channel. */
  boolean leave(FullNode node, ChannelId channel) {
    return participation.leave(node, channel);
  }

  /** Joins the channels whose blocks have appeared, and finds those that make no progress. */
  void check(FullNode node) {
    List<String> unusable = participation.joinAvailable(node);
    reportUnusedOrderers();
    monitor.checkChannels(unusable, manager.all(), node.service().view());
  }

  /**
   * Repeats {@link #check} until the result is closed. File system notifications are not available
   * for network volumes, or for a directory that does not exist yet.
   */
  AutoCloseable poll(NodeHolder current, Consumer<Throwable> onBug) {
    ScheduledExecutorService thread = Threads.timer("participation");
    Runnable poll =
        () -> {
          try {
            current.use(node -> {
              check(node.full());
              return node;
            });
          } catch (RuntimeException | Error bug) {
            onBug.accept(bug);
          }
        };
    var ignored = thread.scheduleWithFixedDelay(poll, POLL_SECONDS, POLL_SECONDS, TimeUnit.SECONDS);
    return thread;
  }

  /** Tells the operator if newly joined channels have orderers that the node never contacts. */
  private void reportUnusedOrderers() {
    List<ChannelId> ordered =
        manager.all().stream()
            .filter(channel -> !channel.committer().orderers().orderers().isEmpty())
            .map(channel -> channel.joinBlock().channel())
            .filter(withUnusedOrderers::add)
            .toList();
    if (leadership == Leadership.NONE && !ordered.isEmpty()) {
      LOG.info(
          "the blocks of {} come from other peers only: to fetch them from the orderers as well,"
              + " set peer.gossip.orgLeader or peer.gossip.useLeaderElection to true",
          ordered);
    }
  }

  @Override
  public void close() {
    manager.close();
  }
}
