// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.provider.TransportProvider;
import java.io.Closeable;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.channels.ByteChannel;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The methods of a {@code StreamTransport}, called by reflection. This module cannot depend on
 * {@code adapter-socket}, because that module's tests depend on this one. Thread-safe.
 */
final class ByteStreams {

  private static final String TRANSPORT = "dev.hearsay.socket.StreamTransport";

  private final TransportProvider transport;
  private final List<Closeable> opened = new CopyOnWriteArrayList<>();

  record Server(Closeable server, Endpoint address) {}

  record Connection(ByteChannel bytes, String remoteAddress) {}

  ByteStreams(TransportProvider transport) {
    this.transport = transport;
  }

  static boolean isStreamTransport(TransportProvider provider) {
    try {
      return type(provider, "").isInstance(provider);
    } catch (ClassNotFoundException e) {
      return false;
    }
  }

  Server listen(Endpoint address) throws IOException {
    Closeable server = (Closeable) call(transport, "", "listen", address);
    opened.add(server);
    return new Server(server, address);
  }

  Connection dial(Endpoint address) throws IOException {
    return connection(call(transport, "", "dial", address));
  }

  Connection accept(Server server) throws IOException {
    return connection(call(server.server(), "$Server", "accept"));
  }

  /** Returns all servers and channels that have been opened so far. */
  List<Closeable> opened() {
    return List.copyOf(opened);
  }

  private Connection connection(Object connection) throws IOException {
    ByteChannel bytes = (ByteChannel) call(connection, "$Connection", "bytes");
    opened.add(bytes);
    return new Connection(bytes, (String) call(connection, "$Connection", "remoteAddress"));
  }

  private Object call(Object target, String nestedType, String method, Object... arguments)
      throws IOException {
    Class<?>[] types = Arrays.stream(arguments).map(Object::getClass).toArray(Class<?>[]::new);
    Object result;
    try {
      result = type(transport, nestedType).getMethod(method, types).invoke(target, arguments);
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof IOException declared) {
        throw declared;
      }
      throw new AssertionError(method + " must throw only IOException", e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("use the same version of adapter-socket and of the contracts", e);
    }
    if (result == null) {
      throw new AssertionError(method + " returned null");
    }
    return result;
  }

  private static Class<?> type(TransportProvider provider, String nestedType)
      throws ClassNotFoundException {
    return Class.forName(TRANSPORT + nestedType, false, provider.getClass().getClassLoader());
  }
}
