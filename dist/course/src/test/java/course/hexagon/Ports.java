// SPDX-License-Identifier: Apache-2.0
package course.hexagon;

import detector.domain.Clock;
import detector.domain.Network;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Implements and calls the student's ports, whose methods it recognizes by their types. */
final class Ports {

  private Ports() {}

  static Clock clock(LongSupplier millis) {
    return implement(Clock.class, Map.of(timeMethod(), arguments -> millis.getAsLong()));
  }

  static Network network(Consumer<String> send, Supplier<Optional<String>> receive) {
    Function<Object[], Object> sender =
        arguments -> {
          send.accept((String) arguments[0]);
          return void.class;
        };
    return implement(
        Network.class, Map.of(sendMethod(), sender, receiveMethod(), arguments -> receive.get()));
  }

  static long time(Clock clock) {
    return (Long) call(timeMethod(), clock);
  }

  static void send(Network network, String peer) {
    call(sendMethod(), network, peer);
  }

  static Optional<String> receive(Network network) {
    return ((Optional<?>) call(receiveMethod(), network)).map(String.class::cast);
  }

  private static Method timeMethod() {
    return find(Clock.class, "takes nothing and returns a long", long.class);
  }

  private static Method sendMethod() {
    return find(Network.class, "takes a String and returns nothing", void.class, String.class);
  }

  private static Method receiveMethod() {
    String shape = "takes nothing and returns an Optional<String>";
    Method method = find(Network.class, shape, Optional.class);
    String result = method.getGenericReturnType().getTypeName();
    if (!result.equals("java.util.Optional<java.lang.String>")) {
      throw new AssertionError(
          "a node is a String, so Network.%s must return an Optional<String>, not %s"
              .formatted(method.getName(), result));
    }
    return method;
  }

  private static Method find(Class<?> port, String shape, Class<?> result, Class<?>... parameters) {
    List<Method> methods =
        Arrays.stream(port.getMethods())
            .filter(method -> Modifier.isAbstract(method.getModifiers()))
            .filter(method -> method.getReturnType() == result)
            .filter(method -> Arrays.equals(method.getParameterTypes(), parameters))
            .toList();
    if (methods.size() != 1) {
      throw new AssertionError(port.getSimpleName() + " needs exactly one method that " + shape);
    }
    return methods.getFirst();
  }

  @SuppressWarnings("ReferenceEquality") // An adapter equals only itself.
  private static <T> T implement(Class<T> port, Map<Method, Function<Object[], Object>> methods) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (methods.containsKey(method)) {
            return methods.get(method).apply(arguments);
          }
          if (method.isDefault()) {
            return InvocationHandler.invokeDefault(proxy, method, arguments);
          }
          return switch (method.getName()) {
            case "equals" -> proxy == arguments[0];
            case "hashCode" -> System.identityHashCode(proxy);
            case "toString" -> port.getSimpleName();
            default ->
                throw new AssertionError(
                    port.getSimpleName() + " does not need the method " + method.getName());
          };
        };
    return port.cast(Proxy.newProxyInstance(port.getClassLoader(), new Class<?>[] {port}, handler));
  }

  private static Object call(Method method, Object adapter, Object... arguments) {
    try {
      return method.invoke(adapter, arguments);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(method.getName() + " threw " + e.getCause(), e);
    }
  }
}
