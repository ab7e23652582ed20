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
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The own StateInfo of one channel: ledger height, chaincodes, and whether this node has left.
 *
 * <p>Each change has a number, and so has what was signed and published. So a change during the
 * signing of an older one never counts as published.
 *
 * <p>The incarnation is the wall clock at joining. If the clock was set back since an earlier
 * joining, peers know a greater one and reject this node's StateInfos; once a peer shows one, this
 * node continues above it. The sequence number is the wall clock, too, but never decreases.
 */
final class LocalStateInfo {

  /**
   * How often the incarnation is raised without a pause. If more are needed, another node has the
   * same identity, and both would go on for ever.
   */
  private static final int MAX_RAISES = 8;

  private static final Duration PAUSE_BETWEEN_RAISES = Duration.ofMinutes(1);

  private final ChannelSession joining;
  private final PkiId self;
  private final Bytes mac;
  private Properties properties = new Properties(1, false, List.of());
  private PeerTime time;
  private int raises;
  private long raisedNanos;

  private long change = 1;
  private long publishedChange;
  private long signedChange;
  private boolean signing;
  private @Nullable SignedMessage signed;

  /**
   * A StateInfo with height 1.
   *
   * @param earlier the incarnation of an earlier joining; 0 if there was none
   */
  LocalStateInfo(ChannelSession joining, long earlier, Now now) {
    this.joining = joining;
    this.self = joining.node().self().pkiId();
    this.mac = ChannelMac.of(self, joining.channel());
    this.time = new PeerTime(later(now.wallNanos(), earlier), now.wallNanos());
  }

  private static long later(long wallNanos, long former) {
    return Long.compareUnsigned(wallNanos, former) > 0 ? wallNanos : former + 1;
  }

  /** The MAC by which this node names the channel. */
  Bytes mac() {
    return mac;
  }

  long incarnation() {
    return time.incarnation();
  }

  long ledgerHeight() {
    return properties.ledgerHeight();
  }

  /** Sets the height, unsigned and at least 1; returns whether it changed. */
  boolean ledgerHeight(long height, Now now) {
    return update(
        new Properties(height == 0 ? 1 : height, properties.leftChannel(), properties.chaincodes()),
        now);
  }

  /** Sets the chaincodes; returns whether they changed. */
  boolean chaincodes(List<Chaincode> chaincodes, Now now) {
    return update(
        new Properties(properties.ledgerHeight(), properties.leftChannel(), chaincodes), now);
  }

  /** Says from now on that this node has left. */
  void leave(Now now) {
    update(new Properties(properties.ledgerHeight(), true, properties.chaincodes()), now);
  }

  private boolean update(Properties changed, Now now) {
    if (changed.equals(properties)) {
      return false;
    }
    properties = changed;
    time = new PeerTime(time.incarnation(), later(now.wallNanos(), time.sequence()));
    change++;
    return true;
  }

  /** Whether peers that know a StateInfo with this timestamp reject those of this node. */
  boolean isOutdatedBy(PeerTime other) {
    return other.isAfter(time);
  }

  /** Continues above the incarnation of an earlier joining; false if that would be too often. */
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

  /** Changes with everything that others can see. */
  long version() {
    return change + signedChange;
  }

  // ---- signing

  /**
   * Has the current state signed, unless it is signed or something is being signed.
   *
   * @param onSigned called when {@link #latest} has it
   * @param onFailed gets one line for a log if the key could not be used
   */
  void sign(Consumer<Now> onSigned, Consumer<String> onFailed) {
    if (signing || signedChange == change) {
      return;
    }
    signing = true;
    long drafted = change;
    joining.sign(
        GossipMessage.of(
            joining.node().inTree() ? StateInfoEntry.IN_TREE : 0,
            new StateInfo(time, self, mac, properties)),
        (message, now) -> {
          signing = false;
          signedChange = drafted;
          signed = message;
          onSigned.accept(now);
        },
        (detail, now) -> {
          signing = false;
          onFailed.accept(detail);
        });
  }

  /** What was signed last, even if it has changed since. */
  Optional<SignedMessage> latest() {
    return Optional.ofNullable(signed);
  }

  // ---- publishing

  /** The number of the latest change. */
  long change() {
    return change;
  }

  /** The number of the change up to which {@link #latest()} is current. */
  long signedChange() {
    return signedChange;
  }

  /** Whether the current state was not published. */
  boolean isDirty() {
    return publishedChange != change;
  }

  /** Whether {@link #latest()} was not published. */
  boolean isLatestUnpublished() {
    return signed != null && publishedChange != signedChange;
  }

  /** Notes that {@link #latest()} was published. */
  void published() {
    publishedChange = signedChange;
  }

  /** Whether anything was ever published. */
  boolean wasPublished() {
    return publishedChange != 0;
  }
}
