// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.limit.PrintableText;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when an adapter fails in a way that its port does not declare. The message is one line
 * that names the adapter, the method and the cause.
 */
@InternalApi
public final class AdapterException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final int MAX_CAUSE_LENGTH = 300;

  /** Creates an exception with the message of an earlier one. */
  public AdapterException(String message) {
    super(message);
  }

  private AdapterException(Object adapter, String method, Exception cause) {
    super(
        "%s.%s failed: %s"
            .formatted(
                adapter.getClass().getName(),
                method,
                PrintableText.of(PrintableText.oneLine(cause.toString()), MAX_CAUSE_LENGTH)),
        cause);
  }

  /**
   * Calls a method of an adapter.
   *
   * @throws AdapterException if the method throws an exception or returns null
   */
  public static <T> T call(Object adapter, String method, Supplier<? extends @Nullable T> call) {
    try {
      return Objects.requireNonNull(call.get(), "the method returned null");
    } catch (Exception thrown) { // Kotlin code, for example, also throws checked exceptions.
      throw new AdapterException(adapter, method, thrown);
    }
  }

  /** Like {@link #call}, for a method without a result. */
  public static void run(Object adapter, String method, Runnable call) {
    try {
      call.run();
    } catch (Exception thrown) {
      throw new AdapterException(adapter, method, thrown);
    }
  }

  /** Like {@link #run}, for a method that may refuse with an {@link IllegalArgumentException}. */
  public static void runRefusable(Object adapter, String method, Runnable call) {
    try {
      run(adapter, method, call);
    } catch (AdapterException failure) {
      throw failure.unlessRefusal();
    }
  }

  @Override
  public String getMessage() {
    return String.valueOf(super.getMessage());
  }

  /** Returns the cause if it is an {@link IllegalArgumentException}, and otherwise this object. */
  public RuntimeException unlessRefusal() {
    return getCause() instanceof IllegalArgumentException refusal ? refusal : this;
  }
}
