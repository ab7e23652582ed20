// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import dev.hearsay.bootstrap.configuration.ValueParser.Result.Invalid;
import dev.hearsay.bootstrap.configuration.ValueParser.Result.Valid;
import dev.hearsay.cli.support.GoDuration;
import dev.hearsay.domain.id.Endpoint;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses a key's raw value, which comes from a file or the environment and is a string, number,
 * boolean or list. A parser never throws. An empty string means zero, false or an empty list.
 *
 * @param <T> the type of the parsed value
 */
@FunctionalInterface
interface ValueParser<T> {
  /**
   * Matches surrounding whitespace, including invisible characters in text copied from a web page.
   */
  Pattern SURROUNDING =
      Pattern.compile("^[\\s\\p{Z}\\p{Cf}]+|(?<![\\s\\p{Z}\\p{Cf}])[\\s\\p{Z}\\p{Cf}]+$");

  /**
   * Matches lookalike characters that are not valid in an address, such as a non-breaking hyphen.
   */
  Pattern TYPOGRAPHIC = Pattern.compile("[^\\p{ASCII}\\p{L}\\p{M}\\p{N}]");

  /** Matches a decimal number. Helm writes large integers in the form {@code 2.147483648e+09}. */
  Pattern NUMBER = Pattern.compile("[+-]?\\d{1,50}(\\.\\d{1,50})?([eE][+-]?\\d{1,2})?");

  /**
   * Matches an address or a name between the spaces, commas, quotation marks and brackets that
   * Compose files leave in a variable. The brackets of an IPv6 address belong to the address.
   */
  Pattern LIST_ITEM = Pattern.compile("\\[[^\\s,\"'\\[\\]]++]:\\d++|[^\\s,\"'\\[\\]]++");

  /** Any string, with surrounding whitespace removed. */
  ValueParser<String> TEXT = ValueParser::text;

  /** Any string, unmodified. The value must never appear in an error message or a log. */
  ValueParser<String> SECRET = raw -> new Valid<>(raw.toString());

  /** A boolean in any spelling that YAML or Fabric allows, such as true, on, or yes. */
  ValueParser<Boolean> BOOLEAN = ValueParser::bool;

  /** Like {@link #BOOLEAN}, but an empty string is an error instead of false. */
  ValueParser<Boolean> EXPLICIT =
      raw -> trimmed(raw).isEmpty() ? new Invalid<>("it is empty", "use true or false") : bool(raw);

  /**
   * Like {@link #TEXT}, but returns every boolean as {@code on} or {@code off}. Tools such as Helm
   * rewrite those two words as true and false.
   */
  ValueParser<String> SWITCH = ValueParser::onOrOff;

  /** An integer from 0 to 2,147,483,647. */
  ValueParser<Integer> COUNT = raw -> number(raw, Integer.MAX_VALUE, BigDecimal::intValue);

  /** A number of bytes, which may exceed 2 GiB. */
  ValueParser<Long> SIZE = raw -> number(raw, Long.MAX_VALUE, BigDecimal::longValue);

  /** A duration in the format that {@link GoDuration} parses. */
  ValueParser<Duration> DURATION = ValueParser::duration;

  /** A dialable {@code host:port}, or {@link Endpoint#NONE}. */
  ValueParser<Endpoint> ENDPOINT = ValueParser::endpoint;

  /** Paths, given as a list or separated by spaces. Any other character is a part of a path. */
  ValueParser<List<String>> PATHS = raw -> new Valid<>(texts(raw));

  /** Names, given as a list, or as {@linkplain #LIST_ITEM text that looks like one}. */
  ValueParser<List<String>> NAMES = raw -> new Valid<>(items(raw));

  /** Dialable endpoints, given like {@link #NAMES}. */
  ValueParser<List<Endpoint>> ENDPOINTS = ValueParser::endpoints;

  /** Parses {@code raw}. */
  Result<T> parse(Object raw);

  /**
   * The outcome of parsing.
   *
   * @param <T> the type of the value
   */
  sealed interface Result<T> {
    /** The parsed value. */
    record Valid<T>(T value) implements Result<T> {}

    /**
     * A value that cannot be used.
     *
     * @param reason a description of the problem
     * @param remedy a description of the fix
     */
    record Invalid<T>(String reason, String remedy) implements Result<T> {}
  }

