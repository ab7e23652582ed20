// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.FeatureSettings;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Settings of which one value is changed by its name keep all others. */
class ChangedSettingsTest {

  /** The records in the settings of a node that have such a method {@code with}. */
  static List<Record> settings() {
    return Stream.concat(recordsIn(NodeSettings.defaults()), recordsIn(FeatureSettings.defaults()))
        .filter(record ->
            Arrays.stream(record.getClass().getMethods())
                .anyMatch(method ->
                    method.getName().equals("with")
                        && method.getParameterTypes()[0].equals(Consumer.class)))
        .toList();
  }

  private static Stream<Record> recordsIn(Record record) {
    return Stream.concat(
        Stream.of(record),
        Arrays.stream(values(record))
            .filter(Record.class::isInstance)
            .flatMap(inner -> recordsIn((Record) inner)));
  }

  @ParameterizedTest
  @MethodSource("settings")
  void eachValueIsChangedAlone(Record defaults) {
    RecordComponent[] components = defaults.getClass().getRecordComponents();
    Record settings = defaults;
    for (int i = 0; i < components.length; i++) {
      if (isFlag(components[i])) {
        continue;
      }
      Object[] expected = values(settings);
      expected[i] = other(expected[i]);

      settings = with(settings, components[i].getName(), expected[i]);

      Object[] actual = values(settings);
      for (int j = 0; j < components.length; j++) {
        if (!isFlag(components[j])) {
          assertThat(actual[j]).as(components[j].getName()).isEqualTo(expected[j]);
        }
      }
    }
  }

  /** Returns whether a component only records that a timeout was set. */
  private static boolean isFlag(RecordComponent component) {
    return component.getName().startsWith("is") && component.getName().endsWith("Set");
  }

  /** Calls {@code settings.with(values -> values.name = value)}. */
  private static Record with(Record settings, String name, Object value) {
    Consumer<Object> change =
        values ->
            reflectively(() -> {
              values.getClass().getField(name).set(values, value);
              return values;
            });
    return (Record)
        reflectively(
            () -> settings.getClass().getMethod("with", Consumer.class).invoke(settings, change));
  }

  private static Object[] values(Record record) {
    return Arrays.stream(record.getClass().getRecordComponents())
        .map(component -> reflectively(() -> component.getAccessor().invoke(record)))
        .toArray();
  }

  /** Returns a slightly different value. In a record, the first component differs. */
  private static Object other(Object value) {
    return switch (value) {
      case Boolean flag -> !flag;
      case String text -> text + "x";
      case Integer number -> number + 1;
      case Long number -> number + 1;
      // A longer interval would also lengthen the timeouts that follow it.
      case Duration duration -> duration.isZero() ? Duration.ofMillis(1) : duration.minusNanos(1);
      case Record record -> {
        Object[] values = values(record);
        values[0] = other(values[0]);
        yield reflectively(() -> record.getClass().getConstructors()[0].newInstance(values));
      }
      default -> throw new IllegalArgumentException("no other value for " + value);
    };
  }

  private interface Reflection {
    Object run() throws ReflectiveOperationException;
  }

  private static Object reflectively(Reflection call) {
    try {
      return call.run();
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(e.getMessage(), e);
    }
  }
}
