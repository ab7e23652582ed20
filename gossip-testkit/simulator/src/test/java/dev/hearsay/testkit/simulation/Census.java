// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import dev.hearsay.application.node.Input;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Counts what a simulated node retains: the objects in its graph by the field that owns them, and
 * its pending timers by type. The elements of a collection belong to the collection's field.
 */
final class Census {
  private record Owned(String field, Object value) {}

  private Census() {}

  static Map<String, Integer> of(Simulation simulation, SimulatedNode node) {
    Map<String, Integer> counts = new TreeMap<>();
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Queue<Owned> open = new ArrayDeque<>(List.of(new Owned("node", node.gossipNode())));
    for (Owned next = open.poll(); next != null; next = open.poll()) {
      if (seen.add(next.value())) {
        String owner = next.field();
        for (Object element : elementsOf(next.value())) {
          counts.merge(owner, 1, Integer::sum);
          open.add(new Owned(owner, element));
        }
        if (isPartOfANode(next.value().getClass())) {
          open.addAll(fieldsOf(next.value()));
        }
      }
    }
    timersOf(simulation, node).forEach(timer -> counts.merge("timer " + timer, 1, Integer::sum));
    return counts;
  }

  /** The simulator's adapters lead to the whole network, and are not part of the node. */
  private static boolean isPartOfANode(Class<?> type) {
    return type.getName().matches("dev\\.hearsay\\.(domain|application)\\..*");
  }

  private static List<?> elementsOf(Object value) {
    Stream<?> elements =
        switch (value) {
          case Map<?, ?> map -> Stream.concat(map.keySet().stream(), map.values().stream());
          case Collection<?> collection -> collection.stream();
          case Object[] array -> Arrays.stream(array);
          case Optional<?> optional -> optional.stream();
          default -> Stream.empty();
        };
    return elements.filter(Objects::nonNull).toList();
  }

  private static List<Owned> fieldsOf(Object owner) {
    List<Owned> found = new ArrayList<>();
    for (Class<?> type = owner.getClass();
        type.getName().startsWith("dev.hearsay");
        type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers()) && !field.getType().isPrimitive()) {
          String name = type.getSimpleName() + "." + field.getName();
          read(field, owner).ifPresent(value -> found.add(new Owned(name, value)));
        }
      }
    }
    return found;
  }

  private static Optional<Object> read(Field field, Object owner) {
    try {
      field.setAccessible(true);
      return Optional.ofNullable(field.get(owner));
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  /** A timer is a planned action that has captured the node's clock and an input. */
  private static Stream<String> timersOf(Simulation simulation, SimulatedNode node) {
    return valuesOf(simulation.eventQueue())
        .flatMap(field -> elementsOf(field).stream())
        .map(event -> valuesOf(event).flatMap(Census::captured).toList())
        .filter(values -> values.contains(node.clock()))
        .flatMap(List::stream)
        .filter(Input.class::isInstance)
        .map(Census::typeOf);
  }

  private static Stream<Object> valuesOf(Object owner) {
    return fieldsOf(owner).stream().map(Owned::value);
  }

  private static Stream<Object> captured(Object value) {
    return value instanceof Runnable ? valuesOf(value).flatMap(Census::captured) : Stream.of(value);
  }

  /** An input wraps the timer of a component. */
  private static String typeOf(Object timer) {
    return valuesOf(timer)
        .filter(inner -> inner.getClass().getName().contains("Timer$"))
        .findFirst()
        .map(Census::typeOf)
        .orElse(timer.getClass().getSimpleName());
  }
}
