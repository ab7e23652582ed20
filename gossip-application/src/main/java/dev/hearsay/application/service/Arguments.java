// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the application's arguments on the caller's thread. A null that reached the node loop
 * would stop the node, and its stack trace would not show the caller.
 */
final class Arguments {

  /** The accessors of a record's components, except for the primitive ones. */
  private static final ClassValue<List<Method>> ACCESSORS =
      new ClassValue<>() {
        @Override
        protected List<Method> computeValue(Class<?> type) {
          return Stream.of(type.getRecordComponents())
              .filter(component -> !component.getType().isPrimitive())
              .map(RecordComponent::getAccessor)
              .toList();
        }
      };

  private Arguments() {}

  /**
   * Checks a callback, or another argument whose contents belong to the application.
   *
   * @throws IllegalArgumentException if the argument is null
   */
  static void requirePresent(String name, @Nullable Object argument) {
    if (argument == null) {
      throw isNull(name);
    }
  }

  /**
   * Checks a value, including the records and collections inside it. The check is reflective, so it
   * also covers components that are added later.
   *
   * @throws IllegalArgumentException if any part is null; the message has the path to that part,
   *     such as {@code config.applicationOrgs[0].msp}
   */
  static void requireComplete(String name, @Nullable Object argument) {
    String path = pathToNull(argument);
    if (path != null) {
      throw isNull(name + path);
    }
  }

  private static IllegalArgumentException isNull(String name) {
    return new IllegalArgumentException(name + " must not be null");
  }

  private static @Nullable String pathToNull(@Nullable Object value) {
    return switch (value) {
      case null -> "";
      case Record record -> pathInComponents(record);
      case Collection<?> elements -> pathInElements(elements);
      case Map<?, ?> map -> pathInElements(map.values());
      case Optional<?> optional -> optional.map(Arguments::pathToNull).orElse(null);
      default -> null;
    };
  }

  private static @Nullable String pathInComponents(Record record) {
    for (Method accessor : ACCESSORS.get(record.getClass())) {
      Object component = read(accessor, record);
      boolean isOpaque = component != null && isImplementedByApplications(accessor.getReturnType());
      String path = isOpaque ? null : pathToNull(component);
      if (path != null) {
        return "." + accessor.getName() + path;
      }
    }
    return null;
  }

  /** A predicate or an adapter may be a record too, in which null can be legitimate. */
  private static boolean isImplementedByApplications(Class<?> type) {
    return type.isInterface() && !type.getPackageName().equals("java.util") && !type.isSealed();
  }

  private static @Nullable String pathInElements(Collection<?> elements) {
    int index = 0;
    for (Object element : elements) {
      String path = pathToNull(element);
      if (path != null) {
        return "[" + index + "]" + path;
      }
      index++;
    }
    return null;
  }

  private static @Nullable Object read(Method accessor, Record record) {
    try {
      return accessor.invoke(record);
    } catch (ReflectiveOperationException unreadable) {
      throw new LinkageError("cannot call " + accessor, unreadable);
    }
  }
}
