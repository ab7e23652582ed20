// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.der;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A strict DER reader and writer, for cases in which a general-purpose parser is too lenient or
 * does not preserve the original bytes.
 *
 * <p>Only single-byte tags and definite, minimally encoded lengths are accepted. Trailing bytes
 * after a value are rejected.
 */
@InternalApi
public final class Der {

  /** The tag of a SEQUENCE. */
  public static final int SEQUENCE = 0x30;

  /** The tag of a BIT STRING. */
  public static final int BIT_STRING = 0x03;

  /** The tag of an INTEGER. */
  public static final int INTEGER = 0x02;

  static final int OCTET_STRING = 0x04;

  /** A mask for the first byte of a tag. If all these bits are set, the tag is a multi-byte tag. */
  private static final int LONG_TAG = 0x1f;

  private static final int MAX_FIELDS = 16;

  private Der() {}

  /**
   * Splits a small constructed value into its elements, each of which includes its tag and length.
   * Use a {@link Reader} for lists of arbitrary length.
   *
   * @param tag the tag that the value must have
   * @return the elements, or an empty list if there are none, there are more than 16, or the
   *     encoding is invalid
   */
  public static List<byte[]> children(byte[] encoded, int tag) {
    return fields(Bytes.wrap(encoded), tag).stream().map(Bytes::toArray).toList();
  }

  /** Works like {@link #children}, but returns views of {@code encoded} instead of copies. */
  public static List<Bytes> fields(Bytes encoded, int tag) {
    List<Bytes> fields = new ArrayList<>();
    Reader reader = new Reader(encoded, tag);
    while (fields.size() < MAX_FIELDS && reader.hasNext()) {
      fields.add(reader.next());
    }
    return reader.isComplete() ? fields : List.of();
  }

  /** An iterator over the elements of a constructed value. It does not copy the elements. */
  public static final class Reader {
    private final Bytes encoded;
    private int at;

    /** Creates a reader for {@code encoded}, which must be exactly one value with the given tag. */
    public Reader(Bytes encoded, int tag) {
      this.encoded = encoded;
      this.at = isValue(encoded, tag) ? startOfContent(encoded, 0) : -1;
    }

    /** Returns whether a well-formed element follows. */
    public boolean hasNext() {
      return at >= 0 && endOfElement(encoded, at, encoded.length()) >= 0;
    }

    /**
     * Returns the next element, including its tag and length. Call this only if {@link #hasNext}
     * returns true.
     */
    public Bytes next() {
      int start = at;
      at = endOfElement(encoded, start, encoded.length());
      return encoded.slice(start, at - start);
    }

    /** Returns whether the value was well-formed and all its elements have been read. */
    public boolean isComplete() {
      return at == encoded.length();
    }

    /** Returns the offset of the next element, for {@link Der#elementAt}. */
    public int offset() {
      return at;
    }
  }

  /** Returns the value with which {@code bytes} begin, or empty bytes if there is none. */
  public static Bytes firstValue(Bytes bytes) {
    return bytes.slice(0, Math.max(0, endOfElement(bytes, 0, bytes.length())));
  }

  /** Returns the element that a {@link Reader} of {@code encoded} has found at an offset. */
  public static Bytes elementAt(Bytes encoded, int offset) {
    return encoded.slice(offset, endOfElement(encoded, offset, encoded.length()) - offset);
  }

  /**
   * Returns the content of a value, or empty if {@code encoded} is not exactly one value with the
   * given tag.
   */
  public static Optional<byte[]> content(byte[] encoded, int tag) {
    Bytes value = Bytes.wrap(encoded);
    return isValue(value, tag)
        ? Optional.of(Arrays.copyOfRange(encoded, startOfContent(value, 0), encoded.length))
        : Optional.empty();
  }

  private static boolean isValue(Bytes encoded, int tag) {
    return endOfElement(encoded, 0, encoded.length()) == encoded.length()
        && (encoded.at(0) & 0xff) == tag;
  }

  /**
   * Returns the end offset of the element at {@code at}, or -1 if it is malformed or extends beyond
   * {@code limit}.
   */
  static int endOfElement(Bytes bytes, int at, int limit) {
    int lengthAt = at + 1;
    if (lengthAt >= limit || (bytes.at(at) & LONG_TAG) == LONG_TAG) {
      return -1;
    }
    int lengthOfLength = lengthOfLength(bytes, lengthAt);
    if (lengthOfLength > 4 || lengthAt + lengthOfLength > limit) {
      return -1;
    }
    int length = length(bytes, lengthAt, lengthOfLength);
    long end = (long) lengthAt + lengthOfLength + length;
    return length < 0 || end > limit ? -1 : (int) end;
  }

  /** Returns the offset of the content of the well-formed element at {@code at}. */
  static int startOfContent(Bytes bytes, int at) {
    return at + 1 + lengthOfLength(bytes, at + 1);
  }

  private static int lengthOfLength(Bytes bytes, int at) {
    int first = bytes.at(at) & 0xff;
    return first < 0x80 ? 1 : 1 + (first & 0x7f);
  }

  /** Returns the length encoded at {@code at}, or -1 if the encoding is not minimal. */
  private static int length(Bytes bytes, int at, int lengthOfLength) {
    if (lengthOfLength == 1) {
      return bytes.at(at) < 0 ? -1 : bytes.at(at);
    }
    int length = 0;
    for (int i = 1; i < lengthOfLength; i++) {
      length = length << 8 | (bytes.at(at + i) & 0xff);
    }
    boolean minimal = length >= 0x80 && bytes.at(at + 1) != 0;
    return minimal ? length : -1;
  }

  /** Decodes an INTEGER, or returns empty if it is not positive or not minimally encoded. */
  public static Optional<BigInteger> positiveInteger(byte[] encoded) {
    return content(encoded, INTEGER)
        .filter(Der::isMinimal)
        .map(BigInteger::new)
        .filter(number -> number.signum() > 0);
  }

  private static boolean isMinimal(byte[] number) {
    return number.length == 1
        || (number.length > 1
            && !(number[0] == 0 && number[1] >= 0)
            && !(number[0] == -1 && number[1] < 0));
  }

  /** Encodes an INTEGER. */
  public static byte[] integer(BigInteger number) {
    return primitive(INTEGER, number.toByteArray());
  }

  /** Encodes an OCTET STRING. */
  public static byte[] octetString(byte[] bytes) {
    return primitive(OCTET_STRING, bytes);
  }

  /** Encodes a BIT STRING without unused bits. */
  public static byte[] bitString(byte[] bytes) {
    byte[] content = new byte[bytes.length + 1];
    System.arraycopy(bytes, 0, content, 1, bytes.length);
    return primitive(BIT_STRING, content);
  }

  /** Encodes a constructed value from its elements. */
  public static byte[] constructed(int tag, List<byte[]> elements) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    elements.forEach(content::writeBytes);
    return primitive(tag, content.toByteArray());
  }

  /** Encodes a value from its tag and its content. */
  public static byte[] primitive(int tag, byte[] content) {
    byte[] length = encodeLength(content.length);
    return ByteBuffer.allocate(1 + length.length + content.length)
        .put((byte) tag)
        .put(length)
        .put(content)
        .array();
  }

  private static byte[] encodeLength(int length) {
    if (length < 0x80) {
      return new byte[] {(byte) length};
    }
    byte[] digits = BigInteger.valueOf(length).toByteArray();
    int from = digits[0] == 0 ? 1 : 0;
    int count = digits.length - from;
    return ByteBuffer.allocate(1 + count)
        .put((byte) (0x80 | count))
        .put(digits, from, count)
        .array();
  }
}
