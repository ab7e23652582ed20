// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/**
 * Captures the log entries of gRPC and Netty, with the default log settings. Reports of lost
 * buffers are left out: they come at some later time, so they say nothing about the test that runs
 * then.
 */
final class CapturedLog extends Handler {

  private static final String LOST_BUFFERS = "ResourceLeakDetector";

  private final Logger root = Logger.getLogger("");
  private final List<String> entries = new CopyOnWriteArrayList<>();

  CapturedLog() {
    setLevel(Level.INFO);
    root.addHandler(this);
  }

  List<String> entries() {
    return entries;
  }

  @Override
  public void publish(LogRecord entry) {
    if (isLoggable(entry) && !String.valueOf(entry.getLoggerName()).endsWith(LOST_BUFFERS)) {
      entries.add(new SimpleFormatter().format(entry));
    }
  }

  @Override
  public void flush() {
    // nothing is buffered
  }

  @Override
  public void close() {
    root.removeHandler(this);
  }
}
