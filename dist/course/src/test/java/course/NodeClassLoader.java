// SPDX-License-Identifier: Apache-2.0
package course;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.util.Set;

/** Gives a node its own copy of your classes and their static variables, as a process would. */
final class NodeClassLoader extends ClassLoader {
  private static final Set<Class<?>> SHARED = Set.of(Node.class, Message.class, Protocol.class);

  private final Class<? extends Protocol> protocol;

  NodeClassLoader(Class<? extends Protocol> protocol) {
    super(protocol.getClassLoader());
    this.protocol = protocol;
  }

  Protocol start(Node node) {
    try {
      Constructor<?> constructor = loadClass(protocol.getName()).getDeclaredConstructor(Node.class);
      constructor.setAccessible(true);
      return (Protocol) constructor.newInstance(node);
    } catch (InvocationTargetException e) {
      throw new AssertionError("the constructor threw " + e.getCause(), e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("the protocol needs a constructor that takes a Node", e);
    }
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    Class<?> type = super.loadClass(name, resolve);
    if (SHARED.contains(type)
        || !type.getProtectionDomain().equals(protocol.getProtectionDomain())) {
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
