// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.log;

import dev.hearsay.domain.limit.PrintableText;
import java.time.Instant;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/**
 * Logs to standard error when there is no logging library on the class path, for example in an
 * image built by a project that excludes Logback. {@code HEARSAY_LOG_LEVEL} sets the level, which
 * defaults to INFO.
 */
public final class PlainLogProvider implements SLF4JServiceProvider {
  private final Level lowest =
      Arrays.stream(Level.values())
          .filter(level -> level.name().equalsIgnoreCase(System.getenv("HEARSAY_LOG_LEVEL")))
          .findFirst()
          .orElse(Level.INFO);

  @Override
  public ILoggerFactory getLoggerFactory() {
    return name -> new PlainLogger(name, name.startsWith("io.") ? Level.WARN : lowest);
  }

  @Override
  public IMarkerFactory getMarkerFactory() {
    return new BasicMarkerFactory();
  }

  @Override
  public MDCAdapter getMDCAdapter() {
    return new NOPMDCAdapter();
  }

  @Override
  public String getRequestedApiVersion() {
    return "2.0";
  }

  @Override
  public void initialize() {}

  private static final class PlainLogger extends LegacyAbstractLogger {
    private static final long serialVersionUID = 1;

    private final Level lowest;

    PlainLogger(String name, Level lowest) {
      this.name = name;
      this.lowest = lowest;
    }

    @Override
    protected void handleNormalizedLoggingCall(
        Level level,
        @Nullable Marker marker,
        String pattern,
        Object @Nullable [] arguments,
        @Nullable Throwable cause) {
      String message = MessageFormatter.basicArrayFormat(pattern, arguments);
      String text = PrintableText.of(cause == null ? message : message + ": " + cause);
      System.err.println("%s %-5s %s - %s".formatted(Instant.now(), level, name, text));
    }

    @Override
    protected String getFullyQualifiedCallerName() {
      return PlainLogger.class.getName();
    }

    private boolean writes(Level level) {
      return level.toInt() >= lowest.toInt();
    }

    @Override
    public boolean isTraceEnabled() {
      return writes(Level.TRACE);
    }

    @Override
    public boolean isDebugEnabled() {
      return writes(Level.DEBUG);
    }

    @Override
    public boolean isInfoEnabled() {
      return writes(Level.INFO);
    }

    @Override
    public boolean isWarnEnabled() {
      return writes(Level.WARN);
    }

    @Override
    public boolean isErrorEnabled() {
      return writes(Level.ERROR);
    }
  }
}
