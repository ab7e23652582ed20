// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.id;

import org.jspecify.annotations.Nullable;

/**
 * The ID of a link, which is one stream of envelopes between this node and a peer.
 *
 * <p>The node assigns numbers to outbound streams, and its transport assigns numbers to inbound
 * streams. Numbers are unique per direction within one run of the node.
 *
 * @param direction which side opened the stream
 * @param number a counter that increases with every stream in that direction
 */
public record LinkId(Direction direction, long number) implements Comparable<LinkId> {

  /** The side that opened a stream. */
  public enum Direction {
    /** The remote side opened the stream. */
    INBOUND,
    /** This node opened the stream. */
    OUTBOUND
  }

  /** Returns the ID of the inbound stream with the given number. */
  public static LinkId inbound(long number) {
    return new LinkId(Direction.INBOUND, number);
  }

  /** Returns the ID of the outbound stream with the given number. */
  public static LinkId outbound(long number) {
    return new LinkId(Direction.OUTBOUND, number);
  }

  /** Returns whether the remote side opened the stream. */
  public boolean isInbound() {
    return direction == Direction.INBOUND;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return this == other
        || (other instanceof LinkId that && number == that.number && direction == that.direction);
  }

  @Override
  public int hashCode() {
    return Long.hashCode(isInbound() ? number : ~number);
  }

  @Override
  public int compareTo(LinkId other) {
    int byDirection = direction.compareTo(other.direction);
    return byDirection != 0 ? byDirection : Long.compare(number, other.number);
  }

  @Override
  public String toString() {
    return (isInbound() ? "in-" : "out-") + number;
  }
}
