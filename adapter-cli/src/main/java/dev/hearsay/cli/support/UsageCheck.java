// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.support;

import dev.hearsay.application.base.SetupException;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/**
 * Checks of options that the parser cannot make, such as limits that depend on other options. What
 * they complain about is reported like the complaints of the parser.
 */
public final class UsageCheck {
  private UsageCheck() {}

  /**
   * Returns a value that checks itself when it is created: it throws an {@link
   * IllegalArgumentException} or a {@link SetupException} with one line that names the option.
   *
   * @throws ParameterException with this line
   */
  public static <T> T get(CommandLine command, Supplier<T> value) {
    try {
      return value.get();
    } catch (IllegalArgumentException | SetupException e) {
      throw new ParameterException(command, String.valueOf(e.getMessage()), e);
    }
  }

  /** Like {@link #get}, for checks without a result. */
  public static void run(CommandLine command, Runnable checks) {
    var ignored =
        get(
            command,
            () -> {
              checks.run();
              return command;
            });
  }

  /**
   * Checks a condition on options.
   *
   * @param complaint one line that names them
   * @throws IllegalArgumentException with this line
   */
  public static void require(boolean condition, String complaint) {
    if (!condition) {
      throw new IllegalArgumentException(complaint);
    }
  }

  /**
   * Checks that the value of an option is from {@code least} to {@code most}.
   *
   * @throws IllegalArgumentException with one line that names the option
   */
  public static void requireRange(String option, int value, int least, int most) {
    if (value < least || value > most) {
      throw new IllegalArgumentException(
          option + " " + value + " is not from " + least + " to " + most);
    }
  }
}
