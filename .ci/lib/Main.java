// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap;

import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;

/**
 * Replaces the previous release's entry point in {@code .ci/previous-tests}, so that the tests'
 * commands run in the current build. The current build has its own class loader, and shares no
 * Hearsay class with the tests. The environment variable {@code CURRENT_JAR} is its JAR.
 */
public final class Main {
  private static final ClassLoader PLATFORM = ClassLoader.getPlatformClassLoader();

  /** Shares the logging libraries with the tests, which capture log lines. */
  private static final ClassLoader WITH_SHARED_LOGGING =
      currentBuild(
          new ClassLoader(PLATFORM) {
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
              return name.startsWith("org.slf4j.") || name.startsWith("ch.qos.logback.")
                  ? Main.class.getClassLoader().loadClass(name)
                  : super.findClass(name);
            }
          });

  private Main() {}

  public static void main(String[] args) throws ReflectiveOperationException {
    ClassLoader loader = currentBuild(PLATFORM);
    Thread.currentThread().setContextClassLoader(loader);
    loader
        .loadClass(Main.class.getName())
        .getMethod("main", String[].class)
        .invoke(null, (Object) args);
  }

  public static int run(String[] args, PrintWriter out, PrintWriter err) {
    Thread thread = Thread.currentThread();
    ClassLoader tests = thread.getContextClassLoader();
    thread.setContextClassLoader(WITH_SHARED_LOGGING);
    try {
      return (int)
          WITH_SHARED_LOGGING
              .loadClass(Main.class.getName())
              .getMethod("run", String[].class, PrintWriter.class, PrintWriter.class)
              .invoke(null, args, out, err);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    } finally {
      thread.setContextClassLoader(tests);
    }
  }

  private static ClassLoader currentBuild(ClassLoader parent) {
    try {
      URL jar = Path.of(System.getenv("CURRENT_JAR")).toUri().toURL();
      return new URLClassLoader(new URL[] {jar}, parent);
    } catch (MalformedURLException e) {
      throw new UncheckedIOException(e);
    }
  }
}
