// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser.page;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Builds {@code data:} URLs, which embed a file's content. */
final class DataUrl {

  /**
   * The printable characters that do not need to be escaped, because they have no special meaning
   * in data URLs, in JSON or in HTML.
   */
  private static final String PLAIN = " !$'()*+,-./:;=?@[]^_`{|}~";

  private static final HexFormat DIGITS = HexFormat.of().withUpperCase();

  private DataUrl() {}

  static String of(String mediaType, String content) {
    StringBuilder url = new StringBuilder("data:").append(mediaType).append(',');
    for (byte each : content.getBytes(StandardCharsets.UTF_8)) {
      char character = (char) (each & 0xff);
      if (character < 0x80
          && (Character.isLetterOrDigit(character) || PLAIN.indexOf(character) >= 0)) {
        url.append(character);
      } else {
        url.append('%').append(DIGITS.toHexDigits(each));
      }
    }
    return url.toString();
  }
}
