// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.bench;

import dev.hearsay.cli.support.TextTable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares the results of several benchmarks by the medians of their runs. Only numeric fields that
 * appear in every benchmark are compared. Nested fields have dotted names, such as {@code
 * lastNodeMillis.p99}.
 *
 * @param benchmarks the benchmarks, the first of which is the baseline
 */
record Comparison(List<Benchmark> benchmarks) {

  /**
   * The runs of one benchmark.
   *
   * @param name the display name
   * @param results the JSON object from each run, at least one
   */
  record Benchmark(String name, List<Map<String, Object>> results) {

    /**
     * Returns the numeric values from all runs, grouped by field name. The fields are in the order
     * in which they appear in the results.
     */
    private Map<String, List<Double>> numbers() {
      Map<String, List<Double>> numbers = new LinkedHashMap<>();
      results.forEach(result -> collect("", result, numbers));
      return numbers;
    }

    private static void collect(String prefix, Map<?, ?> object, Map<String, List<Double>> into) {
      object.forEach((key, value) -> {
        switch (value) {
          case Number number ->
              into.computeIfAbsent(prefix + key, _ -> new ArrayList<>()).add(number.doubleValue());
          case Map<?, ?> inner -> collect(prefix + key + ".", inner, into);
          case null, default -> {}
        }
      });
    }
  }

  /** A numeric field that all benchmarks share, with its value in each run of each benchmark. */
  private record Field(String name, List<List<Double>> values) {
    /** Returns whether the value is the same in every run, as it is for a setting. */
    private boolean isConstant() {
      return values.stream().flatMap(Collection::stream).distinct().count() == 1;
    }

    private double median(int benchmark) {
      List<Double> sorted = values.get(benchmark).stream().sorted().toList();
      int middle = sorted.size() / 2;
      return sorted.size() % 2 == 1
          ? sorted.get(middle)
          : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
    }

    /**
     * Returns the ratio of a benchmark's median to the baseline median, or empty if the baseline is
     * 0.
     */
    private Optional<Double> ratio(int benchmark) {
      return median(0) == 0 ? Optional.empty() : Optional.of(median(benchmark) / median(0));
    }
  }

  private List<Field> fields() {
    List<Map<String, List<Double>>> numbers = benchmarks.stream().map(Benchmark::numbers).toList();
    return numbers.getFirst().keySet().stream()
        .filter(name -> numbers.stream().allMatch(each -> each.containsKey(name)))
        .map(name ->
            new Field(
                name,
                numbers.stream().map(each -> Objects.requireNonNull(each.get(name))).toList()))
        .toList();
  }

  /**
   * Returns a table with one row per field that varies, followed by a line that lists the constant
   * fields.
   */
  List<String> table() {
    List<Field> fields = fields();
    if (fields.isEmpty()) {
      return List.of("the results have no numeric field in common");
    }
    TextTable table = TextTable.ofNumbers(header());
    fields.stream().filter(field -> !field.isConstant()).map(this::row).forEach(table::addRow);
    List<String> lines = new ArrayList<>(table.lines());
    String constants =
        fields.stream()
            .filter(Field::isConstant)
            .map(field -> field.name() + " " + number(field.median(0)))
            .collect(Collectors.joining(", "));
    if (!constants.isEmpty()) {
      lines.add("always the same: " + constants);
    }
    return List.copyOf(lines);
  }

  private List<String> header() {
    List<String> cells = new ArrayList<>(List.of("median", benchmarks.getFirst().name()));
    benchmarks.stream().skip(1).forEach(other -> cells.addAll(List.of(other.name(), "ratio")));
    return cells;
  }

  private List<String> row(Field field) {
    List<String> cells = new ArrayList<>(List.of(field.name(), number(field.median(0))));
    for (int i = 1; i < benchmarks.size(); i++) {
      cells.add(number(field.median(i)));
      cells.add(field.ratio(i).map(ratio -> String.format(Locale.ROOT, "%.2f", ratio)).orElse("-"));
    }
    return cells;
  }

  private static String number(double value) {
    return String.format(Locale.ROOT, value == Math.rint(value) ? "%,.0f" : "%,.2f", value);
  }

  /** Returns the JSON fields in output order. Scripts depend on the field names. */
  Map<String, @Nullable Object> toJson() {
    List<Field> fields = fields();
    List<Map<String, @Nullable Object>> all = new ArrayList<>();
    for (int i = 0; i < benchmarks.size(); i++) {
      Map<String, Double> medians = new LinkedHashMap<>();
      Map<String, @Nullable Double> ratios = new LinkedHashMap<>();
      for (Field field : fields) {
        medians.put(field.name(), field.median(i));
        ratios.put(field.name(), field.ratio(i).orElse(null));
      }
      Map<String, @Nullable Object> json = new LinkedHashMap<>();
      json.put("name", benchmarks.get(i).name());
      json.put("medians", medians);
      json.put("ratios", ratios);
      json.put("runs", benchmarks.get(i).results());
      all.add(json);
    }
    return Map.of("benchmarks", all);
  }
}
