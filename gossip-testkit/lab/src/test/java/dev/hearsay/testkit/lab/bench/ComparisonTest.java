// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;

import dev.hearsay.testkit.lab.bench.Comparison.Benchmark;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class ComparisonTest {
  private static final Map<String, Object> NOTHING = Map.of();

  @Test
  void comparesMediansOfNumbersWithTheSameName() {
    Comparison comparison =
        new Comparison(
            List.of(
                new Benchmark(
                    "ours",
                    List.of(
                        result(4, 100, "nodes", 8),
                        result(1, 900, "nodes", 8),
                        result(2, 200, "nodes", 8))),
                new Benchmark(
                    "other",
                    List.of(result(5, 30, "goroutines", 70), result(3, 70, "goroutines", 70)))));

    assertThat(benchmark(comparison, 0))
        .containsEntry("name", "ours")
        .containsEntry("medians", Map.of("cpuSeconds", 2.0, "lastNodeMillis.p99", 200.0));
    assertThat(benchmark(comparison, 1))
        .containsEntry("medians", Map.of("cpuSeconds", 4.0, "lastNodeMillis.p99", 50.0))
        .containsEntry("ratios", Map.of("cpuSeconds", 2.0, "lastNodeMillis.p99", 0.25));
    assertThat(comparison.table())
        .containsExactly(
            "median              ours  other  ratio",
            "cpuSeconds             2      4   2.00",
            "lastNodeMillis.p99   200     50   0.25");
  }

  @Test
  void numbersThatNeverDifferShareOneLine() {
    Comparison comparison =
        compare(List.of(Map.of("rate", 50), Map.of("rate", 50.0)), List.of(Map.of("rate", 50)));

    assertThat(comparison.table())
        .containsExactly("median  a  b  ratio", "always the same: rate 50");
  }

  @Test
  void thereIsNoRatioToZero() {
    Comparison comparison =
        compare(List.of(Map.of("pulled", 0)), List.of(Map.of("pulled", 1500.25)));

    assertThat(comparison.table())
        .containsExactly("median  a         b  ratio", "pulled  0  1,500.25      -");
    assertThat(benchmark(comparison, 1).get("ratios"))
        .asInstanceOf(MAP)
        .containsEntry("pulled", null);
  }

  @Test
  void resultsWithoutCommonNumbersAreToldApartFromEqualOnes() {
    Comparison comparison = compare(List.of(Map.of("pulled", 0)), List.of(NOTHING));

    assertThat(comparison.table()).containsExactly("the results have no numeric field in common");
  }

  private static Comparison compare(List<Map<String, Object>> a, List<Map<String, Object>> b) {
    return new Comparison(List.of(new Benchmark("a", a), new Benchmark("b", b)));
  }

  @SuppressWarnings("unchecked")
  private static Map<String, Object> benchmark(Comparison comparison, int index) {
    Object benchmarks = Objects.requireNonNull(comparison.toJson().get("benchmarks"));
    return ((List<Map<String, Object>>) benchmarks).get(index);
  }

  private static Map<String, Object> result(
      double cpuSeconds, double millis, String further, int value) {
    Map<String, Object> result = new LinkedHashMap<>();
    result.put("cpuSeconds", cpuSeconds);
    result.put("lastNodeMillis", Map.of("p99", millis));
    result.put(further, value);
    return result;
  }
}
