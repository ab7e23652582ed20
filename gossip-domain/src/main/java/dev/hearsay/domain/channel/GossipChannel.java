// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import static dev.hearsay.domain.id.BlockNumbers.higher;

import dev.hearsay.domain.block.BlockEvent;
import dev.hearsay.domain.block.BlockMemory;
import dev.hearsay.domain.block.accept.ChannelBlocks;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.ConnectionInfo;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A single channel, from the time this node joins it until the node leaves (channels §1).
 *
 * <p>The channel rejects messages from organizations that do not belong to it. It dispatches all
 * other messages by content: StateInfos to {@link StateInfoAdmission}, blocks to {@link
 * ChannelBlocks}, and so on.
 *
 * <p>When the node leaves, block handling stops immediately. StateInfos are exchanged for a while
 * longer so that peers learn of the departure, and then the channel is released. Rejoining creates
 * a new instance with a greater incarnation. Owned by {@link ChannelState}.
 */
final class GossipChannel implements ChannelAudience {

  private final ChannelSession session;
  private final ChannelContext node;
  private final Scheduler<ChannelTimer.Kind> timers;
  private final GossipMetrics metrics;
  private final Rejections rejections;
  private final ChannelOrgs orgs;
  private final StateInfoStore store;
  private final LocalStateInfo own;
  private final ChannelPeers peers;
  private final MembershipTracker tracker;
  private final ChannelBlocks blocks;
  private final StateInfoPublisher publisher;
  private final StateInfoRequests requests;
  private final StateInfoResponder responder;
  private final StateInfoAdmission admission;
  private final StateInfoRevalidation revalidation;
  private final ChannelOutbox outbox;
  private final LeadershipMessages leadership;

  private ChannelConfig config;

  /** The height in the last reported event, or 0 until the application has reported a height. */
  private long reportedHeight;

  private @Nullable ChannelView view;
  private long viewVersion;

  /**
   * Creates a channel that stays idle until {@link #join} is called.
   *
   * @param earlier the incarnation of the channel's previous session, or 0 if there was none
   * @param macListener the listener for the MACs with which peers identify this channel
   * @param blockMemory the memory for blocks that all channels share
   * @param stateInfoMemory the memory for StateInfos that all channels share
   */
  GossipChannel(
      ChannelSession session,
      ChannelConfig config,
      long earlier,
      StateInfoStore.MacListener macListener,
      BlockMemory blockMemory,
      StateInfoBudget stateInfoMemory,
      Now now) {
    this.session = session;
    this.node = session.node();
    this.timers = session.services().timers();
    this.metrics = session.services().metrics();
    this.rejections = session.rejections();
    this.config = config;
    orgs = new ChannelOrgs(node.identities());
    store =
        new StateInfoStore(
            node.limits(),
            node.self().org(),
            macListener,
            stateInfoMemory,
            rejections,
            session::changed);
    own = new LocalStateInfo(session, earlier, now);
    revalidation =
        new StateInfoRevalidation(session, store, (peer, at) -> clearance().release(peer, at));
    outbox =
        new ChannelOutbox(
            session, revalidation, number -> blocks().isShared(number), blockMemory.withheld());
    peers = new ChannelPeers(node, store, outbox);
    tracker = new MembershipTracker(id(), metrics);
    blocks = newBlocks(blockMemory);
    publisher = new StateInfoPublisher(session, own, store);
    responder = new StateInfoResponder(node, id(), store);
    requests = new StateInfoRequests(session, orgs, own.mac(), responder);
    admission = new StateInfoAdmission(session, orgs, store, own, publisher, blocks);
    leadership = new LeadershipMessages(session);
  }

  private ChannelBlocks newBlocks(BlockMemory memory) {
    return new ChannelBlocks(
        id(),
        node.settings().blocks(),
        session.blockServices(),
        peers,
        node.blockVerifications(),
        node.transferResponder(),
        memory,
        host -> node.extensions().attachTo(host, session),
        this::onBlocks);
  }

  private void onBlocks(BlockEvent event, Now now) {
    session.changed();
    node.listener().onBlocks(id(), event, now);
  }

  // ---- joining and leaving

  void join(boolean hidden, Now now) {
    own.hide(hidden, now);
    orgs.set(config);
    // The ledger already has the genesis block, because that block is used to join the channel.
    blocks.ledgerHeight(1, Bytes.EMPTY, now);
    blocks.start(now);
    publisher.start(now);
    requests.start(now);
    scheduleSweep();
    scheduleTracking();
  }

  /** Applies a new channel configuration (channels §1.2). */
  void reconfigure(ChannelConfig changed, Now now) {
    config = changed;
    session.changed();
    orgs.set(changed);
    revalidation.begin(orgs, blocks.firstAfterUpdate(), now);
    requests.onReconfigured(now);
  }

  /** Leaves the channel and publishes a StateInfo that says so (channels §1.3). */
  void leave(Now now) {
    session.leave();
    session.changed();
    blocks.stop();
    own.leave(now);
    publisher.onLeft();
    publisher.publish(now);
    timers.schedule(node.settings().farewellTime(), ChannelTimer.Kind.RELEASE);
  }

