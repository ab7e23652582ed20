// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.block.BlockAdmission;
import dev.hearsay.domain.block.BlockMemory;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.block.RequiredBlocks;
import dev.hearsay.domain.block.accept.ChannelBlocks;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.StateInfo;
import dev.hearsay.domain.message.HeartbeatFlags;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.routing.ChannelAudience;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.VerifiedMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Holds all of a node's channels, and dispatches each message or command to the right channel.
 *
 * <p>The class name comes from Fabric. The state of a single channel is in {@code GossipChannel},
 * and is exposed to other packages as a {@link ChannelView}.
 *
 * <p>Owned by the node loop. A channel is retained after the node leaves it, so that peers can
 * learn of the departure. If the node rejoins a channel, it starts with a greater incarnation and a
 * ledger height of 1. This class limits the number of channels, and owns the memory budgets that
 * they share.
 */
@InternalApi
public final class ChannelState implements ChannelAudience.Lookup {

  private final ChannelContext node;
  private final Scheduler<ChannelTimer> timers;
  private final GossipMetrics metrics;
  private final Rejections rejections;
  private final BlockMemory blockMemory;
  private final StateInfoBudget stateInfoMemory;
  private final ChannelDirectory directory = new ChannelDirectory(ChannelMac::of);
  private final UnjoinedChannels unjoined;
  private long sessionCount;
  private boolean stopped;
  private boolean hidden;

  /** The channels that never skip blocks, whether or not this node has joined them. */
  private final Map<ChannelId, RequiredBlocks> required = new HashMap<>();

  /** Creates an instance with no channels. */
  public ChannelState(ChannelContext node) {
    this.node = node;
    this.timers = node.services().timers();
    this.metrics = node.services().metrics();
    this.rejections = node.services().rejections();
    this.blockMemory = new BlockMemory(node.settings().blocks().checks());
    this.stateInfoMemory = new StateInfoBudget(node);
    this.unjoined = new UnjoinedChannels(node);
  }

  /** Starts periodically removing old StateInfos for channels that this node has not joined. */
  public void start(Now now) {
    timers.schedule(unjoined.scanInterval(), new ChannelTimer.SweepUnjoined());
  }

  /** Stops all channels. All later input is ignored, and the views remain unchanged. */
  public void stop(Now now) {
    stopped = true;
    directory.all().forEach(GossipChannel::stop);
  }

  // ---- commands

  /**
   * Returns a one-line reason why a configuration would be rejected, or empty if it would be
   * accepted. A configuration is rejected if the channel name is invalid, if the configuration
   * lists no organizations, if its sequence number is lower than the current one, or if there are
   * too many channels.
   */
  public Optional<String> validate(ChannelConfig config) {
    return validate(config, 0);
  }

  /**
   * Validates a configuration, leaving room for {@code reserved} channels that are being joined.
   */
  public Optional<String> validate(ChannelConfig config, int reserved) {
    if (stopped) {
      return Optional.of("the node has stopped");
    }
    if (!config.channel().isWellFormed()) {
      return Optional.of("'" + config.channel() + "' is not a valid channel name");
    }
    if (config.applicationOrgs().isEmpty()) {
      return Optional.of("it has no application organization");
    }
    return directory
        .find(config.channel())
        .map(
            known -> known.hasLeft() ? Optional.<String>empty() : olderThan(known.config(), config))
        .orElseGet(() -> noRoom(reserved));
  }

  /** Returns a one-line reason if a configuration omits the local organization. */
  public Optional<String> validateMembership(ChannelConfig config) {
    OrgId own = node.self().org();
    String fix = "; check the node's MSP ID, or use a configuration that lists it";
    return Optional.of(own + " is not among its application organizations" + fix)
        .filter(_ -> !config.hasMember(own));
  }

  private static Optional<String> olderThan(ChannelConfig current, ChannelConfig config) {
    return Long.compareUnsigned(config.sequence(), current.sequence()) >= 0
        ? Optional.empty()
        : Optional.of(
            "its sequence is lower than "
                + Long.toUnsignedString(current.sequence())
                + ", the current sequence");
  }

