// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.time.SlowLink;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Describes how a block is split into parts of almost equal length. The parts are assigned to
 * shares in turn, the way playing cards are dealt to players.
 *
 * @param size the size in bytes of the message that contains the block
 * @param shares the number of relays that forward parts
 * @param rounds the number of parts in each share; each round deals one part to every share
 */
record Layout(int size, int shares, int rounds) {

  static final int MIN_PART_BYTES = 4 * 1024;
  static final int MAX_PART_BYTES = 256 * 1024;

  /** The largest part that every Hearsay version accepts. */
  static final int COMPATIBLE_PART_BYTES = 64 * 1024;

  /**
   * The preferred number of rounds. A relay starts forwarding after one round, so distributing a
   * block takes 1 + 1/rounds times as long as sending one copy.
   */
  private static final int PREFERRED_ROUNDS = 4;

  /**
   * Rounds that are shorter than this are merged. Every part costs CPU time, and merging delays a
   * block by no more than one round.
   */
  private static final Duration SHORTEST_ROUND = Duration.ofMillis(15);

  private static final Duration JITTER = Duration.ofMillis(500);
  private static final Duration MAX_GAP = Duration.ofSeconds(5);

  /**
   * Returns the layout for the given number of members. If the parts would be too small, only some
   * of the members act as relays.
   */
  static Layout of(int size, int members) {
    int shares = Math.clamp(size / MIN_PART_BYTES, 1, members);
    int shareBytes = (size - 1) / shares + 1;
    int needed = Math.ceilDiv(shareBytes, COMPATIBLE_PART_BYTES);
    int preferred = Math.min(PREFERRED_ROUNDS, shareBytes / (2 * MIN_PART_BYTES));
    return new Layout(size, shares, Math.max(needed, preferred));
  }

  /**
   * Returns a layout with fewer and larger parts if the links are fast, and this layout otherwise.
   *
   * @param copyTime the expected time to send one copy of the block
   * @param maxPartBytes the largest part that all members accept
   */
  Layout merged(Duration copyTime, int maxPartBytes) {
    return withRounds(Math.ceilDiv(copyTime.toNanos(), SHORTEST_ROUND.toNanos()), maxPartBytes);
  }

  /**
   * Returns the layout for a compressed block. Such a block takes much CPU time relative to its
   * size, so more than two rounds would cost more time than they save.
   */
  Layout compressed() {
    return withRounds(2, COMPATIBLE_PART_BYTES);
  }

  /** Reduces the rounds toward the wanted number, as far as the limit on a part's size allows. */
  private Layout withRounds(long wanted, int maxPartBytes) {
    int needed = Math.ceilDiv(Math.ceilDiv(size, shares), maxPartBytes);
    return new Layout(size, shares, (int) Math.min(rounds, Math.max(needed, wanted)));
  }

  /**
   * Returns whether the part length is within the allowed range. The other methods require a valid
   * layout.
   */
  boolean isValid() {
    long parts = (long) shares * rounds;
    return shares > 0
        && rounds > 0
        && size / parts >= MIN_PART_BYTES
        && (size - 1) / parts < MAX_PART_BYTES;
  }

  int parts() {
    return shares * rounds;
  }

  int shareOf(int index) {
    return index % shares;
  }

  int offsetOf(int index) {
    return (int) ((long) size * index / parts());
  }

  int lengthOf(int index) {
    return offsetOf(index + 1) - offsetOf(index);
  }

  List<Bytes> split(Bytes whole) {
    return IntStream.range(0, parts()).mapToObj(index -> cut(whole, index)).toList();
  }

  Bytes cut(Bytes whole, int index) {
    return whole.slice(offsetOf(index), lengthOf(index));
  }

  /**
   * Returns the longest gap between two parts that is considered normal. This is the time that one
   * round takes on a slow link, capped at 5 s.
   */
  Duration longestGap() {
    Duration gap = JITTER.plus(SlowLink.timeFor(size / rounds));
    return gap.compareTo(MAX_GAP) < 0 ? gap : MAX_GAP;
  }
}
