// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.support;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.domain.limit.PrintableText;
import dev.hearsay.domain.port.CommException;
import dev.hearsay.platform.TaskLimit;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.IExitCodeGenerator;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * The CLI's error handler. A user error is printed as one line on standard error, with exit code 2.
 * A failed request to a node, or an error caused by an unavailable HSM or by the task limit, is
 * also printed as one line, but with exit code 1, because a retry may succeed. Any other exception
 * is a bug; its stack trace is printed, and the exit code is 1. An {@link Error} is handled the
 * same way as a bug, because threads left behind by the command would otherwise keep the process
 * alive.
 */
public final class OneLineErrors
    implements IExecutionStrategy, IParameterExceptionHandler, IExecutionExceptionHandler {
  private final Predicate<Throwable> isUserError;
  private final Predicate<Throwable> isTransient;

  /**
   * Creates the handler.
   *
   * @param isUserError a predicate that recognizes the exceptions with which adapters report
   *     unusable settings or files
   * @param isTransient a predicate that recognizes failures that may go away on retry, such as HSM
   *     failures
   */
  public OneLineErrors(Predicate<Throwable> isUserError, Predicate<Throwable> isTransient) {
    this.isUserError = isUserError;
    this.isTransient = isTransient;
  }

  /** Runs the command or prints its help. */
  @Override
  public int execute(ParseResult parsed) {
    try {
      return new RunLast().execute(parsed);
    } catch (LostOutputException help) {
      // The exception was thrown while printing help. Exceptions from commands go to the handler
      // below.
      return help.report(errorsOf(parsed));
    } catch (Error failed) {
      return report(failed, errorsOf(parsed));
    }
  }

  /** Prints an error that ends the process, and returns the exit code. */
  public static int report(Error failed, PrintWriter err) {
    if (TaskLimit.caused(failed)) {
      err.println("hearsay: " + TaskLimit.MESSAGE);
    } else if (failed instanceof OutOfMemoryError) {
      err.println(
          "hearsay: out of memory: %s. The heap is limited to %s MB; increase it with -Xmx"
              .formatted(
                  oneLine(String.valueOf(failed.getMessage())),
                  Runtime.getRuntime().maxMemory() >> 20));
    } else {
      failed.printStackTrace(err);
    }
    return ExitCodes.FAILURE;
  }

  private static PrintWriter errorsOf(ParseResult parsed) {
    return parsed.commandSpec().commandLine().getErr();
  }

  @Override
  public int handleParseException(ParameterException error, String[] args) {
    CommandLine command = error.getCommandLine();
    String name = command.getCommandSpec().qualifiedName();
    return print(
        command,
        "%s%s; see '%s --help'".formatted(error.getMessage(), suggestion(error), name),
        ExitCodes.WRONG_USAGE);
  }

  private static String suggestion(ParameterException error) {
    List<String> similar =
        error instanceof UnmatchedArgumentException typed ? typed.getSuggestions() : List.of();
    return similar.isEmpty() ? "" : ", did you mean " + String.join(" or ", similar);
  }

  @Override
  public int handleExecutionException(Exception e, CommandLine command, ParseResult parsed)
      throws Exception {
    if (e instanceof LostOutputException lost) {
      return lost.report(command.getErr());
    }
    if (e instanceof SetupException || e instanceof CommException || isUserError.test(e)) {
      return print(command, messageOf(e), ExitCodes.WRONG_USAGE);
    }
    if (e instanceof IExitCodeGenerator expected) {
      return print(command, messageOf(e), expected.getExitCode());
    }
    Throwable known = TaskLimit.caused(e) ? e : transientCauseOf(e).orElseThrow(() -> e);
    return print(command, messageOf(known), ExitCodes.FAILURE);
  }

  /** An exception that wraps a refused thread would blame something else, such as a port. */
  private static @Nullable String messageOf(Throwable failure) {
    return TaskLimit.caused(failure) ? TaskLimit.MESSAGE : failure.getMessage();
  }

  private Optional<Throwable> transientCauseOf(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (isTransient.test(cause)) {
        return Optional.of(cause);
      }
    }
    return Optional.empty();
  }

  private static int print(CommandLine command, @Nullable String message, int exitCode) {
    command.getErr().println("hearsay: " + oneLine(String.valueOf(message)));
    return exitCode;
  }

  /** Replaces line breaks and unprintable characters with spaces. */
  public static String oneLine(String text) {
    // The lookbehind ensures that each run of spaces is scanned only once.
    return PrintableText.oneLine(text.strip().replaceAll("(?:(?<!\\s)\\s+)?\\R\\s*", " "));
  }
}