  private Optional<String> noRoom(int reserved) {
    int max = node.limits().maxChannels();
    return directory.unreleased() + reserved < max
        ? Optional.empty()
        : Optional.of(max + " channels are already joined");
  }

  /**
   * Joins a channel, or applies a new configuration to it. An invalid configuration is reported and
   * has no other effect.
   *
   * @param config a trusted configuration that has already been passed to the crypto adapter
   */
  public void configure(ChannelConfig config, Now now) {
    Optional<String> error = validate(config);
    if (error.isPresent()) {
      metrics.on(
          new GossipEvent.ChannelConfigRefused(config.channel(), config.sequence(), error.get()));
      return;
    }
    Optional<GossipChannel> known = directory.find(config.channel());
    known
        .filter(channel -> !channel.hasLeft())
        .ifPresentOrElse(
            channel -> channel.reconfigure(config, now), () -> join(config, known, now));
    metrics.on(new GossipEvent.ChannelConfigured(config.channel(), config.sequence()));
  }

  private void join(ChannelConfig config, Optional<GossipChannel> earlier, Now now) {
    earlier.ifPresentOrElse(
        left -> left.replace(now), () -> directory.makeRoom(node.limits().maxChannels()));
    sessionCount++;
    ChannelId name = config.channel();
    GossipChannel channel =
        new GossipChannel(
            new ChannelSession(node, name, sessionCount, () -> directory.changed(name)),
            config,
            earlier.map(GossipChannel::incarnation).orElse(0L),
            directory.macListenerFor(name),
            blockMemory,
            stateInfoMemory,
            now);
    directory.put(channel);
    channel.blocks().require(required.getOrDefault(name, RequiredBlocks.NONE), now);
    channel.join(hidden, now);
  }

  /** Leaves a channel. Does nothing if this node has not joined it. */
  public void leave(ChannelId channel, Now now) {
    joined(channel)
        .ifPresent(left -> {
          left.leave(now);
          metrics.on(new GossipEvent.ChannelLeft(channel));
        });
  }

  /**
   * Sets the unsigned height of the application's ledger.
   *
   * @param lastHash the hash of the last block in the ledger, which the next block must contain, or
   *     empty if it is unknown
   * @param advertised the height to publish in the StateInfo
   * @return false if this node has not joined the channel or has left it
   */
  public boolean updateLedgerHeight(
      ChannelId channel, long height, Bytes lastHash, long advertised, Now now) {
    Optional<GossipChannel> joined = joined(channel);
    joined.ifPresent(found -> found.ledgerHeight(height, lastHash, advertised, now));
    return joined.isPresent();
  }

  /**
   * Replaces the chaincodes in this node's StateInfo, and publishes the StateInfo immediately.
   *
   * @return false if this node has not joined the channel or has left it
   */
  public boolean updateChaincodes(ChannelId channel, List<Content.Chaincode> chaincodes, Now now) {
    Optional<GossipChannel> joined = joined(channel);
    joined.ifPresent(found -> found.chaincodes(chaincodes, now));
    return joined.isPresent();
  }

  /**
   * Runs an action once a channel's view shows the current StateInfo. The action also runs if
   * signing fails or takes too long, or if this node is no longer in the channel.
   */
  public void whenSigned(ChannelId channel, Runnable action, Now now) {
    joined(channel).ifPresentOrElse(found -> found.whenSigned(action, now), action);
  }

  /** Like {@link #whenSigned}, for all channels. */
  public void whenAllSigned(Runnable action, Now now) {
    Set<ChannelId> unsigned = new HashSet<>();
    directory.all().forEach(channel -> unsigned.add(channel.id()));
    if (unsigned.isEmpty()) {
      action.run();
    }
    for (GossipChannel channel : directory.all()) {
      Runnable onSigned =
          () -> {
            unsigned.remove(channel.id());
            if (unsigned.isEmpty()) {
              action.run();
            }
          };
      whenSigned(channel.id(), onSigned, now);
    }
  }

