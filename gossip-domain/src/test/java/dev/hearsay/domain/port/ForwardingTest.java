// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The base classes for wrappers lose nothing, whatever methods a port gains. */
class ForwardingTest {

  private record Call(Method method, List<Object> arguments) {}

  /** Thrown by every method of the delegate, so that no return value has to be invented. */
  private static final class Reached extends RuntimeException {}

  private final List<Call> calls = new ArrayList<>();

  static List<Method> methodsOfComm() {
    return instanceMethods(Comm.class);
  }

  static List<Method> methodsOfCommListener() {
    return instanceMethods(CommListener.class);
  }

  static List<Method> methodsOfCrypto() {
    return instanceMethods(MessageCryptoService.class);
  }

  private static List<Method> instanceMethods(Class<?> port) {
    return Stream.of(port.getMethods())
        .filter(method -> !Modifier.isStatic(method.getModifiers()))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("methodsOfComm")
  void transportForwardsTheCallWithItsArguments(Method method) {
    assertForwards(new ForwardingComm((Comm) recorder(Comm.class)) {}, method);
  }

  @ParameterizedTest
  @MethodSource("methodsOfCommListener")
  void listenerForwardsTheCallWithItsArguments(Method method) {
    assertForwards(
        new ForwardingCommListener((CommListener) recorder(CommListener.class)) {}, method);
  }

  @ParameterizedTest
  @MethodSource("methodsOfCrypto")
  void cryptoServiceForwardsTheCallWithItsArguments(Method method) {
    var delegate = (MessageCryptoService) recorder(MessageCryptoService.class);

    assertForwards(new ForwardingCryptoService(delegate) {}, method);
  }

  private Object recorder(Class<?>... types) {
    return Proxy.newProxyInstance(
        getClass().getClassLoader(),
        types,
        (proxy, method, arguments) -> {
          calls.add(new Call(method, arguments == null ? List.of() : Arrays.asList(arguments)));
          throw new Reached();
        });
  }

  private void assertForwards(Object wrapper, Method method) {
    Class<?>[] types = method.getParameterTypes();
    Object[] arguments =
        IntStream.range(0, types.length).mapToObj(i -> sample(types[i], i + 1)).toArray();

    assertThatThrownBy(() -> method.invoke(wrapper, arguments)).hasCauseInstanceOf(Reached.class);
    assertThat(calls).containsExactly(new Call(method, Arrays.asList(arguments)));
  }

  /** Returns different values for parameters of the same type, so that a swap is noticed. */
  private static @Nullable Object sample(Class<?> type, int position) {
    return Map.<Class<?>, Object>of(
            int.class,
            position,
            long.class,
            (long) position,
            Bytes.class,
            Bytes.utf8("" + position),
            boolean.class,
            true,
            String.class,
            "text " + position,
            ChannelId.class,
            ChannelId.of("trade"))
        .get(type);
  }
}
