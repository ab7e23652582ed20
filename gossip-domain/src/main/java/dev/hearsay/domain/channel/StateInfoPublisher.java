// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.connection.Messenger;
import dev.hearsay.domain.connection.NodeServices;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.StateInfo;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * Publishes this node's StateInfo for one channel whenever the StateInfo changes (channels §2.1).
 *
 * <p>New chaincodes are published immediately. A new ledger height is published at the end of the
 * publish interval, or earlier if the height has been stable for a short random time. Early
 * publishing matters because a node that missed the last block of a burst can detect the loss only
 * from the heights of its peers. However, this node waits until the end of the interval if enough
 * peers have published the same height in the meantime. {@link StateInfoAdmission} decides which
 * peers count.
 *
 * <p>A change stays unpublished while there are no live members or while the signing key is
 * unusable. Even without members, the change is signed by the end of the interval, so that the
 * application can see it.
 */
final class StateInfoPublisher {

  private final ChannelContext node;
  private final AnnouncementSettings settings;
  private final Messenger messenger;
  private final Scheduler<ChannelTimer.Kind> timers;
  private final Randomness randomness;
  private final GossipMetrics metrics;
  private final LocalStateInfo own;
  private final StateInfoStore store;
  private final SignatureWaiters waiters;

  /** The change to publish as soon as it is signed, or 0 if there is none. */
  private long requestedChange;

  private boolean introductionScheduled;

  /** Whether a new height should be published before the interval ends. */
  private boolean heightPending;

  private boolean heightTimerSet;
  private long heightDueNanos;
  private final Set<PkiId> peersAtHeight = new HashSet<>();
  private boolean hasPublished;
  private long publishedNanos;

  StateInfoPublisher(ChannelSession session, LocalStateInfo own, StateInfoStore store) {
    this.node = session.node();
    this.settings = node.settings().announcement();
    NodeServices<ChannelTimer.Kind> services = session.services().fork("announcer");
    this.messenger = services.messenger();
    this.timers = services.timers();
    this.randomness = services.randomness();
    this.metrics = services.metrics();
    this.own = own;
    this.store = store;
    this.waiters = new SignatureWaiters(timers);
  }

  // ---- publishing

  /** Signs the StateInfo immediately, and publishes it if any member is alive. */
  void start(Now now) {
    sign();
    publish(now);
    schedulePublishing();
  }

  /** Called at the end of each publish interval. */
  void intervalDue(Now now) {
    schedulePublishing();
    if (own.latest().isEmpty() || isAlone()) {
      sign();
    }
    publish(now);
  }

  private void schedulePublishing() {
    timers.schedule(
        node.settings().publishStateInfoInterval(), ChannelTimer.Kind.PUBLISH_STATE_INFO);
  }

  /** Publishes any changes, provided that at least one member is alive. */
  void publish(Now now) {
    if (!own.isDirty() || isAlone()) {
      return;
    }
    requestedChange = own.change();
    if (own.signedChange() == own.change()) {
      sendLatest(now);
    } else {
      sign();
    }
  }

  private boolean isAlone() {
    return node.members().roster().isEmpty();
  }

  private void sign() {
    own.sign(this::onSigned, this::onSigningFailed);
  }

  private void onSigned(Now now) {
    waiters.signed(own.signedChange());
    if (isPublishing()) {
      sendLatest(now);
    }
    if (isPublishing() || !waiters.isEmpty()) {
      sign(); // The state changed again while it was being signed.
    }
  }

  private boolean isPublishing() {
    return requestedChange != 0 && !isAlone();
  }

  private void onSigningFailed(String detail) {
    requestedChange = 0;
    waiters.releaseAll();
    metrics.on(new GossipEvent.SigningFailed(detail));
  }

  private void sendLatest(Now now) {
    own.latest().filter(latest -> own.isLatestUnpublished()).ifPresent(latest -> send(latest, now));
    if (own.signedChange() >= requestedChange) {
      requestedChange = 0;
    }
  }

  private void send(SignedMessage latest, Now now) {
    StateInfo info = StateInfoEntry.stateInfoOf(latest);
    store.putOwn(StateInfoEntry.of(latest, info, node.self().org()));
    own.published();
    if (!own.isDirty()) {
      heightPending = false;
      hasPublished = true;
      publishedNanos = now.elapsedNanos();
    }
    messenger.gossip(latest, PkiId.NONE, now);
  }

  // ---- commands that wait for a signature

  /** See {@link ChannelState#whenSigned}. */
  void whenSigned(Runnable action, Now now) {
    if (own.signedChange() == own.change()) {
      action.run();
    } else {
      waiters.add(own.change(), action, now);
      sign();
    }
  }

  void waitForSignatureDue(Now now) {
    waiters.timerDue(now);
  }

  /** Called when this node leaves the channel, whose StateInfo the application then cannot see. */
  void onLeft() {
    waiters.releaseAll();
  }

  // ---- the first member

  /**
   * Schedules the first publication shortly after the first member is discovered. The delay lets
   * this node's heartbeat, which carries its identity, reach the member before the StateInfo does.
   * Otherwise, the member would reject the StateInfo because its author is unknown, and a Fabric
   * peer would also log a warning.
   */
  void onMembersChanged() {
    if (!own.wasPublished() && !introductionScheduled && !isAlone()) {
      introductionScheduled = true;
      timers.schedule(settings.gap(), ChannelTimer.Kind.PUBLISH_FIRST_STATE_INFO);
    }
  }

  void firstPublishingDue(Now now) {
    introductionScheduled = false;
    if (!own.wasPublished()) {
      publish(now);
    }
  }

  // ---- a new ledger height

  /** Called when the local ledger height changes. */
  void onOwnHeight(Now now) {
    peersAtHeight.clear();
    heightPending = true;
    heightDueNanos = now.elapsedNanos() + randomDelayNanos();
    setHeightTimer(now);
  }

  private long randomDelayNanos() {
    long min = settings.minDelay().toNanos();
    long range = settings.maxDelay().toNanos() - min;
    return min + Long.remainderUnsigned(randomness.nextLong(), range + 1);
  }

  /** Records a height published by a peer. */
  void heightClaimed(PkiId peer, long height) {
    if (heightPending
        && !BlockNumbers.isBelow(height, own.ledgerHeight())
        && peersAtHeight.size() < settings.redundancy()) {
      peersAtHeight.add(peer);
    }
  }

  /** Publishes the height if it has been stable for long enough. */
  void heightDue(Now now) {
    heightTimerSet = false;
    if (!heightPending) {
      return;
    }
    if (now.elapsedNanos() < heightDueNanos) {
      setHeightTimer(now);
    } else if (peersAtHeight.size() >= settings.redundancy()) {
      heightPending = false;
    } else if (hasPublished && !now.hasPassed(settings.gap(), publishedNanos)) {
      heightDueNanos = publishedNanos + settings.gap().toNanos();
      setHeightTimer(now);
    } else {
      publish(now);
    }
  }

  private void setHeightTimer(Now now) {
    if (!heightTimerSet) {
      heightTimerSet = true;
      timers.schedule(
          Duration.ofNanos(heightDueNanos - now.elapsedNanos()), ChannelTimer.Kind.PUBLISH_HEIGHT);
    }
  }
}