  /**
   * Stores a trusted block published by the application. The caller is responsible for pushing it.
   *
   * @param link the block's hashes, if known
   * @return the reason if the block is rejected because it does not belong to the chain; empty if
   *     it was stored, or if this node has not joined the channel or has left it
   */
  public Optional<String> publishBlock(
      ChannelId channel, SignedMessage block, BlockLink link, Now now) {
    return joined(channel).flatMap(found -> found.publish(block, link, now));
  }

  /**
   * Limits the total size of the blocks that all channels store for other peers. Initially, only
   * the per-channel limits apply.
   */
  public void limitStoredBlocks(long maxBytes, Now now) {
    blockMemory.stored().limit(maxBytes, now);
  }

  /**
   * Limits the total size of the StateInfos in all channels. Initially, only the per-channel limits
   * apply.
   */
  public void limitStateInfos(long maxBytes) {
    stateInfoMemory.limit(maxBytes);
  }

  /**
   * Sets whether Fabric's service discovery lists this node, in current and future channels.
   * Initially, it does. Otherwise, the node hides from Fabric peers.
   */
  public void listInServiceDiscovery(boolean listed, Now now) {
    hidden = !listed;
    if (!stopped) {
      directory.all().forEach(channel -> channel.hide(hidden, now));
    }
  }

  /** Sets which missing blocks a channel waits for, now and whenever it is joined. */
  public void require(ChannelId channel, RequiredBlocks needed, Now now) {
    required.put(channel, needed);
    required.remove(channel, RequiredBlocks.NONE);
    blocksOf(channel).ifPresent(blocks -> blocks.require(needed, now));
  }

  /** Makes a joined channel keep fetching the blocks that it skips, until it is left. */
  public void fetchSkipped(ChannelId channel) {
    blocksOf(channel).ifPresent(ChannelBlocks::fetchSkipped);
  }

  /**
   * Gets a channel's stored blocks to a peer without the usual delays. A peer of another
   * organization fetches them once it knows this node's height.
   */
  public void hasten(ChannelId channel, PkiId peer, Now now) {
    node.services().messenger().pushQueuedBlocks(now);
    if (node.identities().get(peer, now).filter(known -> !node.isOwn(known.org())).isPresent()) {
      joined(channel).ifPresent(found -> found.publishStateInfo(now));
    }
  }

  /** Returns whether a peer's latest heartbeat has one of the {@link HeartbeatFlags}. */
  public boolean signals(PkiId peer, long flag) {
    return node.signals(peer, flag);
  }

  /** Records that this node gets a channel's blocks from an orderer. */
  public void suppliedLocally(ChannelId channel, Now now) {
    blocksOf(channel).ifPresent(blocks -> blocks.suppliedLocally(now));
  }

  /** Returns the missing block behind which a channel's subscribers have run out of room. */
  public OptionalLong awaitedBlock(ChannelId channel) {
    return blocksOf(channel).map(ChannelBlocks::awaitedBlock).orElse(OptionalLong.empty());
  }

  /** Sets which blocks a channel accepts, depending on how fast its subscribers read. */
  public void blockAdmission(ChannelId channel, BlockAdmission allowed, Now now) {
    blocksOf(channel).ifPresent(blocks -> blocks.setAdmission(allowed, now));
  }

  /**
   * Sets the lowest block number that no peer gets, even if it is in the ledger.
   *
   * @return false if this node has not joined the channel or has left it
   */
  public boolean shareBelow(ChannelId channel, long number, Now now) {
    blocksOf(channel).ifPresent(blocks -> blocks.shareBelow(number));
    joined(channel).ifPresent(found -> found.clearance().release(now));
    return isJoined(channel);
  }

  /**
   * See {@link ChannelBlocks#withdraw}.
   *
   * @return false if this node has not joined the channel or has left it
   */
  public boolean withdrawBlock(ChannelId channel, long number, Now now) {
    blocksOf(channel).ifPresent(blocks -> blocks.withdraw(number, now));
    return isJoined(channel);
  }

