// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser.substitute.java.util;

import java.nio.ByteBuffer;

/** A hexadecimal format with lowercase digits and no delimiters. */
public final class HexFormat {

  private static final HexFormat PLAIN = new HexFormat();

  private HexFormat() {}

  /** Returns the only supported format. */
  public static HexFormat of() {
    return PLAIN;
  }

  /** Formats each byte as two digits. */
  public String formatHex(byte[] bytes) {
    return formatHex(bytes, 0, bytes.length);
  }

  /** Formats each byte in a range as two digits. */
  public String formatHex(byte[] bytes, int from, int to) {
    StringBuilder text = new StringBuilder(2 * (to - from));
    for (int i = from; i < to; i++) {
      text.append(digit(bytes[i] >> 4)).append(digit(bytes[i]));
    }
    return text.toString();
  }

  /** Parses an even number of digits into bytes. */
  public byte[] parseHex(CharSequence text) {
    if (text.length() % 2 != 0) {
      throw new IllegalArgumentException("an odd number of digits: " + text.length());
    }
    byte[] bytes = new byte[text.length() / 2];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) ((value(text, 2 * i) << 4) | value(text, 2 * i + 1));
    }
    return bytes;
  }

  /** Formats a {@code long} as sixteen digits. */
  public String toHexDigits(long value) {
    return formatHex(ByteBuffer.allocate(Long.BYTES).putLong(value).array());
  }

  /** Formats a {@code char} as four digits. */
  public String toHexDigits(char value) {
    return formatHex(ByteBuffer.allocate(Character.BYTES).putChar(value).array());
  }

  private static char digit(int value) {
    return Character.forDigit(value & 0xf, 16);
  }

  private static int value(CharSequence text, int index) {
    int value = Character.digit(text.charAt(index), 16);
    if (value < 0) {
      throw new IllegalArgumentException("not a hexadecimal digit: " + text.charAt(index));
    }
    return value;
  }
}
