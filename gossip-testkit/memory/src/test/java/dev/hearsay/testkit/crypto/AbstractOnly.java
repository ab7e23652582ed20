// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.crypto;

import dev.hearsay.domain.port.Comm;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Generates the wrapper that an IDE writes: it forwards the abstract methods of a port, and
 * inherits the default methods. Ports that pass through its methods, such as listeners, are wrapped
 * in the same way.
 */
public final class AbstractOnly {
  private AbstractOnly() {}

  /** Returns a wrapper that has the port's type and no other. */
  @SuppressWarnings("unchecked") // The class of a generic port is a raw type.
  public static <T> T wrap(Class<? super T> port, T adapter) {
    InvocationHandler handler =
        (proxy, method, arguments) ->
            method.isDefault()
                ? InvocationHandler.invokeDefault(proxy, method, arguments)
                : forward(adapter, method, arguments == null ? new Object[0] : arguments);
    return (T) Proxy.newProxyInstance(port.getClassLoader(), new Class<?>[] {port}, handler);
  }

  private static @Nullable Object forward(Object adapter, Method method, Object[] arguments)
      throws Throwable {
    Class<?>[] types = method.getParameterTypes();
    @Nullable Object[] wrapped = new Object[arguments.length];
    for (int i = 0; i < wrapped.length; i++) {
      wrapped[i] = wrapIfPort(types[i], arguments[i]);
    }
    try {
      return wrapIfPort(method.getReturnType(), method.invoke(adapter, wrapped));
    } catch (InvocationTargetException e) {
      throw Objects.requireNonNull(e.getCause());
    }
  }

  @SuppressWarnings("unchecked") // The value has the given type.
  private static @Nullable Object wrapIfPort(Class<?> type, @Nullable Object value) {
    boolean isPort =
        type.isInterface()
            && !type.isSealed()
            && type.getPackageName().equals(Comm.class.getPackageName());
    return isPort && value != null ? wrap((Class<Object>) type, value) : value;
  }
}