  /** Stops exchanging StateInfos, now that peers have had time to learn that this node left. */
  private void release(Now now) {
    session.release();
    store.removeIf(entry -> true);
    outbox.release(now);
    node.listener().released(id(), now);
  }

  /** Stops the channel because the node is shutting down. */
  void stop() {
    blocks.stop();
  }

  /**
   * Retires this instance because the node has rejoined the channel and a new instance has taken
   * over.
   */
  void replace(Now now) {
    session.replace();
    blocks.stop();
    store.removeIf(entry -> true);
    outbox.release(now);
  }

  // ---- commands

  void ledgerHeight(long height, Bytes lastHash, long advertised, Now now) {
    blocks.ledgerHeight(height, lastHash, now);
    outbox.release(now);
    if (own.ledgerHeight(advertised, now)) {
      publisher.onOwnHeight(now);
    }
    if (height != reportedHeight) {
      reportedHeight = height;
      session.changed();
      metrics.on(new GossipEvent.LedgerHeight(id(), height));
    }
  }

  Optional<String> publish(SignedMessage block, BlockLink link, Now now) {
    Optional<String> problem = blocks.publish(block, link, now);
    session.changed();
    return problem;
  }

  void chaincodes(List<Content.Chaincode> chaincodes, Now now) {
    own.chaincodes(chaincodes, now);
    publisher.publish(now);
  }

  void publishStateInfo(Now now) {
    publisher.publish(now);
  }

  void whenSigned(Runnable action, Now now) {
    publisher.whenSigned(action, now);
  }

  void hide(boolean hidden, Now now) {
    if (!hasLeft() && own.hide(hidden, now)) {
      publisher.publish(now);
    }
  }

  // ---- messages

  /** Handles a message that belongs to this channel and has a legal tag (channels §6). */
  void receive(ReceivedMessage message, Now now) {
    if (!admitSender(message)) {
      return;
    }
    ConnectionInfo from = message.from();
    switch (message.content()) {
      case StateInfo info -> receive(message.signed(), info, from.peer().pkiId(), now);
      case Content.StateInfoPullRequest _ ->
          responder.answer(from, message.signed().message().nonce(), now);
      case Content.StateInfoSnapshot snapshot -> receive(message, snapshot, now);
      // After this node has left the channel, it handles only the StateInfo messages above.
      case Content _ when hasLeft() -> rejectAfterLeaving(message);
      case Content.DataMessage _ ->
          blocks.receivePushed(message, node.isOwn(from.peer().org()), now);
      case Content.Pull _ -> {
        if (admitPull(message)) {
          blocks.receivePull(message, now);
        }
      }
      case Content.RemoteStateRequest _ ->
          blocks.receiveStateTransfer(message, node.isOwn(from.peer().org()), now);
      case Content.RemoteStateResponse _ ->
          blocks.receiveStateTransfer(message, node.isOwn(from.peer().org()), now);
      case Content.LeadershipMessage content -> leadership.receive(message, content, now);
      default -> rejections.add(Rejection.UNEXPECTED_ELEMENT, from, "not a channel message");
    }
  }

  /** Returns whether the sender's organization is in the channel, and reports it if not. */
  private boolean admitSender(ReceivedMessage message) {
    OrgId org = message.from().peer().org();
    boolean isMember = orgs.contains(org);
    if (!isMember) {
      rejections.add(Rejection.NOT_IN_CHANNEL, message.from(), "sent by " + org);
    }
    return isMember;
  }

  private void rejectAfterLeaving(ReceivedMessage message) {
    rejections.add(
        Rejection.CHANNEL_LEFT, message.from(), message.content().getClass().getSimpleName());
  }

  /**
   * Admits a message that pulls or offers blocks (channels §6.1). If the message is rejected,
   * reports the rejection and returns false. The sender must be in the local organization and be
   * allowed to read the channel. {@link StateInfoAdmission} already verified the read permission
   * when it accepted the sender's StateInfo.
   *
   * <p>In contrast, ranges of blocks are served to readers from any organization, even before the
   * reader's StateInfo is known. For range requests, {@link
   * dev.hearsay.domain.block.serve.StateTransferResponder} evaluates the Readers policy against the
   * identity that the requester presented in its handshake.
   */
  private boolean admitPull(ReceivedMessage message) {
    ValidatedIdentity peer = message.from().peer();
    if (!node.isOwn(peer.org())) {
      rejections.add(Rejection.NOT_OWN_ORGANIZATION, message.from(), "a pull request for blocks");
      return false;
    }
    if (!store.contains(peer.pkiId())) {
      rejections.add(
          Rejection.NOT_ELIGIBLE,
          message.from(),
          "a pull request for blocks from a peer whose StateInfo is unknown");
      return false;
    }
    return true;
  }

