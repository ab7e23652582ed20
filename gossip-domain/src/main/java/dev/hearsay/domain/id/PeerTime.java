// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.id;

/**
 * The logical timestamp of a peer's message: the peer's incarnation, followed by a sequence number
 * within that incarnation.
 *
 * <p>Both are unsigned 64-bit numbers. Fabric sets the incarnation to the start time in nanoseconds
 * since the epoch.
 *
 * @param incarnation a number that increases every time the peer starts
 * @param sequence a number that increases with every message within an incarnation
 */
public record PeerTime(long incarnation, long sequence) implements Comparable<PeerTime> {

  /**
   * Returns whether a message with this timestamp supersedes a message with the timestamp {@code
   * other}. Messages with equal timestamps are duplicates.
   */
  public boolean isAfter(PeerTime other) {
    return compareTo(other) > 0;
  }

  /**
   * Returns the same result as {@link #isAfter(PeerTime)}, without allocating an object for the
   * other timestamp.
   */
  public boolean isAfter(long otherIncarnation, long otherSequence) {
    return compare(otherIncarnation, otherSequence) > 0;
  }

  @Override
  public int compareTo(PeerTime other) {
    return compare(other.incarnation, other.sequence);
  }

  private int compare(long otherIncarnation, long otherSequence) {
    int byIncarnation = Long.compareUnsigned(incarnation, otherIncarnation);
    return byIncarnation != 0 ? byIncarnation : Long.compareUnsigned(sequence, otherSequence);
  }

  @Override
  public String toString() {
    return Long.toUnsignedString(incarnation) + "/" + Long.toUnsignedString(sequence);
  }
}
