// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import java.io.PrintWriter;
import java.io.Writer;

/** Prepares what an application's callback has thrown for the log. */
final class CallbackFailure {

  private CallbackFailure() {}

  /**
   * Returns the failure, or a substitute if it cannot be printed. Its {@code getMessage} method is
   * application code too, and may throw.
   */
  static Throwable printable(Throwable failure) {
    try {
      failure.printStackTrace(new PrintWriter(Writer.nullWriter()));
      return failure;
    } catch (RuntimeException | StackOverflowError unprintable) {
      return new IllegalStateException(failure.getClass().getName() + " cannot be printed");
    }
  }
}