  /** Handles a StateInfo that belongs to this channel and was pushed by {@code from}. */
  void receive(SignedMessage message, StateInfo info, PkiId from, Now now) {
    admission.receivePushed(message, info, from, now);
  }

  private void receive(ReceivedMessage message, Content.StateInfoSnapshot snapshot, Now now) {
    PkiId from = message.from().peer().pkiId();
    if (requests.accept(from, now)) {
      admission.receiveSnapshot(snapshot.elements(), from, now);
    } else {
      rejections.add(Rejection.UNSOLICITED, message.from(), "a snapshot that was not requested");
    }
  }

  // ---- timers

  void timer(ChannelTimer.OfChannel timer, Now now) {
    boolean isOutdated = timer.joining() != session.number();
    // The StateInfo that announces this node's departure may still be published after the channel
    // is released.
    if (isOutdated || (isReleased() && timer.kind() != ChannelTimer.Kind.PUBLISH_STATE_INFO)) {
      return;
    }
    switch (timer.kind()) {
      case PUBLISH_STATE_INFO -> {
        publisher.intervalDue(now);
        revalidation.proceed(now);
      }
      case PUBLISH_FIRST_STATE_INFO -> publisher.firstPublishingDue(now);
      case PUBLISH_HEIGHT -> publisher.heightDue(now);
      case END_WAIT_FOR_SIGNATURE -> publisher.waitForSignatureDue(now);
      case REQUEST_STATE_INFOS -> requests.roundDue(now);
      case REQUEST_STATE_INFOS_EARLY -> requests.earlyRoundDue(now);
      case SWEEP_STATE_INFOS -> {
        scheduleSweep();
        store.removeIf(entry -> node.members().lookup(entry.author()).isEmpty());
      }
      case TRACK_MEMBERSHIP -> trackMembership(now);
      case RELEASE -> release(now);
      case END_WAIT_FOR_VERDICT -> outbox.release(now);
    }
  }

  void timer(ChannelTimer.OfBlocks timer, Now now) {
    if (timer.joining() == session.number()) {
      blocks.timer(timer.timer(), now);
    }
  }

  private void scheduleSweep() {
    timers.schedule(node.settings().sweepInterval(), ChannelTimer.Kind.SWEEP_STATE_INFOS);
  }

  private void scheduleTracking() {
    timers.schedule(
        node.settings().membershipTrackerInterval(), ChannelTimer.Kind.TRACK_MEMBERSHIP);
  }

  private void trackMembership(Now now) {
    scheduleTracking();
    session.changed();
    peers.refresh();
    tracker.report(peers());
    leadership.expire(now);
  }

  // ---- members

  void forget(PkiId peer) {
    store.remove(peer);
  }

  void membersChanged(Now now) {
    session.changed();
    requests.requestSoon(now);
    publisher.onMembersChanged();
  }

  // ---- queries

  ChannelId id() {
    return session.channel();
  }

  ChannelBlocks blocks() {
    return blocks;
  }

  BlockSupply supplyOf(long number, boolean exists, Now now) {
    return new BlockSupply(
        blocks.arrivalOf(number, exists, now),
        blocks.latestRejectionOf(number).orElse(null),
        blocks.isDenied(number, now),
        peers.ofOwnOrg().stream()
            .map(Reachable::pkiId)
            .filter(peer -> node.signals(peer, HeartbeatFlags.STANDS_BY))
            .toList());
  }

  ChannelConfig config() {
    return config;
  }

  boolean hasLeft() {
    return session.hasLeft();
  }

  /** Returns whether this node has left the channel and peers have had time to notice. */
  boolean isReleased() {
    return session.isReleased();
  }

  long incarnation() {
    return own.incarnation();
  }

  @Override
  public boolean isOrgInChannel(OrgId org) {
    return orgs.contains(org);
  }

  @Override
  public boolean isEligible(PkiId peer) {
    return store.contains(peer);
  }

  @Override
  public ChannelOutbox clearance() {
    return outbox;
  }

  @Override
  public boolean isInTree(PkiId peer) {
    return store.get(peer).filter(StateInfoEntry::isInTree).isPresent();
  }

  @Override
  public boolean getsManyCopies() {
    return blocks.status().getsManyCopies();
  }

  @Override
  public Set<PkiId> recipientsOfParts(long number) {
    return blocks.exemptFromPush(number);
  }

  private List<ChannelPeer> peers() {
    return hasLeft() ? List.of() : peers.peers();
  }

  /** Returns the current state. The same instance is returned until something changes. */
  ChannelView view() {
    if (view == null || viewVersion != session.version()) {
      view =
          new ChannelView(
              config,
              hasLeft(),
              higher(1, reportedHeight),
              blocks.status().provenHeight(),
              blocks.status().pushed(),
              own.latest().orElse(null),
              peers());
      viewVersion = session.version();
    }
    return view;
  }

  List<ResourceUsage> usages(Now now) {
    List<ResourceUsage> usages = new ArrayList<>(blocks.usages(now));
    usages.add(store.usage());
    return usages;
  }
}
