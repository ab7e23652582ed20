// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.node;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A handler for SIGHUP, which operators send to make a server reload its files. By default, the
 * signal would terminate the process. Closing the process's terminal also sends SIGHUP, and in that
 * case the process still exits.
 */
final class HangUpSignal implements AutoCloseable {
  private static final Path TERMINAL = Path.of("/dev/tty");
  private static final int EXIT_CODE = 129;

  private final Runnable action;
  private final boolean hadTerminal = hasTerminal();
  private final @Nullable Object previousHandler;

  /**
   * Runs {@code action} on every SIGHUP until this handler is closed. This has no effect on
   * platforms without SIGHUP, or if the process was started with the signal ignored, for example by
   * {@code nohup}.
   */
  HangUpSignal(Runnable action) {
    this.action = action;
    this.previousHandler = register();
  }

  private void received() {
    if (hadTerminal && !hasTerminal()) {
      Runtime.getRuntime().exit(EXIT_CODE);
    }
    action.run();
  }

  private static boolean hasTerminal() {
    try {
      Files.newInputStream(TERMINAL).close();
      return true;
    } catch (IOException none) {
      return false;
    }
  }

  @Override
  public void close() {
    if (previousHandler != null) {
      handle(previousHandler);
    }
  }

  // ---- Reflection is used because the JDK's only signal API is in sun.misc, and javac's warning
  // about it cannot be suppressed.

  private @Nullable Object register() {
    try {
      Class<?> type = Class.forName("sun.misc.SignalHandler");
      return handle(
          Proxy.newProxyInstance(
              type.getClassLoader(),
              new Class<?>[] {type},
              (_, _, _) -> {
                received();
                return null;
              }));
    } catch (ClassNotFoundException unsupported) {
      return null;
    }
  }

  /** Installs the handler and returns the previous one, or null if the signal cannot be handled. */
  private static @Nullable Object handle(Object handler) {
    try {
      Class<?> signal = Class.forName("sun.misc.Signal");
      return signal
          .getMethod("handle", signal, Class.forName("sun.misc.SignalHandler"))
          .invoke(null, signal.getConstructor(String.class).newInstance("HUP"), handler);
    } catch (ReflectiveOperationException unsupported) {
      return null;
    }
  }
}
