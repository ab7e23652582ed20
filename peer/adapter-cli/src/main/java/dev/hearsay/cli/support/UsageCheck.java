// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.support;

import dev.hearsay.application.base.SetupException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/**
 * Option checks that the parser cannot perform, such as limits that depend on other options.
 * Violations are reported the same way as parser errors.
 */
public final class UsageCheck {
  private static final int MAX_PORT = 65_535;

  private UsageCheck() {}

  /**
   * Creates and returns a value whose constructor performs validation. The supplier must report an
   * invalid value by throwing an {@link IllegalArgumentException} or a {@link SetupException} whose
   * one-line message identifies the option.
   *
   * @throws ParameterException with that message if the value is invalid
   */
  public static <T> T get(CommandLine command, Supplier<T> value) {
    try {
      return value.get();
    } catch (IllegalArgumentException | SetupException e) {
      throw new ParameterException(command, String.valueOf(e.getMessage()), e);
    }
  }

  /** Works like {@link #get}, but for checks that have no result. */
  public static void run(CommandLine command, Runnable checks) {
    var _ =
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
   * @param complaint a one-line error message that identifies the options
   * @throws IllegalArgumentException with that message if the condition is false
   */
  public static void require(boolean condition, String complaint) {
    if (!condition) {
      throw new IllegalArgumentException(complaint);
    }
  }

  /**
   * Checks that an option's value is between {@code least} and {@code most}, inclusive.
   *
   * @throws IllegalArgumentException if it is out of range; the one-line message identifies the
   *     option
   */
  public static void requireRange(String option, int value, int least, int most) {
    if (value < least || value > most) {
      throw new IllegalArgumentException(
          option + " " + value + " must be between " + least + " and " + most);
    }
  }

  /**
   * Checks that an option's value, unless it is null, is a port or 0.
   *
   * @throws IllegalArgumentException if it is not; the one-line message identifies the option
   */
  public static void requirePort(String option, @Nullable Integer port) {
    require(
        port == null || (port >= 0 && port <= MAX_PORT), option + " " + port + " is not a port");
  }
}
