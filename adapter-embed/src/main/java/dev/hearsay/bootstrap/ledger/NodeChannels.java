// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.ledger;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.ledger.LedgerFollower;
import dev.hearsay.application.ledger.RefusedBlockException;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.bootstrap.ledger.ChannelLedger.AppendListener;
import dev.hearsay.bootstrap.ledger.ChannelLedger.BlockObserver;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.provider.CryptoAdapter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The channels of a process with their ledgers. Its nodes, of which there is one at a time, join
 * them at their start and pass the blocks to the ledgers.
 */
public final class NodeChannels implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");
  private static final long LAST_BLOCK_SECONDS = 10;
  private static final long RETRY_SECONDS = 2;

  private final OrgId org;
  private final List<LedgerLocation> locations;
  private final List<AppendListener> listeners;
  private final Closer ledgers = new Closer();
  private final CompletableFuture<Void> failure = new CompletableFuture<>();
  private final Map<ChannelId, ChannelLedger> opened = new HashMap<>();
  private final Map<ChannelId, JoinedChannel> joined = new ConcurrentHashMap<>();

  /** Whoever joins channels has it. */
  private final Lock joining = new ReentrantLock();

  /** The node that follows the channels; null while there is none. */
  private @Nullable Follower node;

  /** Runs each attempt to go on with a channel that stands still, after a while. */
  private final Executor attempts;

  private volatile boolean closed;

  /** A node with what its ledgers need. */
  private record Follower(
      GossipService service,
      CryptoAdapter crypto,
      BlockObserver observer,
      Consumer<JoinedChannel> whenJoined) {}

  /** A channel that a node has joined, with its ledger. */
  public record JoinedChannel(ChannelLedger ledger, LedgerFollower follower) {

    /** Why its ledger has ended before a block; empty if it has not. */
    public Optional<Throwable> reasonOfEnd() {
      CompletableFuture<Void> end = follower.termination().toCompletableFuture();
      return end.isCompletedExceptionally() ? Optional.of(end.exceptionNow()) : Optional.empty();
    }

    private boolean standsStill() {
      return reasonOfEnd().filter(UnstoredBlockException.class::isInstance).isPresent();
    }
  }

  /**
   * Channels that are not joined yet.
   *
   * @param org the organization of the nodes
   * @param ledgers the channels, each with the place of its ledger
   * @param listeners are told of each block that was appended
   */
  public NodeChannels(OrgId org, List<LedgerLocation> ledgers, List<AppendListener> listeners) {
    this(
        org,
        ledgers,
        listeners,
        CompletableFuture.delayedExecutor(
            RETRY_SECONDS, TimeUnit.SECONDS, Thread::startVirtualThread));
  }

  /** The same, with another executor for attempts to go on with a channel that stands still. */
  NodeChannels(
      OrgId org, List<LedgerLocation> ledgers, List<AppendListener> listeners, Executor attempts) {
    this.org = org;
    this.locations = List.copyOf(ledgers);
    this.listeners = List.copyOf(listeners);
    this.attempts = attempts;
  }

  /**
   * Joins the channels one after the other and returns when the node has joined them all. Stops at
   * the first one that fails.
   *
   * @param crypto of the node
   * @param observer gets all blocks of the channels
   * @param whenJoined gets each channel that the node has joined; again if it had to leave one for
   *     a while
   * @throws SetupException if the heap is too small for the channels, one cannot be joined, or its
   *     block log cannot be used
   */
  public void join(
      GossipService service,
      CryptoAdapter crypto,
      BlockObserver observer,
      Consumer<JoinedChannel> whenJoined) {
    requireMemory();
    joining.lock();
    try {
      node = new Follower(service, crypto, observer, whenJoined);
      for (LedgerLocation location : locations) {
        ChannelId channel = location.channel().channel();
        ChannelLedger ledger = opened.computeIfAbsent(channel, name -> open(location, crypto));
        if (ledger.admitsNode() && find(channel).filter(JoinedChannel::standsStill).isEmpty()) {
          join(location, ledger, node);
        }
      }
    } finally {
      joining.unlock();
    }
  }

  private void requireMemory() {
    ChannelMemory.require(locations.stream().map(location -> location.channel().config()).toList());
  }

  private void join(LedgerLocation location, ChannelLedger ledger, Follower by) {
    LedgerFollower follower = follow(ledger, location.channel(), by);
    JoinedChannel now = new JoinedChannel(ledger, follower);
    try {
      by.whenJoined().accept(now);
    } catch (RuntimeException | Error failed) {
      end(List.of(follower));
      throw failed;
    }
    joined.put(location.channel().channel(), now);
    var ignored =
        follower
            .termination()
            .whenComplete((ended, thrown) ->
                now.reasonOfEnd()
                    .ifPresent(reason -> failed(location, ledger, by.service(), reason)));
  }

  /** A block that is refused, or does not fit on the disk, concerns only its channel. */
  private void failed(
      LedgerLocation location, ChannelLedger ledger, GossipService service, Throwable reason) {
    if (reason instanceof UnstoredBlockException && location.isChosenByNode()) {
      ChannelId channel = location.channel().channel();
      LOG.warn(
          "channel '{}' stands still until its blocks can be stored again: {}",
          channel,
          reason.getMessage());
      var ignored = service.leaveChan(channel);
      goOnLater(location, ledger, "");
    } else if (!(reason instanceof RefusedBlockException)) {
      failure.completeExceptionally(reason);
    }
  }

  private void goOnLater(LedgerLocation location, ChannelLedger ledger, String reported) {
    if (!closed) {
      attempts.execute(() -> goOn(location, ledger, reported));
    }
  }

  /**
   * Joins a channel that stands still. If that fails, for whatever reason, it is tried again.
   *
   * @param reported the last reason that was logged
   */
  private void goOn(LedgerLocation location, ChannelLedger ledger, String reported) {
    ChannelId channel = location.channel().channel();
    joining.lock();
    try {
      if (node == null) {
        goOnLater(location, ledger, reported);
        return;
      }
      ledger.recover();
      if (ledger.admitsNode()) {
        join(location, ledger, node);
        LOG.info("channel '{}' goes on: its blocks are stored again", channel);
      }
    } catch (UnstoredBlockException notYet) {
      goOnLater(location, ledger, reported);
    } catch (RuntimeException | Error failed) {
      String reason = failed.toString();
      if (!reason.equals(reported)) {
        LOG.warn("channel '{}' cannot be joined again yet", channel, failed);
      }
      goOnLater(location, ledger, reason);
    } finally {
      joining.unlock();
    }
  }

  /**
   * Opens the ledgers of the channels and checks their configurations, without a node.
   *
   * @param crypto of a node that could join the channels
   * @param trust accepts a configuration, or throws an {@link IllegalArgumentException}
   * @throws SetupException if a node could not join a channel
   */
  public void check(CryptoAdapter crypto, Consumer<ChannelConfig> trust) {
    requireMemory();
    for (LedgerLocation location : locations) {
      ChannelFile channel = location.channel();
      var ignored = open(location, crypto);
      try {
        trust.accept(channel.config());
      } catch (IllegalArgumentException e) {
        String reason =
            "the configuration of channel '%s' cannot be used: %s"
                .formatted(channel.channel(), e.getMessage());
        throw unusable(channel, reason, e);
      }
    }
  }

  private ChannelLedger open(LedgerLocation location, CryptoAdapter crypto) {
    ChannelLedger ledger = ledgers.register(ChannelLedger.open(org, location, crypto, listeners));
    ChannelFile channel = location.channel();
    if (!ledger.admitsNode() && location.isChosenByNode() && isMember(channel.config())) {
      LOG.warn(
          "{} was removed from channel '{}', so the node does not join it: start it without this"
              + " channel from now on, or with a newer configuration block",
          org,
          channel.channel());
    } else if (!ledger.admitsNode()) {
      throw new SetupException(
          "%s: %s is not a member of channel '%s'; start the node without this channel, or with a newer configuration block"
              .formatted(channel.file(), org, channel.channel()));
    }
    return ledger;
  }

  private boolean isMember(ChannelConfig config) {
    return config.applicationOrgs().stream().anyMatch(member -> member.org().equals(org));
  }

  private static LedgerFollower follow(ChannelLedger ledger, ChannelFile channel, Follower by) {
    try {
      return ledger
          .follow(by.service(), by.crypto().service(), by.observer())
          .toCompletableFuture()
          .join();
    } catch (CompletionException | IllegalArgumentException e) {
      throw unusable(channel, reason(e), e);
    }
  }

  private static SetupException unusable(
      ChannelFile channel, String reason, RuntimeException cause) {
    return new SetupException(
        "%s: channel %s cannot be joined: %s".formatted(channel.file(), channel.channel(), reason),
        cause);
  }

  private static String reason(RuntimeException e) {
    Throwable cause = e.getCause();
    return String.valueOf(cause == null ? e.getMessage() : cause.getMessage());
  }

  /** Whether there is no channel to join. */
  public boolean isEmpty() {
    return locations.isEmpty();
  }

  /** The channel with this name; empty if the process has not joined it at its start. */
  public Optional<JoinedChannel> find(ChannelId channel) {
    return Optional.ofNullable(joined.get(channel));
  }

  /** The channels that the process has joined at its start. */
  public List<JoinedChannel> all() {
    return List.copyOf(joined.values());
  }

  /**
   * Fails when the ledger of a channel fails; never completes otherwise. A ledger that refuses a
   * block has not failed: only its channel stands still.
   */
  public CompletionStage<Void> failure() {
    return failure;
  }

  /**
   * Passes no more blocks to the ledgers, which another node may then continue. Call this before
   * the node is closed: a block with a new configuration needs it.
   *
   * @throws IllegalStateException if a ledger does not finish its last block in time
   */
  public void leaveToNextNode() {
    joining.lock();
    try {
      node = null;
    } finally {
      joining.unlock();
    }
    end(joined.values().stream().map(JoinedChannel::follower).toList());
  }

  /** Returns when the followers have stored their last blocks. */
  private static void end(List<LedgerFollower> followers) {
    followers.forEach(LedgerFollower::close);
    for (LedgerFollower follower : followers) {
      try {
        follower.termination().toCompletableFuture().get(LAST_BLOCK_SECONDS, TimeUnit.SECONDS);
      } catch (ExecutionException reported) {
        // failure() has it
      } catch (TimeoutException e) {
        throw new IllegalStateException(
            "the ledger of a channel does not finish its last block", e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException("interrupted while a ledger stores its last block", e);
      }
    }
  }

  @Override
  public void close() {
    closed = true;
    leaveToNextNode();
    ledgers.close();
  }
}
