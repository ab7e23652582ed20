// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.block.BlockAdmission;
import dev.hearsay.domain.block.BlockMemory;
import dev.hearsay.domain.block.BlockRange;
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
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.routing.ChannelAudience;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.VerifiedMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * All channels of one node: finds the channel that a message or a command is for.
 *
 * <p>The name is Fabric's. The state of a single channel is in {@code GossipChannel}, and what
 * other packages may see of it in {@link ChannelView}.
 *
 * <p>Owned by the node loop. A channel that was left stays known, so that peers learn of it;
 * joining it again begins with a greater incarnation and a height of 1. Limited in channels; each
 * channel limits itself.
 */
@InternalApi
public final class ChannelState implements ChannelAudience.Lookup {

  private final ChannelNode node;
  private final Scheduler<ChannelTimer> timers;
  private final GossipMetrics metrics;
  private final Rejections rejections;
  private final BlockMemory blockMemory = new BlockMemory();
  private final ChannelDirectory directory = new ChannelDirectory(ChannelMac::of);
  private final UnjoinedChannels unjoined;
  private long joinings;
  private boolean stopped;
  private List<ChannelView> views = List.of();
  private long viewsOf;

  /** A node without channels. */
  public ChannelState(ChannelNode node) {
    this.node = node;
    this.timers = node.services().timers();
    this.metrics = node.services().metrics();
    this.rejections = node.services().rejections();
    this.unjoined = new UnjoinedChannels(node);
  }

  /** Begins to remove old StateInfos of channels that were not joined. */
  public void start(Now now) {
    timers.schedule(unjoined.scanInterval(), new ChannelTimer.SweepUnjoined());
  }

  /** Stops all channels; ignores everything that comes later. The views stay as they are. */
  public void stop(Now now) {
    stopped = true;
    directory.all().forEach(GossipChannel::stop);
  }

  // ---- commands

  /**
   * Why a configuration would be rejected, in one line: its channel has no valid name, it has no
   * organizations or not this node's, its sequence number is lower than the current one, or there
   * are too many channels. Empty if it would be accepted.
   */
  public Optional<String> validate(ChannelConfig config) {
    if (stopped) {
      return Optional.of("the node has stopped");
    }
    if (!config.channel().isWellFormed()) {
      return Optional.of("'" + config.channel() + "' is no name of a channel");
    }
    if (config.applicationOrgs().isEmpty()) {
      return Optional.of("it has no application organization");
    }
    OrgId own = node.self().org();
    if (config.applicationOrgs().stream().noneMatch(member -> member.org().equals(own))) {
      return Optional.of(own + " is not among its application organizations");
    }
    return directory
        .find(config.channel())
        .map(
            known -> known.hasLeft() ? Optional.<String>empty() : olderThan(known.config(), config))
        .orElseGet(this::noRoom);
  }

  private static Optional<String> olderThan(ChannelConfig current, ChannelConfig config) {
    return Long.compareUnsigned(config.sequence(), current.sequence()) >= 0
        ? Optional.empty()
        : Optional.of(
            "its sequence is lower than "
                + Long.toUnsignedString(current.sequence())
                + ", which is in force");
  }

  private Optional<String> noRoom() {
    int max = node.limits().maxChannels();
    return directory.unreleased() < max
        ? Optional.empty()
        : Optional.of(max + " channels were joined already");
  }

  /**
   * Joins a channel, or applies a new configuration to it. One that is not valid is reported and
   * changes nothing.
   *
   * @param config trusted, and known to the crypto already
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
    node.listener().configured(config, now);
  }

  private void join(ChannelConfig config, Optional<GossipChannel> earlier, Now now) {
    earlier.ifPresentOrElse(
        GossipChannel::replace, () -> directory.makeRoom(node.limits().maxChannels()));
    joinings++;
    ChannelId name = config.channel();
    GossipChannel channel =
        new GossipChannel(
            new ChannelSession(node, name, joinings),
            config,
            earlier.map(GossipChannel::incarnation).orElse(0L),
            directory.macListenerFor(name),
            blockMemory,
            now);
    directory.put(channel);
    channel.join(now);
  }

  /** Leaves a channel; without effect if it was not joined. */
  public void leave(ChannelId channel, Now now) {
    joined(channel)
        .ifPresent(left -> {
          left.leave(now);
          metrics.on(new GossipEvent.ChannelLeft(channel));
        });
  }

  /** Like the other method, for a ledger whose last block has an unknown hash. */
  public boolean updateLedgerHeight(ChannelId channel, long height, Now now) {
    return updateLedgerHeight(channel, height, Bytes.EMPTY, now);
  }

  /**
   * Sets the height of the embedder's ledger, unsigned.
   *
   * @param lastHash the hash of the last block in the ledger, which the next one must contain;
   *     empty if it is not known
   * @return false if the channel was not joined, or was left
   */
  public boolean updateLedgerHeight(ChannelId channel, long height, Bytes lastHash, Now now) {
    Optional<GossipChannel> joined = joined(channel);
    joined.ifPresent(found -> found.ledgerHeight(height, lastHash, now));
    return joined.isPresent();
  }

