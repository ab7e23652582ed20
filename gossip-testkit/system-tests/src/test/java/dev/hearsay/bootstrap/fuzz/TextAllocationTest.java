// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.hearsay.bootstrap.configuration.InMemoryConfiguration;
import dev.hearsay.cli.client.JsonObject;
import dev.hearsay.http.operations.LogSpecHandler;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Measures the most expensive known YAML and JSON documents. */
@Tag("slow")
class TextAllocationTest {
  /**
   * The factor is short-lived garbage: the library records a position for each word and comment.
   * The fixed amount covers the 10,000 nodes to which even a short document may expand.
   */
  static final AllocationLimit YAML = new AllocationLimit(120, 48 << 20);

  private static final AllocationLimit JSON = new AllocationLimit(48, 1 << 20);

  /** Just below the size limit of {@code core.yaml}. */
  private static final int LARGE = 1_000_000;

  static List<Arguments> yaml() {
    return List.of(
        argumentSet("nested aliases", aliases("{a: *a%1$s, b: *a%1$s, c: *a%1$s}") + "peer: *a20"),
        argumentSet("nested merges", aliases("{<<: [*a%1$s, *a%1$s]}") + "peer: *a20"),
        argumentSet("aliased text", "a: &a " + fill("x") + "\npeer: {address: [*a, *a]}"),
        argumentSet(
            "tag prefix", "%TAG ! " + "x".repeat(100_000) + "\n---\n" + "- !a b\n".repeat(5_000)),
        argumentSet("long value", "peer: {address: " + fill("x") + "}"),
        argumentSet("long key", "peer:\n  ? " + fill("x") + "\n  : a"),
        argumentSet("spaces in a key", "hearsay:\n  ? a" + fill(" ") + "b\n  : a"),
        argumentSet("long comment", "#" + fill("x")),
        argumentSet("many comments", fill("#\n")),
        argumentSet("many words", "peer: {id: " + fill("a ") + "}"),
        argumentSet("many lines", "peer: |\n" + fill(" a\n")),
        argumentSet("many escapes", "peer: \"" + fill("\\x41") + "\""),
        argumentSet("many elements", "peer: [" + fill("a,") + "]"),
        argumentSet("many endpoints", "peer:\n gossip:\n  bootstrap: " + "a:1 ".repeat(16_000)),
        argumentSet("many levels", fill("[")),
        argumentSet(
            "unknown keys", "peer:\n" + lines(4_990, " gossip.unknownKey%s: 1"::formatted)));
  }

  @ParameterizedTest(name = "{argumentSetName}")
  @MethodSource("yaml")
  void yamlStaysWithinItsLimit(String text, TestInfo test) {
    byte[] content = text.getBytes(UTF_8);

    YAML.check(
        "YAML, " + test.getDisplayName(),
        content.length,
        () -> InMemoryConfiguration.problem(content));
  }

  static List<Arguments> json() {
    return List.of(
        argumentSet("long string", "\"" + fill("x") + "\""),
        argumentSet("long number", fill("9")),
        argumentSet("huge exponents", "[" + fill("1e999999999,") + "0]"),
        argumentSet("many fractions", "[" + fill("0.1,") + "0]"),
        argumentSet("many strings", "[" + fill("\"a\",") + "0]"),
        argumentSet("many lists", "[" + fill("[[[0]]],") + "0]"),
        argumentSet("many objects", "[" + fill("{\"\":{\"\":0}},") + "0]"),
        argumentSet("many fields", "{" + lines(100_000, "\"%s\":0,"::formatted) + "\"\":0}"),
        argumentSet("many levels", fill("[")));
  }

  @ParameterizedTest(name = "{argumentSetName}")
  @MethodSource("json")
  void jsonStaysWithinItsLimit(String value, TestInfo test) {
    String text = "{\"a\":" + value + "}";

    JSON.check(
        "JSON, " + test.getDisplayName(),
        text.length(),
        () -> {
          try {
            JsonObject.parse(text);
          } catch (IllegalArgumentException rejected) {
            // the documented rejection
          }
        });
    String body = text.substring(0, Math.min(text.length(), 64 << 10));
    JSON.check(
        "log specification, " + test.getDisplayName(),
        body.length(),
        () -> {
          try {
            LogSpecHandler.specIn(body);
          } catch (IllegalArgumentException rejected) {
            // the documented rejection
          }
        });
  }

  @Test
  void jsonWithMoreThanAMillionTokensIsRejected() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> JsonObject.parse("{\"a\":[" + "0,".repeat(1_000_000) + "0]}"))
        .withMessageContaining("Token count");
  }

  /** Twenty anchors, each of which refers to the previous one. */
  private static String aliases(String template) {
    return "a0: &a0 {x: 1}\n"
        + lines(20, i -> "a%s: &a%1$s ".formatted(i + 1) + template.formatted(i));
  }

  private static String lines(int count, IntFunction<String> line) {
    return IntStream.range(0, count).mapToObj(line).collect(Collectors.joining("\n", "", "\n"));
  }

  private static String fill(String unit) {
    return unit.repeat(LARGE / unit.length());
  }
}
