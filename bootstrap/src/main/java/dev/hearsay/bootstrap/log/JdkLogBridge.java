// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.log;

import java.util.logging.ConsoleHandler;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Forwards {@code java.util.logging}, which gRPC and the HTTP server use, to the node's log. The
 * JDK's own handler would block their threads while standard error is not being read.
 */
public final class JdkLogBridge extends Handler {

  private JdkLogBridge() {
    setFormatter(new SimpleFormatter());
  }

  /**
   * Replaces the JDK's default handler, unless the user has configured {@code java.util.logging}.
   */
  public static void install() {
    if (System.getProperties().stringPropertyNames().stream()
        .noneMatch(name -> name.startsWith("java.util.logging."))) {
      Logger root = Logger.getLogger("");
      Stream.of(root.getHandlers())
          .filter(ConsoleHandler.class::isInstance)
          .forEach(root::removeHandler);
      root.addHandler(new JdkLogBridge());
    }
  }

  @Override
  public void publish(LogRecord entry) {
    var log = LoggerFactory.getLogger(String.valueOf(entry.getLoggerName()));
    String message = getFormatter().formatMessage(entry);
    int level = entry.getLevel().intValue();
    if (level >= Level.SEVERE.intValue()) {
      log.error(message, entry.getThrown());
    } else if (level >= Level.WARNING.intValue()) {
      log.warn(message, entry.getThrown());
    } else {
      log.info(message, entry.getThrown());
    }
  }

  @Override
  public void flush() {}

  @Override
  public void close() {}
}
