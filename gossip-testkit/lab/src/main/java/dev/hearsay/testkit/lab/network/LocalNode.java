// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.network;

import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.application.node.GossipNode;
import dev.hearsay.application.node.NodeView;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.http.report.NodeObserver;
import dev.hearsay.http.report.ObservedNode;
import dev.hearsay.peer.channel.ChannelLifecycle;
import dev.hearsay.peer.channel.ChannelManager;
import dev.hearsay.peer.startup.FullNode;
import dev.hearsay.peer.startup.NodeStartup;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A node in a {@link LocalNetwork}. It can be stopped and restarted. After a restart, it has the
 * same keys and endpoints but a new incarnation number. This class is not thread-safe.
 */
public final class LocalNode {
  private final NodeSlot slot;
  private final NodeStatistics statistics;

  private final JoinBlock genesis;
  private final boolean storesBlocks;
  private final Function<ChannelManager, NodeStartup> wire;
  private final PkiId pkiId;
  private final @Nullable NodeObserver observer;

  /**
   * The node's channels. If the node has no block log, the same instance is kept across restarts,
   * so that the node resumes at its previous height.
   */
  private volatile ChannelManager channels;

  /** The node's state, which the live map's threads also read. */
  private volatile State state;

  private sealed interface State {
    /** The node has been created but not started. */
    record Ready(NodeStartup node) implements State {}

    /** The node is running, and may be paused. */
    record Running(FullNode full, PausableNode node, long sinceNanos) implements State {
      GossipService service() {
        return full.service();
      }
    }

    record Stopped() implements State {}
  }

  LocalNode(
      NodeSlot slot,
      NodeStatistics statistics,
      JoinBlock genesis,
      boolean storesBlocks,
      Function<ChannelManager, NodeStartup> wire,
      @Nullable NodeObserver observer) {
    this.slot = slot;
    this.statistics = statistics;

    this.genesis = genesis;
    this.storesBlocks = storesBlocks;
    this.wire = wire;
    this.observer = observer;
    this.channels = new ChannelManager(List.of(genesis));
    NodeStartup first = wire.apply(channels);
    this.pkiId = first.commit().crypto().self().pkiId();
    this.state = new State.Ready(first);
  }

  /** Returns the node's name, organization and endpoints. */
  public NodeSlot slot() {
    return slot;
  }

  /** Returns the node's statistics, accumulated across restarts. */
  public NodeStatistics statistics() {
    return statistics;
  }

  /** Returns the node's PKI-ID. */
  public PkiId pkiId() {
    return pkiId;
  }

  /** Returns whether the node is running. A paused node counts as running. */
  public boolean isRunning() {
    return state instanceof State.Running;
  }

  /** Returns whether the node is paused. */
  public boolean isPaused() {
    return state instanceof State.Running running && running.node().isPaused();
  }

  /** Returns the node's view of the network, or empty if it is not running. */
  public Optional<NodeView> view() {
    return service().map(GossipService::view);
  }

  /** Returns the ledger height that the node advertises, or 0 if it is not in the channel. */
  public long height() {
    return view().map(LocalChannel::height).orElse(0L);
  }

  /** Returns the number of the first stored block, or empty if the node has no stored blocks. */
  public OptionalLong firstStored() {
    return channels
        .find(genesis.channel())
        .map(joined -> joined.committer().firstStored())
        .orElse(OptionalLong.empty());
  }

  /** Returns the nanoseconds since the node was last started, or 0 if it is not running. */
  public long uptimeNanos() {
    return state instanceof State.Running running ? System.nanoTime() - running.sinceNanos() : 0;
  }

  Optional<GossipService> service() {
    return state instanceof State.Running running
        ? Optional.of(running.service())
        : Optional.empty();
  }

  /** Starts the node. Has no effect if it is already running. */
  GossipService start() {
    return switch (state) {
      case State.Running running -> running.service();
      case State.Ready(NodeStartup node) -> run(node);
      case State.Stopped _ -> run(wire.apply(channels));
    };
  }

  private GossipService run(NodeStartup node) {
    long now = System.nanoTime();
    state = new State.Stopped();
    if (observer != null) {
      MessageCryptoService crypto = node.commit().crypto();
      observer.starts(
          new SelfDescription(
              slot.externalEndpoint(), slot.internalEndpoint(), Bytes.EMPTY, crypto.self()),
          crypto::nameOf);
    }
    AtomicReference<@Nullable PausableNode> pausable = new AtomicReference<>();
    FullNode full =
        node.serve((settings, self, ports, environment, created) -> {
          PausableNode made =
              new PausableNode(new GossipNode(settings, self, ports, environment, created));
          pausable.set(made);
          return made;
        });
    state = new State.Running(full, Objects.requireNonNull(pausable.get()), now);
    return full.service();
  }

  /** Joins the channel after {@link #start}. */
  void joinChannel() {
    if (state instanceof State.Running running) {
      running.full().joinChannels();
    }
  }

  /**
   * Returns the component that passes blocks to the ledger, or empty if the node is not running or
   * has not joined the channel yet.
   */
  Optional<ChannelLifecycle> ledger() {
    return isRunning() ? channels.find(genesis.channel()) : Optional.empty();
  }

  /** Pauses the node. Has no effect if it is not running. */
  void pause() {
    if (state instanceof State.Running running) {
      running.node().pause();
      reportPause();
    }
  }

  /** Resumes the node if it is paused. */
  void resume() {
    if (state instanceof State.Running running) {
      running.node().resume();
      reportPause();
    }
  }

  private void reportPause() {
    if (observer != null) {
      observer.paused(isPaused());
    }
  }

  /** Stops the node without notifying other nodes. Has no effect if it is not running. */
  void kill() {
    if (state instanceof State.Running running) {
      running.node().kill();
      running.full().close();
      if (storesBlocks) {
        channels.close();
        channels = new ChannelManager(List.of(genesis));
      }
      if (observer != null) {
        observer.stopped();
      }
    }
    state = new State.Stopped();
  }

  /**
   * Returns the node's state for the live map, or empty if the node is not running or not observed.
   */
  Optional<ObservedNode> observed() {
    NodeObserver reported = observer;
    return reported == null
        ? Optional.empty()
        : service().map(service -> new ObservedNode(service, reported, List::of, List::of));
  }
}
