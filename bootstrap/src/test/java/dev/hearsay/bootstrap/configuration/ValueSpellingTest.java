// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.configuration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every key in the catalog accepts booleans and numbers as YAML tools write them. */
final class ValueSpellingTest {
  private static final Path FILE = Path.of("core.yaml");

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({"true, false", "on, off", "yes, no", "On, Off", "y, n"})
  void everySwitchAcceptsEveryBoolean(String on, String off) {
    for (Key<?> key : keysWithDefault("true|false")) {
      assertMeans(key, on, true);
      assertMeans(key, off, false);
    }
    for (Key<?> key : keysWithDefault("on|off")) {
      assertMeans(key, on, "on");
      assertMeans(key, off, "off");
    }
  }

  @ParameterizedTest
  @CsvSource({"true, false", "YES, No"})
  void adminAddressAcceptsBooleans(String on, String off) {
    assertThat(read("adminAddress: " + on).admin()).isEqualTo(read("").admin());
    assertThat(read("adminAddress: " + off).admin())
        .isEqualTo(read("adminAddress: off").admin())
        .isNotEqualTo(read("").admin());
  }

  @Test
  void everyNumberAcceptsAnExponentAndUsesItsDefaultForZero() {
    for (Key<?> key : keysWithDefault("\\d+")) {
      Object expected = key.fallback() instanceof Long ? (Object) 1_048_576L : (Object) 1_048_576;
      assertMeans(key, "1.048576e+06", expected);
      assertMeans(key, "0", key.fallback());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "1.5, not a whole number",
    "1e-01, not a whole number",
    "2Gi, not a whole number",
    "1e999999999, not a whole number",
    "-1e+06, it is negative",
    "9223372036854775808, it is too large; use at most"
  })
  void everyNumberRejectsWhatItCannotRepresent(String value, String reason) {
    for (Key<?> key : keysWithDefault("\\d+")) {
      assertThatThrownBy(() -> inFile(key, value).get(key))
          .hasMessageContainingAll(key.path(), reason);
    }
  }

  @ParameterizedTest
  @CsvSource({"2.147483648e+09, 2147483648", "9223372036854775807, 9223372036854775807"})
  void diskAndMemoryLimitsMayExceedAnInt(String value, long bytes) {
    PeerSettings settings =
        read(
            "transientStoreBytes: %s, blockStoreBytes: %s, maxUnpushedBytes: %s"
                .formatted(value, value, value));

    assertThat(settings.privateData().maxBytes()).isEqualTo(bytes);
    assertThat(settings.node().channels().blocks().store().maxBytes()).isEqualTo(bytes);
    assertThat(settings.node().service().unpushed().bytes()).isEqualTo(bytes);
  }

  @Test
  void messageSizeMustFitInAnArray() {
    ConfigFolder config = new ConfigFolder(directory);

    assertThat(config.errorOf("peer: {maxRecvMsgSize: 2147483648}"))
        .endsWith("is '2147483648': it is too large; use at most 2147483647");
    assertThat(
            config
                .read("peer: {maxRecvMsgSize: 2147483647}")
                .transport()
                .limits()
                .sizes()
                .receive())
        .isEqualTo(Integer.MAX_VALUE - 8);
  }

  private PeerSettings read(String hearsayKeys) {
    return new ConfigFolder(directory).read("hearsay: {" + hearsayKeys + "}");
  }

  private static List<Key<?>> keysWithDefault(String pattern) {
    List<Key<?>> keys =
        PeerKeys.all().stream().filter(key -> key.fallback().toString().matches(pattern)).toList();
    assertThat(keys).isNotEmpty();
    return keys;
  }

  private static void assertMeans(Key<?> key, String value, Object expected) {
    Map<String, String> environment = Map.of(key.variable(), value.toUpperCase(Locale.ROOT));
    Object fromFile = inFile(key, value).get(key);
    Object fromEnvironment =
        new ConfigValues(FILE, YamlFile.read(FILE, "peer:".getBytes(UTF_8)), environment).get(key);
    assertThat(List.of(fromFile, fromEnvironment)).as(key.path()).containsOnly(expected);
  }

  private static ConfigValues inFile(Key<?> key, String value) {
    String yaml = key.path().replaceFirst("\\.", ":\n  ") + ": " + value;
    return new ConfigValues(FILE, YamlFile.read(FILE, yaml.getBytes(UTF_8)), Map.of());
  }
}
