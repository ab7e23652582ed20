// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.wiring;

import com.google.inject.AbstractModule;
import com.google.inject.Singleton;
import com.google.inject.multibindings.ProvidesIntoSet;
import dev.hearsay.application.log.EventLog;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.MessageCryptoService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs a node's events. */
public final class LogModule extends AbstractModule {
  private final Logger logger;

  /** Creates a module that logs to the logger with the given name. */
  public LogModule(String name) {
    this.logger = LoggerFactory.getLogger(name);
  }

  @ProvidesIntoSet
  @Singleton
  GossipMetrics log(MessageCryptoService crypto) {
    return new EventLog(logger, System::nanoTime, crypto::nameOf);
  }
}
