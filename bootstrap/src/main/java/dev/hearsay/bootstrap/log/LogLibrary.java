// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.log;

import org.slf4j.LoggerFactory;

/**
 * The SLF4J implementation in this process. This is Logback, unless a project that depends on
 * Hearsay has excluded it. The other classes in this package cannot be loaded without Logback.
 */
public final class LogLibrary {
  private static final String LOGBACK = "ch.qos.logback.classic.LoggerContext";

  private LogLibrary() {}

  /** Returns whether Logback is on the class path, without initializing it. */
  public static boolean hasLogback() {
    try {
      Class.forName(LOGBACK, false, LogLibrary.class.getClassLoader());
      return true;
    } catch (ClassNotFoundException excluded) {
      return false;
    }
  }

  /**
   * Returns whether the implementation is Logback, whose levels {@link LogbackLevels} can change.
   */
  public static boolean isLogback() {
    return LoggerFactory.getILoggerFactory().getClass().getName().equals(LOGBACK);
  }

  /** Waits briefly for pending log lines to be written. */
  public static void flush() {
    if (isLogback()) {
      LineQueue.flush();
    }
  }
}
