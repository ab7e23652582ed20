// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A server that can be started and stopped repeatedly: one of Fabric, or one of our nodes. */
final class FabricProcess implements AutoCloseable {
  private static final long SHUTDOWN_SECONDS = 15;

  private final List<String> command;
  private final Map<String, String> environment;
  private final File log;
  private @Nullable Process process;

  FabricProcess(List<String> command, Map<String, String> environment, Path log) {
    this.command = List.copyOf(command);
    this.environment = Map.copyOf(environment);
    this.log = log.toFile();
  }

  /** Starts it, without waiting until it serves. */
  void start() {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log));
    builder.environment().putAll(environment);
    try {
      Process started = builder.start();
      LeftoverProcesses.record(started);
      process = started;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  boolean isAlive() {
    Process running = process;
    return running != null && running.isAlive();
  }

  FabricLog log() {
    return new FabricLog(log.toPath(), 0);
  }

  /** Stops it, forcibly if it does not end in time. */
  void stop() {
    Process running = process;
    process = null;
    if (running == null) {
      return;
    }
    running.destroy();
    try {
      if (!running.waitFor(SHUTDOWN_SECONDS, TimeUnit.SECONDS)) {
        running.destroyForcibly().waitFor();
      }
    } catch (InterruptedException e) {
      running.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }

  /** Ends it at once, like {@code kill -9}. */
  void kill() {
    Process running = Objects.requireNonNull(process);
    process = null;
    try {
      running.destroyForcibly().waitFor();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Lets it do nothing, with all its connections open, until {@link #resume()}. */
  void freeze() {
    signal("STOP");
  }

  void resume() {
    signal("CONT");
  }

  private void signal(String name) {
    String number = Long.toString(Objects.requireNonNull(process).pid());
    try {
      if (new ProcessBuilder("kill", "-" + name, number).start().waitFor() != 0) {
        throw new IllegalStateException("process " + number + " gets no signal");
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    stop();
  }
}
