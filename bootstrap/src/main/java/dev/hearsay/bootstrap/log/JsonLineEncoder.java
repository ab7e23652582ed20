// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.log;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.encoder.EncoderBase;
import com.fasterxml.jackson.jr.ob.JSON;
import dev.hearsay.domain.limit.PrintableText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * Writes each event as a single-line JSON object. The field names match those of Fabric peers, so a
 * log collector can use one rule for both.
 */
final class JsonLineEncoder extends EncoderBase<ILoggingEvent> {
  private static final int MICROS = 6;

  @Override
  public byte[] encode(ILoggingEvent event) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("level", event.getLevel().toString().toLowerCase(Locale.ROOT));
    fields.put("ts", seconds(event.getInstant()));
    fields.put("name", event.getLoggerName());
    fields.put("msg", PrintableText.oneLine(event.getFormattedMessage()));
    if (event.getThrowableProxy() != null) {
      String trace = ThrowableProxyUtil.asString(event.getThrowableProxy());
      fields.put("stacktrace", PrintableText.multiline(trace));
    }
    try {
      return (JSON.std.asString(fields) + "\n").getBytes(StandardCharsets.UTF_8);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  private static BigDecimal seconds(Instant time) {
    long micros = time.getEpochSecond() * 1_000_000 + time.getNano() / 1_000;
    return BigDecimal.valueOf(micros, MICROS);
  }

  @Override
  public byte[] headerBytes() {
    return new byte[0];
  }

  @Override
  public byte[] footerBytes() {
    return new byte[0];
  }
}