  /**
   * Records that a joined channel's ledger judges each configuration update, and applies it if it
   * is valid, before it reports a height above the update. Later blocks then wait for that height.
   */
  public void awaitJudgedUpdates(ChannelId channel) {
    blocksOf(channel).ifPresent(ChannelBlocks::awaitJudgedUpdates);
  }

  /**
   * Sends an application's message, unless a configuration update has excluded the peer. The
   * message waits while the peer has no verdict. A channel that is not joined has no objection.
   *
   * @param timeout how long the message may wait, or zero if only memory limits the wait
   * @param onDrop runs instead of {@code send} if the peer is excluded, or a limit is reached
   */
  public void sendIfCleared(
      ChannelId channel,
      PkiId peer,
      int bytes,
      Duration timeout,
      Consumer<Now> send,
      Runnable onDrop,
      Now now) {
    joined(channel)
        .ifPresentOrElse(
            found -> found.clearance().send(peer, bytes, timeout, send, onDrop, now),
            () -> send.accept(now));
  }

  /**
   * Returns the ranges of blocks that were delivered, are in the ledger, or were skipped, in
   * ascending order. The list is empty if this node has not joined the channel or has left it.
   */
  public List<BlockRange> pastBlocks(ChannelId channel) {
    return blocksOf(channel).map(ChannelBlocks::past).orElse(List.of());
  }

  private Optional<ChannelBlocks> blocksOf(ChannelId channel) {
    return joined(channel).map(GossipChannel::blocks);
  }

  private Optional<GossipChannel> joined(ChannelId channel) {
    return stopped ? Optional.empty() : directory.findJoined(channel);
  }

  // ---- inputs

  /** Handles a message that belongs to a channel. */
  public void receive(ReceivedMessage message, Now now) {
    if (stopped) {
      return;
    }
    Optional<GossipChannel> channel = channelOf(message, now);
    if (channel.isPresent()) {
      channel.get().receive(message, now);
    } else if (message.content() instanceof StateInfo info) {
      PkiId from = message.from().peer().pkiId();
      unjoined.receive(message, info, now, (verified, later) -> relay(verified, from, later));
    } else {
      rejectUnknownChannel(message);
    }
  }

  private void rejectUnknownChannel(ReceivedMessage message) {
    String kind = message.content().getClass().getSimpleName();
    rejections.add(Rejection.UNKNOWN_CHANNEL, message.from().peer().pkiId(), kind);
  }

  private Optional<GossipChannel> channelOf(ReceivedMessage message, Now now) {
    if (message.content() instanceof StateInfo info) {
      return isKnown(info.pkiId(), now) ? findUnreleased(info) : Optional.empty();
    }
    if (message.content() instanceof Content.StateInfoPullRequest request) {
      return directory.find(message.from().peer().pkiId(), request.channelMac());
    }
    return directory.find(message.signed().message().channel());
  }

  /**
   * Returns whether the author's identity is known. MACs are computed only for known peers, because
   * an attacker can make up any number of unknown ones.
   */
  private boolean isKnown(PkiId author, Now now) {
    return node.identities().get(author, now).isPresent();
  }

  /**
   * Finds the channel for a StateInfo, treating a released channel as if it had never been joined.
   */
  private Optional<GossipChannel> findUnreleased(StateInfo info) {
    return directory.find(info.pkiId(), info.channelMac()).filter(channel -> !channel.isReleased());
  }

  /** Handles a channel timer. */
  public void timer(ChannelTimer timer, Now now) {
    if (stopped) {
      return;
    }
    switch (timer) {
      case ChannelTimer.OfChannel due ->
          directory.find(due.channel()).ifPresent(channel -> channel.timer(due, now));
      case ChannelTimer.OfBlocks due ->
          directory.find(due.channel()).ifPresent(channel -> channel.timer(due, now));
      case ChannelTimer.SweepUnjoined again -> {
        timers.schedule(unjoined.scanInterval(), again);
        unjoined.expire(now);
      }
    }
  }

