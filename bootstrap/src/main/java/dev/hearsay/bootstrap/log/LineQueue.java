// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.log;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/**
 * Writes each event as one line to standard error, on a dedicated thread. If standard error is not
 * being read, lines are dropped so that the node does not block.
 *
 * <p>Text from other nodes cannot forge log lines or control a terminal, because line breaks and
 * other control characters are replaced with spaces.
 */
public final class LineQueue extends AsyncAppender {
  private static final String NAME = "async";
  private static final String CONTROL = "[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]+";
  private static final String CONTROL_BUT_LINES = "[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}&&[^\\r\\n\\t]]+";
  private static final Pattern CONTROL_PATTERN = Pattern.compile(CONTROL);
  private static final Pattern CONTROL_BUT_LINES_PATTERN = Pattern.compile(CONTROL_BUT_LINES);
  private static final String LINE =
      "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{40} -"
          + (" %replace(%msg){'" + CONTROL + "', ' '}%n")
          + ("%replace(%ex){'" + CONTROL_BUT_LINES + "', ' '}");
  private static final int CAPACITY = 1024;
  private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(1);

  private LineQueue() {}

  /** Returns an encoder for human-readable lines. */
  static Encoder<ILoggingEvent> text() {
    PatternLayoutEncoder encoder = new PatternLayoutEncoder();
    encoder.setPattern(LINE);
    return encoder;
  }

  /** Sanitizes untrusted text so that it cannot forge a log line or control a terminal. */
  static String printable(String text) {
    return CONTROL_PATTERN.matcher(text).replaceAll(" ");
  }

  /** Sanitizes untrusted multi-line text, preserving line breaks and tabs. */
  static String printableLines(String text) {
    return CONTROL_BUT_LINES_PATTERN.matcher(text).replaceAll(" ");
  }

  /** Creates an appender and starts its thread. */
  static LineQueue start(LoggerContext logging, Encoder<ILoggingEvent> encoder) {
    encoder.setContext(logging);
    encoder.start();
    Console console = new Console();
    console.setContext(logging);
    console.setName("stderr");
    console.setTarget("System.err");
    console.setEncoder(encoder);
    console.start();
    LineQueue queue = new LineQueue();
    queue.setContext(logging);
    queue.setName(NAME);
    queue.setQueueSize(CAPACITY);
    queue.setNeverBlock(true);
    queue.addAppender(console);
    queue.start();
    return queue;
  }

  /**
   * Waits until all previously logged events have been written. Gives up after one second, in case
   * standard error is not being read.
   */
  public static void flush() {
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext logging) {
      Logger root = logging.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
      if (root.getAppender(NAME) instanceof LineQueue queue) {
        queue.awaitWritten(root);
      }
    }
  }

  private void awaitWritten(Logger root) {
    Mark mark = new Mark(root);
    doAppend(mark);
    try {
      mark.reached.await(FLUSH_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** A marker event that passes through the queue but is not written. */
  private static final class Mark extends LoggingEvent {
    private final CountDownLatch reached = new CountDownLatch(1);

    /** Uses the ERROR level, because lower levels are dropped when the queue is nearly full. */
    private Mark(Logger logger) {
      super(Mark.class.getName(), logger, Level.ERROR, "", null, null);
    }
  }

  private static final class Console extends ConsoleAppender<ILoggingEvent> {
    @Override
    protected void append(ILoggingEvent event) {
      if (event instanceof Mark mark) {
        mark.reached.countDown();
      } else {
        super.append(event);
      }
    }
  }
}
