// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.wiring;

import com.google.inject.AbstractModule;
import dev.hearsay.bootstrap.gossip.NodePortsModule;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOPLogger;

/** Selects the logger of a node's events, which is named after the node by default. */
public final class LogModule extends AbstractModule {
  private final Logger logger;

  /** Creates a module that logs to the logger with the given name. */
  public LogModule(String name) {
    this(LoggerFactory.getLogger(name));
  }

  private LogModule(Logger logger) {
    this.logger = logger;
  }

  /** Returns a module that turns off the log of events. */
  public static LogModule none() {
    return new LogModule(NOPLogger.NOP_LOGGER);
  }

  @Override
  protected void configure() {
    NodePortsModule.logger(binder()).setBinding().toInstance(logger);
  }
}
