// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.hearsay.application.base.SetupException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class YamlFileTest {
  @TempDir private Path folder;

  private Object value(String yaml, String path) throws IOException {
    return entry(yaml.getBytes(StandardCharsets.UTF_8), path).raw();
  }

  private ConfigEntry entry(byte[] content, String path) throws IOException {
    Path file = Files.write(folder.resolve("core.yaml"), content);
    return YamlFile.read(file).entries().stream()
        .filter(entry -> entry.name().equalsIgnoreCase(path))
        .findFirst()
        .orElse(new ConfigEntry("", "", "absent"));
  }

  @Test
  void valuesRemainAsWritten() throws IOException {
    assertThat(value("peer: {localMspId: 0123}", "peer.localmspid")).isEqualTo("0123");
    assertThat(value("peer: {localMspId: True}", "peer.localmspid")).isEqualTo("True");
    assertThat(value("peer: {x: [1, 1e3]}", "peer.x")).isEqualTo(List.of("1", "1e3"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"~", "null", "Null", ""})
  void nullMeansAbsent(String word) throws IOException {
    assertThat(value("peer: {address: " + word + "}", "peer.address")).isEqualTo("absent");
  }

  @Test
  void sectionsCanBeMerged() throws IOException {
    String yaml = "x: &x {cert: a, key: b}\npeer:\n  tls:\n    <<: *x\n    key: c\n";

    assertThat(value(yaml, "peer.tls.cert")).isEqualTo("a");
    assertThat(value(yaml, "peer.tls.key")).isEqualTo("c");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void aByteOrderMarkTellsTheEncoding(String charset) throws IOException {
    byte[] content = "\uFEFFpeer: {id: caf\u00e9}".getBytes(Charset.forName(charset));

    assertThat(entry(content, "peer.id").raw()).isEqualTo("caf\u00e9");
  }

  @Test
  void anotherEncodingIsReported() {
    assertThatExceptionOfType(SetupException.class)
        .isThrownBy(
            () -> entry("peer: {id: caf\u00e9}".getBytes(StandardCharsets.ISO_8859_1), "peer.id"))
        .withMessageEndingWith("core.yaml: not UTF-8 text; save it as UTF-8");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "peer:~gossip:~\u00a0 endpoint: a:7051 | line 3: a no-break space (U+00A0)",
        "peer:~\u00a0\u00a0id: a | line 2: a no-break space (U+00A0)",
        "peer:~  id:\u00a0a~  address: b | line 2: a no-break space (U+00A0)",
        "peer:~\u200b  id: a | line 2: a zero width space (U+200B)",
        "peer:~  id: \u202fa | line 2: a narrow no-break space (U+202F)",
        "peer:~  id: \u201ca\u201d | line 2: a left double quotation mark (U+201C)"
      })
  void spacesAndQuotesOfWordProcessorsAreReported(String lines, String problem) {
    assertRejected(
        lines.replace('~', '\n'),
        problem + ", which YAML treats as a letter; replace it with the ASCII equivalent");
  }

  @Test
  void typographicCharactersWithinValuesStay() throws IOException {
    assertThat(value("peer:\n  id: a\u00a0\u201cb\u201d\n", "peer.id"))
        .isEqualTo("a\u00a0\u201cb\u201d");
  }

  @ParameterizedTest
  @ValueSource(strings = {"[", "{a: "})
  void tooManyLevelsAreReported(String level) {
    assertRejected("peer: " + level.repeat(200_000), "is nested too deeply; correct the YAML");
  }

  @Test
  void aSectionThatContainsItselfIsReported() {
    assertThatExceptionOfType(SetupException.class)
        .isThrownBy(() -> value("peer: &p\n  gossip: *p\n", "peer.gossip"))
        .withMessageEndingWith("contains itself; correct the YAML");
  }

  @ParameterizedTest
  @ValueSource(strings = {"&a [*a]", "&a [[*a]]", "&a [{x: *a}]"})
  void aListThatContainsItselfIsReported(String list) {
    assertThatExceptionOfType(SetupException.class)
        .isThrownBy(() -> value("peer: {address: %s}".formatted(list), "peer.address"))
        .withMessageEndingWith("peer.address contains itself; correct the YAML");
  }

  @Test
  void nestedAliasesCannotExpandExponentially() {
    StringBuilder yaml = new StringBuilder("a0: &a0 {x: 1}\n");
    for (int i = 1; i <= 20; i++) {
      yaml.append("a%s: &a%1$s {x: *a%s, y: *a%2$s}\n".formatted(i, i - 1));
    }

    assertRejected(yaml + "peer: *a20", "has more than 10000 keys and values");
  }

  @Test
  void aliasesOfALongValueCountItsLength() {
    assertRejected(
        "a: &a %s\npeer: {x: [%s]}".formatted("x".repeat(100_000), "*a,".repeat(100)),
        "has more than 2097152 characters");
  }

  @Test
  void aliasesCannotAddUnlimitedLevels() {
    String deep = "[".repeat(30) + "%s" + "]".repeat(30);

    assertRejected(
        "a: &a " + deep.formatted("x") + "\npeer: " + deep.formatted("*a"), "is nested too deeply");
  }

  @Test
  void sectionCannotBeMergedIntoItself() {
    assertRejected("peer: &p {<<: *p}", "peer contains itself");
  }

  @Test
  void hugeTaggedNumberIsRejected() {
    assertRejected("peer: {x: !!int " + "9".repeat(101) + "}", "has a number with more than");
  }

  @Test
  void escapeSequenceOutOfRangeIsRejected() {
    assertRejected("peer: {x: \"\\UFFFFFFFF\"}", "has an escape sequence that is out of range");
  }

  @Test
  void anchorCanBeUsedManyTimes() throws IOException {
    String yaml = "x: &x {a: b}\ny: [%s]\npeer: *x".formatted("{<<: *x},".repeat(200));

    assertThat(value(yaml, "peer.a")).isEqualTo("b");
  }

  @Test
  void anchorCanBeRedefinedInsideItsOwnNode() throws IOException {
    assertThat(value("peer: &a {x: &a b, y: *a}", "peer.y")).isEqualTo("b");
  }

  private void assertRejected(String yaml, String problem) {
    assertThatExceptionOfType(SetupException.class)
        .isThrownBy(() -> value(yaml, "peer.x"))
        .withMessageContaining("core.yaml: " + problem);
  }
}
