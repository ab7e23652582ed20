// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.log;

import ch.qos.logback.classic.LoggerContext;
import dev.hearsay.http.operations.LogLevels;
import org.slf4j.LoggerFactory;

/** The log levels of this process, expressed as a Fabric logging specification. Thread-safe. */
public final class LogbackLevels implements LogLevels {
  private final LoggerContext logging;

  /** Creates a view of this process's log levels. */
  public LogbackLevels() {
    this((LoggerContext) LoggerFactory.getILoggerFactory());
  }

  LogbackLevels(LoggerContext logging) {
    this.logging = logging;
  }

  @Override
  public synchronized String spec() {
    return FabricLogSpec.appliedTo(logging);
  }

  @Override
  public synchronized void activate(String spec) {
    FabricLogSpec parsed;
    try {
      parsed = new FabricLogSpec(spec);
    } catch (IllegalArgumentException malformed) {
      throw new IllegalArgumentException(
          "invalid logging specification '%s': %s".formatted(spec, malformed.getMessage()),
          malformed);
    }
    if (parsed.hideMessageContents()) {
      logging
          .getLogger(LogbackLevels.class)
          .warn(
              "gRPC and Netty stay at INFO, because they would log blocks and private data; only {}"
                  + " can lower their levels",
              LogConfigurator.SPEC);
    }
    parsed.apply(logging);
  }
}
