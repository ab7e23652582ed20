// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.support;

import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** A converter for command-line durations, which use the same format as configuration files. */
public final class DurationConverter implements ITypeConverter<Duration> {

  @Override
  public Duration convert(String text) {
    return GoDuration.parse(text)
        .orElseThrow(() ->
            new TypeConversionException(
                "'" + text + "' is not a duration such as 90s, 1500ms or 5m"));
  }
}