  /**
   * Relays a verified StateInfo for a channel that this node has not joined. If this node joined
   * the channel during verification, the channel handles the StateInfo instead.
   */
  private void relay(VerifiedMessage message, PkiId from, Now now) {
    StateInfo info = StateInfoEntry.stateInfoOf(message.signed());
    findUnreleased(info)
        .ifPresentOrElse(
            channel -> channel.receive(message.signed(), info, from, now),
            () -> unjoined.take(message, from, now));
  }

  /** Removes a member's StateInfos after the member was forgotten or its identity was removed. */
  public void memberForgotten(PkiId peer, Now now) {
    if (!stopped) {
      directory.all().forEach(channel -> channel.forget(peer));
    }
  }

  /** Stops waiting for blocks from a peer whose link has closed or could not be opened. */
  public void disconnected(PkiId peer, Now now) {
    if (!stopped) {
      directory.all().forEach(channel -> channel.blocks().disconnected(peer, now));
    }
  }

  /** See {@link ChannelBlocks#sentOversized}. */
  public void sentOversized(PkiId peer) {
    directory.all().forEach(channel -> channel.blocks().sentOversized(peer));
  }

  /** Notifies the channels that a member became alive, was declared dead, or was forgotten. */
  public void membersChanged(Now now) {
    if (!stopped) {
      directory.all().forEach(channel -> channel.membersChanged(now));
    }
  }

  // ---- queries

  @Override
  public Optional<ChannelAudience> audience(ChannelId channel) {
    return directory.find(channel).map(found -> found);
  }

  /**
   * {@inheritDoc} This node no longer follows the configuration of a released channel, so it does
   * not know which organizations may see the StateInfos of other peers.
   */
  @Override
  public Optional<ChannelAudience> audience(StateInfo info) {
    return directory
        .find(info.pkiId(), info.channelMac())
        .filter(channel -> !channel.isReleased() || node.isSelf(info.pkiId()))
        .map(found -> found);
  }

  /** Returns whether this node has joined a channel, and has not left it. */
  public boolean isJoined(ChannelId channel) {
    return directory.findJoined(channel).isPresent();
  }

  /** Returns the current state of a channel, or empty if this node never joined it. */
  public Optional<ChannelView> view(ChannelId channel) {
    return directory.find(channel).map(GossipChannel::view);
  }

  /**
   * Returns views of all channels, ordered by name. The same list is returned until something
   * changes.
   */
  public List<ChannelView> views() {
    return directory.views();
  }

  /**
   * Returns the size of the blocks that are waiting in a channel's extension, counting each copy.
   */
  public long backlogBytes(ChannelId channel) {
    return blocksOf(channel).map(ChannelBlocks::backlogBytes).orElse(0L);
  }

  /** Like {@link #isSendingBlocks(ChannelId)}, for any channel. */
  public boolean isSendingBlocks() {
    return directory.all().stream().anyMatch(channel -> isSendingBlocks(channel.id()));
  }

  /**
   * Returns whether a channel's extension is sending blocks, or messages await a peer's verdict.
   */
  public boolean isSendingBlocks(ChannelId channel) {
    return joined(channel)
        .filter(found -> found.blocks().isSending() || found.clearance().awaitsVerdict())
        .isPresent();
  }

  /** Returns how a block can reach this node, or empty if the node is not in the channel. */
  public Optional<BlockSupply> supplyOf(ChannelId channel, long number, boolean exists, Now now) {
    return joined(channel).map(found -> found.supplyOf(number, exists, now));
  }

  /** Returns the resource usage of the stores in all channels. */
  public List<ResourceUsage> usages(Now now) {
    List<ResourceUsage> usages = new ArrayList<>(List.of(unjoined.usage()));
    directory.all().forEach(channel -> usages.addAll(channel.usages(now)));
    return usages;
  }
}
