// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.base;

import dev.hearsay.domain.InternalApi;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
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
    hiddenMethods(port, adapter)
        .forEach((wrapper, methods) ->
            LOG.warn(
                "{} appears to wrap another {} but does not forward {}; override and forward these"
                    + " default methods",
                wrapper.getName(),
                port.getSimpleName(),
                String.join(", ", methods)));
  }

  /**
   * Logs a warning if an adapter implements a second port itself, but the node was given an
   * unrelated object for that port. The adapter would never receive the channels' CAs or
   * configurations.
   */
  public static void warnIfSplit(Class<?> port, Object adapter, Class<?> second, Object given) {
    List<Object> layers = layers(port, adapter);
    // A proxy, a lambda or an anonymous class may reach the adapter in ways that fields do not
    // show.
    boolean isOpaque =
        Proxy.isProxyClass(given.getClass()) || given.getClass().getCanonicalName() == null;
    if (!isOpaque
        && second.isInstance(layers.getLast())
        && Collections.disjoint(layers, layers(second, given))) {
      LOG.warn(
          "{} implements {}, but the node was given another object for that port: {}; use the same"
              + " instance for both ports",
          layers.getLast().getClass().getName(),
          second.getSimpleName(),
          given.getClass().getName());
    }
  }

  /** Returns the names of the hidden methods, by the class of the wrapper that hides them. */
  static Map<Class<?>, Set<String>> hiddenMethods(Class<?> port, Object adapter) {
    Map<Class<?>, Set<String>> hidden = new LinkedHashMap<>();
    for (Object wrapper : layers(port, adapter)) {
      for (Object wrapped : wrappedBy(port, wrapper)) {
        for (Method method : port.getMethods()) {
          if (inherits(wrapper, method) && !inherits(wrapped, method)) {
            hidden
                .computeIfAbsent(wrapper.getClass(), type -> new TreeSet<>())
                .add(method.getName());
          }
        }
      }
    }
    return hidden;
  }

  /** Returns an adapter, followed by everything that it wraps. */
  static List<Object> layers(Class<?> port, Object adapter) {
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
