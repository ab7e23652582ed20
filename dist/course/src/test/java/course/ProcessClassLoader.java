// SPDX-License-Identifier: Apache-2.0
package course;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.util.Set;

/** Gives an object its own copy of your classes and their static variables, as a process would. */
final class ProcessClassLoader extends ClassLoader {
  /** By name, so that a mistake in exercise 9 does not keep other checks from compiling. */
  private static final Set<String> SHARED =
      Set.of("course.Node", "course.Message", "course.Protocol");

  private final Class<?> main;

  private ProcessClassLoader(Class<?> main) {
    super(main.getClassLoader());
    this.main = main;
  }

  /** Calls the constructor of a new copy of a class, and returns the result as its interface. */
  static <T, A> T create(Class<? extends T> type, Class<T> port, Class<A> parameter, A argument) {
    try {
      Constructor<?> constructor =
          new ProcessClassLoader(type).loadClass(type.getName()).getDeclaredConstructor(parameter);
      constructor.setAccessible(true);
      return port.cast(constructor.newInstance(argument));
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException cause
          ? cause
          : new IllegalStateException(e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(
          "%s needs a constructor that takes a %s"
              .formatted(type.getSimpleName(), parameter.getSimpleName()),
          e);
    }
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    Class<?> type = super.loadClass(name, resolve);
    if (SHARED.contains(name)
        || type.getClassLoader() == this
        || !type.getProtectionDomain().equals(main.getProtectionDomain())) {
      return type;
    }
    try (InputStream file = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
      byte[] bytes = file.readAllBytes();
      return defineClass(name, bytes, 0, bytes.length);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
