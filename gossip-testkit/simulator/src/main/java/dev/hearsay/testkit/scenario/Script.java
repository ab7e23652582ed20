// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A timed sequence of actions on an {@link InteractiveNetwork}. Its text form can be embedded in a
 * URL: {@code seed=7&2.5s=publish:org1-peer0&4s=stop:org1-peer3}.
 *
 * @param seed the seed for all random numbers
 * @param steps the steps, in chronological order
 */
public record Script(long seed, List<Step> steps) {

  /** The maximum number of steps, which is more than anyone would perform by hand. */
  public static final int MOST_STEPS = 1_000;

  private static final String SEED = "seed=";
  private static final int MILLIS = 1_000;
  private static final int DECIMALS = 3;

  /**
   * A single action.
   *
   * @param at the time since the start, in whole milliseconds
   * @param action the action, such as {@code stop}, or the name of the setting to change
   * @param value the target node or the setting's new value; may be empty
   */
  public record Step(Duration at, String action, String value) {

    @Override
    public String toString() {
      return text(at) + "=" + action + (value.isEmpty() ? "" : ":" + value);
    }
  }

  /** Makes an unmodifiable copy of the steps. */
  public Script {
    steps = List.copyOf(steps);
  }

  /**
   * Parses the text form of a script. Parts that are neither a seed nor a step are ignored, because
   * a URL may contain other parameters.
   *
   * @throws IllegalArgumentException with a one-line message that identifies the invalid part
   */
  public static Script parse(String text) {
    long seed = 1;
    List<Step> steps = new ArrayList<>();
    for (String part : text.split("&", -1)) {
      if (part.startsWith(SEED)) {
        seed = seed(part);
      } else if (!part.isEmpty() && Character.isDigit(part.charAt(0))) {
        steps.add(step(part));
      }
    }
    if (steps.size() > MOST_STEPS) {
      throw new IllegalArgumentException(steps.size() + " steps exceed the limit of " + MOST_STEPS);
    }
    for (int i = 1; i < steps.size(); i++) {
      if (steps.get(i).at().compareTo(steps.get(i - 1).at()) < 0) {
        throw new IllegalArgumentException("'" + steps.get(i) + "' appears after a later step");
      }
    }
    return new Script(seed, steps);
  }

  private static long seed(String part) {
    try {
      return Long.parseLong(part.substring(SEED.length()));
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("'" + part + "' is not a seed such as seed=7", e);
    }
  }

  private static Step step(String part) {
    int equals = part.indexOf('=');
    int colon = part.indexOf(':', equals);
    if (equals < 0) {
      throw new IllegalArgumentException("'" + part + "' is not a step such as 2.5s=heal");
    }
    Duration at = time(part.substring(0, equals));
    return colon < 0
        ? new Step(at, part.substring(equals + 1), "")
        : new Step(at, part.substring(equals + 1, colon), part.substring(colon + 1));
  }

  /**
   * Parses a time such as {@code 2.5s}.
   *
   * @throws IllegalArgumentException if the text is not in this format, or if the number of whole
   *     seconds has more than five digits; the largest time is therefore just over a day
   */
  static Duration time(String text) {
    int end = text.length() - 1;
    int dot = text.indexOf('.');
    String whole = text.substring(0, dot < 0 ? Math.max(0, end) : dot);
    String decimals = dot < 0 ? "" : text.substring(dot + 1, Math.max(dot + 1, end));
    boolean isTime =
        text.endsWith("s")
            && areDigits(whole, 1, 5)
            && areDigits(decimals, dot < 0 ? 0 : 1, DECIMALS);
    if (!isTime) {
      throw new IllegalArgumentException("'" + text + "' is not a time such as 2.5s");
    }
    String millis = decimals + "0".repeat(DECIMALS - decimals.length());
    return Duration.ofMillis(Long.parseLong(whole) * MILLIS + Long.parseLong(millis));
  }

  private static boolean areDigits(String text, int least, int most) {
    return text.length() >= least
        && text.length() <= most
        && text.chars().allMatch(character -> character >= '0' && character <= '9');
  }

  /** Formats a time so that {@link #time} can parse it. */
  static String text(Duration time) {
    return thousandths(time.toMillis()) + "s";
  }

  /** Formats a number of thousandths as a decimal number without trailing zeros. */
  static String thousandths(long count) {
    String decimals = String.valueOf(1_000 + count % 1_000).substring(1);
    while (decimals.endsWith("0")) {
      decimals = decimals.substring(0, decimals.length() - 1);
    }
    return count / 1_000 + (decimals.isEmpty() ? "" : "." + decimals);
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(SEED).append(seed);
    steps.forEach(step -> text.append('&').append(step));
    return text.toString();
  }
}
