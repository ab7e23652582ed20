// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.domain.discovery;

import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.time.Now;
import java.util.HashMap;
import java.util.Map;

/**
 * Keeps the last heartbeats of a member that has exited from reviving it. A node notices a closed
 * port sooner than a heartbeat spreads, and a heartbeat does not say when it was signed.
 *
 * <p>After a member has been found unreachable, a heartbeat from another peer therefore counts only
 * once half a heartbeat interval has passed. A listed heartbeat can be much older, so it must also
 * follow one that was ignored, which suggests that the member is still signing heartbeats. These
 * rules end with the expiration timeout, and never apply to direct contact or to a restarted
 * member. The node probes the author of an ignored heartbeat, so a member that is reachable again
 * does not have to wait.
 *
 * <p>Holds at most one entry per dead member.
 */
final class LateHeartbeats {
  private final DiscoverySettings settings;
  private final Map<PkiId, Departure> departures = new HashMap<>();

  /**
   * A member that has been found unreachable.
   *
   * @param newest the newest heartbeat that has been seen, even if it was ignored
   */
  private record Departure(long nanos, PeerTime newest, boolean hasIgnoredOne) {}

  enum Judgment {
    COUNTS,
    /** The heartbeat is ignored, and is newer than all that were ignored before. */
    POSSIBLY_LATE,
    ALREADY_IGNORED
  }

  LateHeartbeats(DiscoverySettings settings) {
    this.settings = settings;
  }

  /** Records that a member is unreachable. */
  void expectFrom(MemberEntry member, Now now) {
    departures.put(member.pkiId(), new Departure(now.elapsedNanos(), member.time(), false));
  }

  /** Records that a member has been revived or forgotten. */
  void remove(PkiId member) {
    departures.remove(member);
  }

  /** Records a verified heartbeat, and decides whether it may predate its author's exit. */
  Judgment judge(MemberEntry.Update heartbeat, HeartbeatPath path, Now now) {
    Departure departure = departures.get(heartbeat.author());
    if (departure == null
        || path == HeartbeatPath.DIRECT
        || heartbeat.time().incarnation() != departure.newest().incarnation()
        || now.hasPassed(settings.aliveExpirationTimeout(), departure.nanos())) {
      return Judgment.COUNTS;
    }
    if (!heartbeat.time().isAfter(departure.newest())) {
      return Judgment.ALREADY_IGNORED;
    }
    departures.put(heartbeat.author(), new Departure(departure.nanos(), heartbeat.time(), true));
    boolean mayBeLate =
        !now.hasPassed(settings.aliveTimeInterval().dividedBy(2), departure.nanos())
            || (path == HeartbeatPath.LISTED && !departure.hasIgnoredOne());
    return mayBeLate ? Judgment.POSSIBLY_LATE : Judgment.COUNTS;
  }
}
