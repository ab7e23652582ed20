// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.support;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * A converter for sizes such as {@code 1024}, {@code 100KB} or {@code 2MiB}. Each command checks
 * the range itself.
 */
public final class ByteSizeConverter implements ITypeConverter<Integer> {
  private static final Pattern SIZE =
      Pattern.compile("([+-]?\\d{1,12}(?:\\.\\d{1,6})?)([A-Za-z]{0,3})");
  private static final Map<String, Integer> UNITS =
      Map.of("", 1, "b", 1, "kb", 1_000, "mb", 1_000_000, "kib", 1 << 10, "mib", 1 << 20);

  @Override
  public Integer convert(String text) {
    Matcher size = SIZE.matcher(text);
    Integer unit = size.matches() ? UNITS.get(size.group(2).toLowerCase(Locale.ROOT)) : null;
    if (unit == null) {
      throw new TypeConversionException(
          "'" + text + "' is not a size such as 1024, 100KB, 2MB or 2MiB");
    }
    try {
      return new BigDecimal(size.group(1)).multiply(BigDecimal.valueOf(unit)).intValueExact();
    } catch (ArithmeticException e) {
      throw new TypeConversionException(
          "'" + text + "' is not a whole number of bytes below 2 GiB");
    }
  }
}
