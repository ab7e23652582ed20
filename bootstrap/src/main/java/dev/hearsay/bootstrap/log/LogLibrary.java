// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.log;

import org.slf4j.LoggerFactory;

/**
 * The implementation of SLF4J in this process. It is Logback, unless a project that depends on the
 * program has excluded that. The other classes of this package need Logback to be loaded.
 */
public final class LogLibrary {
  private static final String LOGBACK = "ch.qos.logback.classic.LoggerContext";
  private static final String PROVIDERS = "META-INF/services/org.slf4j.spi.SLF4JServiceProvider";

  private LogLibrary() {}

  /** Chooses {@link PlainLogProvider} if there is no implementation. To be called first of all. */
  public static void select() {
    try {
      Class.forName(LOGBACK, false, LogLibrary.class.getClassLoader());
    } catch (ClassNotFoundException excluded) {
      if (LogLibrary.class.getClassLoader().getResource(PROVIDERS) == null) {
        System.getProperties().putIfAbsent("slf4j.provider", PlainLogProvider.class.getName());
        System.getProperties().putIfAbsent("slf4j.internal.verbosity", "WARN");
      }
    }
  }

  /** Whether it is Logback, whose {@link LogbackLevels} can be changed. */
  public static boolean isLogback() {
    return LoggerFactory.getILoggerFactory().getClass().getName().equals(LOGBACK);
  }

  /** Waits a moment for lines that are not written yet. */
  public static void flush() {
    if (isLogback()) {
      LineQueue.flush();
    }
  }
}
