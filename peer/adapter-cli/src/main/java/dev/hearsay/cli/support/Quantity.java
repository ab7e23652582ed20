// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.support;

/** A formatter for counts in messages. */
public final class Quantity {
  private Quantity() {}

  /** Formats a count with its noun, such as {@code 1 block} or {@code 20 blocks}. */
  public static String of(long count, String thing) {
    return count + " " + thing + (count == 1 ? "" : "s");
  }
}
