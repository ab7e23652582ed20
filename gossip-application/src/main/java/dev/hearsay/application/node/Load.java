// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

/**
 * A message count and a total size in bytes, describing the contents or the limit of a queue.
 *
 * @param items the number of messages
 * @param bytes the total size of their payloads, signatures and secrets
 */
public record Load(int items, long bytes) {

  /** No messages. */
  public static final Load NONE = new Load(0, 0);

  /**
   * Validates the values.
   *
   * @throws IllegalArgumentException if either value is negative
   */
  public Load {
    if (items < 0 || bytes < 0) {
      throw new IllegalArgumentException(
          items + " items of " + bytes + " bytes: both must be 0 or more");
    }
  }

  /** Returns the sum of this load and another. */
  public Load plus(Load other) {
    return new Load(items + other.items, bytes + other.bytes);
  }

  /** Returns this load minus another, with each component clamped to 0. */
  public Load minus(Load other) {
    return new Load(Math.max(0, items - other.items), Math.max(0, bytes - other.bytes));
  }

  /** Returns this load divided by {@code parts}, rounded down. */
  public Load part(int parts) {
    return new Load(items / parts, bytes / parts);
  }

  /** Returns whether neither the count nor the size exceeds {@code bound}. */
  public boolean isWithin(Load bound) {
    return items <= bound.items && bytes <= bound.bytes;
  }
}
