// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.Map;

/**
 * Remembers the sources whose blocks did not arrive or were invalid. A source's record is cleared
 * when it distributes a valid block.
 *
 * <p>Failing to complete a block is an offense. After one offense, this node no longer relies on
 * the source's announcements, and fetches or distributes a block as if the source had not announced
 * it. After two offenses or one invalid block, this node also stops relaying for the source. It
 * still assembles the source's blocks, so that the source can restore its reputation.
 *
 * <p>A source is reported with {@code INCOMPLETE_BLOCK} if its parts stop arriving, and with {@code
 * BAD_BLOCK} if they match the manifest but form an invalid block. In contrast, {@code BAD_PART}
 * and {@code BAD_SIGNATURE} are attributed to the sender, and {@code PARTS_NOT_RELAYED} to a relay.
 */
final class Reputation {

  private static final int MAX_SOURCES = 1_024;
  private static final int OFFENSES_BEFORE_BAN = 2;

  /**
   * The period within which multiple failures count as one offense, because a single outage makes
   * all of a source's blocks expire together.
   */
  private static final Duration SAME_INCIDENT = Duration.ofSeconds(30);

  private static final Duration BAN = Duration.ofMinutes(10);

  private record Offenses(int count, long lastNanos) {}

  private final Map<PkiId, Offenses> sources = BoundedCollections.map(MAX_SOURCES);

  void leftIncomplete(PkiId source, Now now) {
    Offenses before = sources.get(source);
    if (before == null || now.hasPassed(SAME_INCIDENT, before.lastNanos())) {
      sources.put(
          source, new Offenses(before == null ? 1 : OFFENSES_BEFORE_BAN, now.elapsedNanos()));
    }
  }

  void sentInvalidBlock(PkiId source, Now now) {
    sources.put(source, new Offenses(OFFENSES_BEFORE_BAN, now.elapsedNanos()));
  }

  void sentValidBlock(PkiId source) {
    sources.remove(source);
  }

  boolean isReliable(PkiId source) {
    return !sources.containsKey(source);
  }

  /**
   * Returns whether this node may relay parts for the source. A ban on relaying is lifted after ten
   * minutes without an offense, but the source is still considered unreliable.
   */
  boolean mayRelayFor(PkiId source, Now now) {
    Offenses offenses = sources.get(source);
    return offenses == null
        || offenses.count() < OFFENSES_BEFORE_BAN
        || now.hasPassed(BAN, offenses.lastNanos());
  }
}
