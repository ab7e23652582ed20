// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.base;

import dev.hearsay.domain.InternalApi;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the default methods that a wrapper of an adapter does not forward. The compiler does not
 * ask for those methods, so such a wrapper silently replaces the adapter's implementation with the
 * port's default. A wrapper is an object, or a lambda, that implements a port and has a field of
 * the port's type.
 */
@InternalApi
public final class Wrappers {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  /** Stands for a wrapped object that a module conceals. It is assumed to override every method. */
  private static final Object CONCEALED = new Object();

  private Wrappers() {}

  /** Logs a warning for each wrapper, at any depth, that hides methods of the object it wraps. */
  public static void warnAboutHiddenMethods(Class<?> port, Object adapter) {
    problems(port, adapter).forEach(LOG::warn);
  }

  static List<String> problems(Class<?> port, Object adapter) {
    List<String> problems = new ArrayList<>();
    for (Object wrapper : layers(port, adapter)) {
      for (Object wrapped : wrappedBy(port, wrapper)) {
        List<String> hidden =
            Stream.of(port.getMethods())
                .filter(method -> inherits(wrapper, method) && !inherits(wrapped, method))
                .map(Method::getName)
                .sorted()
                .toList();
        if (!hidden.isEmpty()) {
          problems.add(
              "%s wraps another %s but does not forward %s; override and forward these default methods"
                  .formatted(
                      wrapper.getClass().getName(),
                      port.getSimpleName(),
                      String.join(", ", hidden)));
        }
      }
    }
    return problems;
  }

  /** Returns an adapter, followed by everything that it wraps. */
  public static List<Object> layers(Class<?> port, Object adapter) {
    List<Object> layers = new ArrayList<>(List.of(adapter));
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    seen.add(adapter);
    for (int i = 0; i < layers.size(); i++) {
      wrappedBy(port, layers.get(i)).stream().filter(seen::add).forEach(layers::add);
    }
    return layers;
  }

  private static List<Object> wrappedBy(Class<?> port, Object wrapper) {
    List<Object> wrapped = new ArrayList<>();
    try {
      for (Class<?> type = wrapper.getClass(); type != null; type = type.getSuperclass()) {
        for (Field field : type.getDeclaredFields()) {
          if (port.isAssignableFrom(field.getType()) && !Modifier.isStatic(field.getModifiers())) {
            Optional.ofNullable(field.trySetAccessible() ? field.get(wrapper) : CONCEALED)
                .ifPresent(wrapped::add);
          }
        }
      }
    } catch (IllegalAccessException | LinkageError opaque) {
      // An adapter works even if one of its fields has a type from an absent library.
    }
    return wrapped;
  }

  private static boolean inherits(Object adapter, Method method) {
    try {
      return method.isDefault()
          && !method.isAnnotationPresent(InternalApi.class)
          && adapter.getClass().getMethod(method.getName(), method.getParameterTypes()).isDefault();
    } catch (NoSuchMethodException | LinkageError opaque) {
      return false;
    }
  }
}
