// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.node;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Handles SIGHUP, by which operators ask a server to read its files again. Without this it would
 * end the process, and it still does when the terminal of the process is closed: that sends the
 * same signal.
 */
final class HangUpSignal implements AutoCloseable {
  private static final Path TERMINAL = Path.of("/dev/tty");
  private static final int EXIT_CODE = 129;

  private final Runnable action;
  private final boolean hadTerminal = hasTerminal();
  private final @Nullable Object former;

  private HangUpSignal(Runnable action) {
    this.action = action;
    this.former = register();
  }

  /**
   * Runs {@code action} at each SIGHUP until this is closed. Without effect where there is no such
   * signal, or if the process was started to ignore it, as by {@code nohup}.
   */
  static HangUpSignal on(Runnable action) {
    return new HangUpSignal(action);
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
    if (former != null) {
      handle(former);
    }
  }

  // ---- The JDK has no other types for signals than these, and javac no way to switch its warning
  // about them off.

  private @Nullable Object register() {
    try {
      Class<?> type = Class.forName("sun.misc.SignalHandler");
      return handle(
          Proxy.newProxyInstance(
              type.getClassLoader(),
              new Class<?>[] {type},
              (ignored, ignored2, ignored3) -> {
                received();
                return null;
              }));
    } catch (ClassNotFoundException unsupported) {
      return null;
    }
  }

  /** Sets the handler, and returns the former one; null if the signal cannot be handled. */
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
