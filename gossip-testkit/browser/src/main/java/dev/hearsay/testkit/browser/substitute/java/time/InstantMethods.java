// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser.substitute.java.time;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;

/**
 * Substitute methods for {@link Instant}, limited to years with fewer than ten digits. TeaVM's own
 * versions pull in all time zones and the month names of every language.
 */
public final class InstantMethods {

  private static final int SECONDS_PER_MINUTE = 60;

  private InstantMethods() {}

  /**
   * Formats an instant like {@code 2026-01-01T00:00:00Z}. A fraction of a second has three, six or
   * nine digits.
   */
  public static String toString(Instant self) {
    String text =
        LocalDateTime.ofEpochSecond(self.getEpochSecond(), self.getNano(), ZoneOffset.UTC)
            .toString();
    boolean hasSeconds = self.getEpochSecond() % SECONDS_PER_MINUTE != 0 || self.getNano() != 0;
    return text + (hasSeconds ? "Z" : ":00Z");
  }

  /** Parses the format that {@link #toString} produces. */
  public static Instant parse(CharSequence instant) {
    String text = instant.toString();
    int time = text.indexOf('T') + 1;
    int fraction = time + "00:00:00".length();
    String nanos = text.substring(fraction, text.length() - 1) + "000000000";
    return LocalDateTime.of(
            Integer.parseInt(text.substring(0, time - "-01-01T".length())),
            Integer.parseInt(text.substring(time - 6, time - 4)),
            Integer.parseInt(text.substring(time - 3, time - 1)),
            Integer.parseInt(text.substring(time, time + 2)),
            Integer.parseInt(text.substring(time + 3, time + 5)),
            Integer.parseInt(text.substring(time + 6, fraction)),
            Integer.parseInt(nanos.replace(".", "").substring(0, 9)))
        .toInstant(ZoneOffset.UTC);
  }
}
