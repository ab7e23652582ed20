// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.wire.der.Der;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Encoders for the ASN.1 values that certificates and CRLs need in addition to {@link Der}. */
final class Asn1 {

  static final byte[] TRUE = {1, 1, -1};

  private static final int OBJECT_IDENTIFIER = 0x06;
  private static final int UTF8_STRING = 0x0c;
  private static final int UTC_TIME = 0x17;
  private static final int GENERALIZED_TIME = 0x18;
  private static final int SET = 0x31;

  private static final Pattern DOTTED = Pattern.compile("[0-2](?:\\.[0-9]{1,18})++");

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMddHHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private Asn1() {}

  static byte[] sequence(byte[]... elements) {
    return Der.constructed(Der.SEQUENCE, List.of(elements));
  }

  static byte[] set(Stream<byte[]> elements) {
    return Der.constructed(SET, elements.sorted(Arrays::compareUnsigned).toList());
  }

  /** Encodes a constructed value with the context-specific tag {@code [number]}. */
  static byte[] tagged(int number, byte[]... elements) {
    return Der.constructed(0xa0 | number, List.of(elements));
  }

  /** Encodes a primitive value with the context-specific tag {@code [number]}. */
  static byte[] implicit(int number, byte[] content) {
    return Der.primitive(0x80 | number, content);
  }

  static byte[] integer(long number) {
    return Der.integer(BigInteger.valueOf(number));
  }

  static byte[] text(String text) {
    return Der.primitive(UTF8_STRING, Bytes.utf8(text).toArray());
  }

  /** Encodes a time as RFC 5280 requires, which is with a two-digit year until 2049. */
  static byte[] time(Instant time) {
    Bytes digits = Bytes.utf8(TIME.format(time));
    return time.atOffset(ZoneOffset.UTC).getYear() < 2050
        ? Der.primitive(UTC_TIME, digits.slice(2, digits.length() - 2).toArray())
        : Der.primitive(GENERALIZED_TIME, digits.toArray());
  }

  /** Encodes an object identifier, such as {@code 2.5.4.3}. */
  static byte[] identifier(String dotted) {
    if (!DOTTED.matcher(dotted).matches()) {
      throw new IllegalArgumentException(
          "'" + dotted + "' is not an object identifier, such as 1.3.101.113");
    }
    long[] arcs = Stream.of(dotted.split("\\.", -1)).mapToLong(Long::parseLong).toArray();
    arcs[1] += 40 * arcs[0];
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    for (int i = 1; i < arcs.length; i++) {
      for (int shift = 56; shift > 0; shift -= 7) {
        if (arcs[i] >>> shift != 0) {
          content.write((int) (arcs[i] >>> shift) | 0x80);
        }
      }
      content.write((int) arcs[i] & 0x7f);
    }
    return Der.primitive(OBJECT_IDENTIFIER, content.toByteArray());
  }
}