  private static Result<String> text(Object raw) {
    if (raw instanceof List<?>) {
      return new Invalid<>("it is a list, but one value is expected", "use a single value");
    }
    String text = trimmed(raw);
    // Some tools, such as docker run --env-file, leave the quotes in the value.
    return text.matches("(?s)\".*\"|'.*'")
        ? new Invalid<>("the quotation marks are part of the value", "remove them")
        : new Valid<>(text);
  }

  private static Result<Boolean> bool(Object raw) {
    return switch (trimmed(raw).toLowerCase(Locale.ROOT)) {
      case "true", "t", "on", "yes", "y", "1" -> new Valid<>(true);
      case "false", "f", "off", "no", "n", "0", "" -> new Valid<>(false);
      default -> new Invalid<>("neither true nor false", "use true or false");
    };
  }

  private static Result<String> onOrOff(Object raw) {
    return !trimmed(raw).isEmpty() && bool(raw) instanceof Valid<Boolean>(Boolean isOn)
        ? new Valid<>(isOn ? "on" : "off")
        : text(raw);
  }

  private static <N> Result<N> number(Object raw, long max, Function<BigDecimal, N> convert) {
    String text = trimmed(raw).isEmpty() ? "0" : trimmed(raw);
    BigDecimal number = NUMBER.matcher(text).matches() ? new BigDecimal(text) : null;
    if (number == null || number.stripTrailingZeros().scale() > 0) {
      return new Invalid<>("not a whole number", "use a number such as 10, without a unit");
    }
    if (number.signum() < 0) {
      return new Invalid<>("it is negative", "use 0 or more");
    }
    return number.compareTo(BigDecimal.valueOf(max)) > 0
        ? new Invalid<>("it is too large", "use at most " + max)
        : new Valid<>(convert.apply(number));
  }

  private static Result<Duration> duration(Object raw) {
    String text = trimmed(raw);
    return GoDuration.parse(text.isEmpty() ? "0" : text)
        .<Result<Duration>>map(Valid::new)
        .orElseGet(() ->
            new Invalid<>("not a duration with a unit", "use a duration such as 4s or 1500ms"));
  }

  private static Result<Endpoint> endpoint(Object raw) {
    String text = trimmed(raw);
    Matcher typographic = TYPOGRAPHIC.matcher(text);
    if (typographic.find()) {
      return new Invalid<>(
          "not an address, because it contains a " + nameOf(text.codePointAt(typographic.start())),
          "replace it with an ASCII character");
    }
    Endpoint endpoint = new Endpoint(text);
    return endpoint.isNone() || endpoint.isDialable()
        ? new Valid<>(endpoint)
        : new Invalid<>(
            "not host:port with a port from 1 to 65535", "use an address such as peer0.org1:7051");
  }

  private static Result<List<Endpoint>> endpoints(Object raw) {
    List<Endpoint> endpoints = new ArrayList<>();
    for (String text : items(raw)) {
      switch (endpoint(text)) {
        case Valid<Endpoint>(Endpoint endpoint) -> endpoints.add(endpoint);
        case Invalid<Endpoint>(String reason, String remedy) -> {
          return new Invalid<>("'" + text + "' is " + reason, remedy);
        }
      }
    }
    return new Valid<>(List.copyOf(endpoints));
  }

  private static List<String> items(Object raw) {
    return texts(raw).stream()
        .flatMap(text -> LIST_ITEM.matcher(text).results())
        .map(MatchResult::group)
        .toList();
  }

  private static List<String> texts(Object raw) {
    if (raw instanceof List<?> list) {
      return list.stream().map(ValueParser::trimmed).filter(text -> !text.isEmpty()).toList();
    }
    String text = trimmed(raw);
    return text.isEmpty() ? List.of() : List.of(text.split("\\s+"));
  }

  private static String trimmed(Object raw) {
    return SURROUNDING.matcher(raw.toString()).replaceAll("");
  }

  /**
   * Returns the name of a character that is hard to see, such as {@code no-break space (U+00A0)}.
   */
  static String nameOf(int codePoint) {
    String name = Objects.requireNonNullElse(Character.getName(codePoint), "character");
    return String.format(Locale.ROOT, "%s (U+%04X)", name.toLowerCase(Locale.ROOT), codePoint);
  }
}
