// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.planted;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.LongFunction;

/**
 * Loads all classes of Hearsay again, one of them with a planted bug. Libraries and generated
 * classes are shared with the tests.
 */
final class BuggyClassLoader extends ClassLoader {

  private static final String HEARSAY = "dev.hearsay.";
  private static final String GENERATED = "dev.hearsay.wire.gossip.";

  private final Bug bug;

  static {
    registerAsParallelCapable();
  }

  BuggyClassLoader(Bug bug) {
    super(BuggyClassLoader.class.getClassLoader());
    this.bug = bug;
  }

  /**
   * A {@link SeedRun} of the classes with the bug.
   *
   * @throws IllegalStateException if the bug cannot be planted
   */
  @SuppressWarnings("unchecked") // the class of this name in this class loader
  LongFunction<List<String>> seedRun() {
    try {
      return (LongFunction<List<String>>)
          loadClass(SeedRun.class.getName())
              .getDeclaredConstructor(String.class)
              .newInstance(bug.name());
    } catch (ReflectiveOperationException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!name.startsWith(HEARSAY) || name.startsWith(GENERATED)) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      return loaded == null ? define(name) : loaded;
    }
  }

  private Class<?> define(String name) throws ClassNotFoundException {
    byte[] code = codeOf(name);
    byte[] loaded = name.equals(bug.owner()) ? bug.plant(code) : code;
    return defineClass(name, loaded, 0, loaded.length);
  }

  /** The compiled code of a class. */
  static byte[] codeOf(String name) throws ClassNotFoundException {
    String path = name.replace('.', '/') + ".class";
    try (InputStream code = BuggyClassLoader.class.getClassLoader().getResourceAsStream(path)) {
      if (code == null) {
        throw new ClassNotFoundException(name);
      }
      return code.readAllBytes();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