  /**
   * Replaces the chaincodes in the own StateInfo, and publishes it at once.
   *
   * @return false if the channel was not joined, or was left
   */
  public boolean updateChaincodes(ChannelId channel, List<Content.Chaincode> chaincodes, Now now) {
    Optional<GossipChannel> joined = joined(channel);
    joined.ifPresent(found -> found.chaincodes(chaincodes, now));
    return joined.isPresent();
  }

  /**
   * Stores a block of the embedder, which is trusted. The caller pushes it.
   *
   * @param link the hashes of the block, if they are known
   * @return why the block is rejected, because it does not belong to the chain; empty if it was
   *     stored, and if the channel was not joined, or was left
   */
  public Optional<String> publishBlock(
      ChannelId channel, SignedMessage block, BlockLink link, Now now) {
    return joined(channel).flatMap(found -> found.publish(block, link, now));
  }

  /**
   * Limits the bytes of the blocks that all channels together store for other peers. At first there
   * is no limit but that of each channel.
   */
  public void limitStoredBlocks(long maxBytes) {
    blockMemory.limit(maxBytes);
  }

  /** Sets which blocks of a channel are accepted, depending on how fast its subscribers read. */
  public void blockAdmission(ChannelId channel, BlockAdmission allowed, Now now) {
    joined(channel).ifPresent(found -> found.blockAdmission(allowed, now));
  }

  /**
   * The blocks of a channel that were delivered, are in the ledger, or were given up, in ascending
   * order; none if the channel was not joined, or was left.
   */
  public List<BlockRange> pastBlocks(ChannelId channel) {
    return joined(channel).map(GossipChannel::pastBlocks).orElse(List.of());
  }

  private Optional<GossipChannel> joined(ChannelId channel) {
    return stopped ? Optional.empty() : directory.find(channel).filter(found -> !found.hasLeft());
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
      PkiId from = message.from().peer().pkiId();
      String kind = message.content().getClass().getSimpleName();
      rejections.add(Rejection.UNKNOWN_CHANNEL, from, kind);
    }
  }

  private Optional<GossipChannel> channelOf(ReceivedMessage message, Now now) {
    if (message.content() instanceof StateInfo info) {
      return isKnown(info.pkiId(), now) ? listenerTo(info) : Optional.empty();
    }
    if (message.content() instanceof Content.StateInfoPullRequest request) {
      return directory.find(message.from().peer().pkiId(), request.channelMac());
    }
    return directory.find(message.signed().message().channel());
  }

  /**
   * MACs are computed only for peers with a known identity: unknown ones can be invented without
   * end.
   */
  private boolean isKnown(PkiId author, Now now) {
    return node.identities().get(author, now).isPresent();
  }

  /** A released channel is treated like one that was never joined. */
  private Optional<GossipChannel> listenerTo(StateInfo info) {
    return directory.find(info.pkiId(), info.channelMac()).filter(channel -> !channel.isReleased());
  }

  /** Handles a timer of the channels. */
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

  /** If the channel was joined during the verification, its own rules apply. */
  private void relay(VerifiedMessage message, PkiId from, Now now) {
    if (!(message.content() instanceof StateInfo info)) {
      throw new IllegalArgumentException("not a state info: " + message);
    }
    listenerTo(info)
        .ifPresentOrElse(
            channel -> channel.receive(message.signed(), info, from, now),
            () -> unjoined.take(message, from, now));
  }

  /** A member was forgotten, or its identity was removed: removes its StateInfos. */
  public void memberForgotten(PkiId peer, Now now) {
    if (!stopped) {
      directory.all().forEach(channel -> channel.forget(peer));
    }
  }

  /** A member became alive or dead, or was forgotten. */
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

  @Override
  public Optional<ChannelAudience> audience(StateInfo info) {
    return directory.find(info.pkiId(), info.channelMac()).map(found -> found);
  }

  /** The current state of a channel; empty if it was never joined. */
  public Optional<ChannelView> view(ChannelId channel) {
    return directory.find(channel).map(GossipChannel::view);
  }

  /** All channels by name; the same list until something changes. */
  public List<ChannelView> views() {
    long version = joinings + directory.version();
    if (viewsOf != version) {
      views = directory.all().stream().map(GossipChannel::view).toList();
      viewsOf = version;
    }
    return views;
  }

  /** The bytes of the blocks that wait to be sent in parts, counted once for each member. */
  public long unsplitBytes() {
    return directory.all().stream().mapToLong(GossipChannel::unsplitBytes).sum();
  }

  /** How full the stores of all channels are. */
  public List<ResourceUsage> fills(Now now) {
    List<ResourceUsage> fills = new ArrayList<>(List.of(unjoined.fill()));
    directory.all().forEach(channel -> fills.addAll(channel.fills(now)));
    return fills;
  }
}
