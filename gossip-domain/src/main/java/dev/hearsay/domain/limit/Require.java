// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.limit;

import java.time.Duration;

/**
 * Precondition checks for settings. On failure, each method throws an {@link
 * IllegalArgumentException} with a one-line message of the form "name is value; it must ...".
 */
public final class Require {

  private Require() {}

  /** Checks that a value is at least 1. */
  public static void positive(String name, long value) {
    that(value > 0, name, value, "be at least 1");
  }

  /** Checks that a duration is longer than zero. */
  public static void positive(String name, Duration value) {
    that(value.isPositive(), name, value, "be longer than zero");
  }

  /** Checks that a value is not negative. */
  public static void notNegative(String name, long value) {
    that(value >= 0, name, value, "not be negative");
  }

  /** Checks that a duration is not negative. */
  public static void notNegative(String name, Duration value) {
    that(!value.isNegative(), name, value, "not be negative");
  }

  /** Checks that a value is greater than or equal to another setting. */
  public static void atLeast(String name, long value, String otherName, long other) {
    that(value >= other, name, value, "be at least " + otherName + " " + other);
  }

  /** Checks that a duration is longer than another setting. */
  public static void longer(String name, Duration value, String otherName, Duration other) {
    that(value.compareTo(other) > 0, name, value, "be longer than " + named(otherName, other));
  }

  /** Checks that a duration is no longer than another setting. */
  public static void notLonger(String name, Duration value, String otherName, Duration other) {
    that(value.compareTo(other) <= 0, name, value, "not be longer than " + named(otherName, other));
  }

  private static String named(String name, Duration value) {
    return name + ", which is " + value;
  }

  /**
   * Checks an arbitrary condition.
   *
   * @param rule the text that follows "it must" in the error message
   */
  public static void that(boolean holds, String name, Object value, String rule) {
    if (!holds) {
      throw new IllegalArgumentException(name + " is " + value + "; it must " + rule);
    }
  }
}
