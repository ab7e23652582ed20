// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.Chaincode;
import dev.hearsay.domain.message.Content.Properties;
import dev.hearsay.domain.message.Content.StateInfo;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.message.StateInfoFlag;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * This node's StateInfo for one channel: its ledger height, its chaincodes, its visibility to
 * service discovery, and whether it has left (channels §2).
 *
 * <p>Changes are numbered, and this class tracks which change was last signed and which was last
 * published. As a result, a change that is made while an older one is being signed is never
 * mistakenly treated as published.
 *
 * <p>The incarnation is the wall-clock time at which the node joined. If the clock has been set
 * back since a previous session, peers still remember that session's greater incarnation and reject
 * this node's StateInfos. As soon as a peer tells this node about that incarnation, the node
 * switches to an even greater one. The sequence number is also based on the wall clock, but never
 * decreases.
 */
final class LocalStateInfo {

  /**
   * How many times the incarnation may be raised before further increases are rate-limited. If more
   * increases are needed, another node must be using the same identity. Without a limit, the two
   * nodes would take turns raising their incarnations forever.
   */
  private static final int MAX_RAISES = 8;

  private static final Duration PAUSE_BETWEEN_RAISES = Duration.ofMinutes(1);

  private final ChannelSession session;
  private final PkiId self;
  private final Bytes mac;
  private Properties properties = new Properties(1, false, List.of());
  private boolean hidden;
  private PeerTime time;
  private int raises;
  private long raisedNanos;

  private long change = 1;
  private long publishedChange;
  private long signedChange;
  private boolean signing;
  private @Nullable SignedMessage signed;

  /**
   * Creates a StateInfo with a height of 1.
   *
   * @param earlier the incarnation of the previous session, or 0 if there was none
   */
  LocalStateInfo(ChannelSession session, long earlier, Now now) {
    this.session = session;
    this.self = session.node().self().pkiId();
    this.mac = ChannelMac.of(self, session.channel());
    this.time = new PeerTime(later(now.wallNanos(), earlier), now.wallNanos());
  }

  private static long later(long wallNanos, long former) {
    return Long.compareUnsigned(wallNanos, former) > 0 ? wallNanos : former + 1;
  }

  /** Returns the MAC that this node uses to identify the channel. */
  Bytes mac() {
    return mac;
  }

  long incarnation() {
    return time.incarnation();
  }

  long ledgerHeight() {
    return properties.ledgerHeight();
  }

  /** Sets the unsigned height, and returns whether it changed. A height of 0 is treated as 1. */
  boolean ledgerHeight(long height, Now now) {
    return update(
        new Properties(height == 0 ? 1 : height, properties.leftChannel(), properties.chaincodes()),
        now);
  }

  /** Sets the chaincodes, and returns whether they changed. */
  boolean chaincodes(List<Chaincode> chaincodes, Now now) {
    return update(
        new Properties(properties.ledgerHeight(), properties.leftChannel(), chaincodes), now);
  }

  /** Sets whether this node hides from service discovery, and returns whether that changed. */
  boolean hide(boolean hides, Now now) {
    if (hides == hidden) {
      return false;
    }
    hidden = hides;
    recordChange(now);
    return true;
  }

  /** Marks this node as having left the channel. */
  void leave(Now now) {
    // Other nodes would interpret the departure of a hidden node as part of hiding.
    hidden = false;
    update(new Properties(properties.ledgerHeight(), true, properties.chaincodes()), now);
  }

  private boolean update(Properties changed, Now now) {
    if (changed.equals(properties)) {
      return false;
    }
    properties = changed;
    recordChange(now);
    return true;
  }

  private void recordChange(Now now) {
    time = new PeerTime(time.incarnation(), later(now.wallNanos(), time.sequence()));
    change++;
    session.changed();
  }

  /**
   * Returns whether peers that hold a StateInfo with the given timestamp would reject this node's
   * StateInfos.
   */
  boolean isOutdatedBy(PeerTime other) {
    return other.isAfter(time);
  }

  /**
   * Raises the incarnation above that of a previous session, and returns whether it was raised. The
   * incarnation is left unchanged if it has been raised too often.
   */
  boolean raiseIncarnation(PeerTime earlier, Now now) {
    long next = earlier.incarnation() + 1;
    boolean isTooOften = raises >= MAX_RAISES && !now.hasPassed(PAUSE_BETWEEN_RAISES, raisedNanos);
    if (!isOutdatedBy(earlier) || next == 0 || isTooOften) {
      return false;
    }
    raises++;
    raisedNanos = now.elapsedNanos();
    time = new PeerTime(next, now.wallNanos());
    change++;
    return true;
  }

  // ---- signing

  /**
   * Queues the current state for signing, unless it is already signed or signing is in progress.
   *
   * @param onSigned called once the signed state is available from {@link #latest}
   * @param onFailed called with a one-line log message if the key could not be used
   */
  void sign(Consumer<Now> onSigned, Consumer<String> onFailed) {
    if (signing || signedChange == change) {
      return;
    }
    signing = true;
    long drafted = change;
    session.sign(
        GossipMessage.of(
            (session.node().inTree() ? StateInfoFlag.IN_TREE.bit() : 0)
                | (hidden ? StateInfoFlag.HIDDEN.bit() : 0),
            new StateInfo(time, self, mac, properties)),
        (message, now) -> {
          signing = false;
          signedChange = drafted;
          signed = message;
          session.changed();
          onSigned.accept(now);
        },
        (detail, now) -> {
          signing = false;
          onFailed.accept(detail);
        });
  }

  /** Returns the most recently signed StateInfo, even if the state has changed since. */
  Optional<SignedMessage> latest() {
    return Optional.ofNullable(signed);
  }

  // ---- publishing

  /** Returns the number of the latest change. */
  long change() {
    return change;
  }

  /** Returns the number of the last change that {@link #latest()} includes. */
  long signedChange() {
    return signedChange;
  }

  /** Returns whether the current state has not been published yet. */
  boolean isDirty() {
    return publishedChange != change;
  }

  /** Returns whether {@link #latest()} has not been published yet. */
  boolean isLatestUnpublished() {
    return signed != null && publishedChange != signedChange;
  }

  /** Marks {@link #latest()} as published. */
  void published() {
    publishedChange = signedChange;
  }

  /** Returns whether any StateInfo has been published. */
  boolean wasPublished() {
    return publishedChange != 0;
  }
}
