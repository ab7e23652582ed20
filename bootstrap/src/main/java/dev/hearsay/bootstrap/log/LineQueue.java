// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.log;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.pattern.ClassicConverter;
import ch.qos.logback.classic.pattern.ThrowableProxyConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import dev.hearsay.domain.limit.PrintableText;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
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
  private static final String LINE =
      "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{40} - %msg%n%ex";
  private static final int CAPACITY = 1024;
  private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(1);

  private LineQueue() {}

  /** Returns an encoder for human-readable lines. */
  static Encoder<ILoggingEvent> text(LoggerContext logging) {
    PatternLayout layout = new PatternLayout();
    layout.getInstanceConverterMap().put("msg", PrintableMessage::new);
    layout.getInstanceConverterMap().put("ex", PrintableStackTrace::new);
    layout.setContext(logging);
    layout.setPattern(LINE);
    layout.start();

    LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
    encoder.setLayout(layout);
    return encoder;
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

  private static final class PrintableMessage extends ClassicConverter {
    @Override
    public String convert(ILoggingEvent event) {
      return PrintableText.oneLine(String.valueOf(event.getFormattedMessage()));
    }
  }

  private static final class PrintableStackTrace extends ThrowableProxyConverter {
    @Override
    public String convert(ILoggingEvent event) {
      return PrintableText.multiline(super.convert(event));
    }
  }
}
