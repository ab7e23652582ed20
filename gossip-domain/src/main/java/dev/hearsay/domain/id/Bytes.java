// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.id;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * An immutable byte string with value equality.
 *
 * <p>An instance may be a view of a larger array, so that a message can be split into its parts
 * without copying. A view keeps the whole array in memory, so use {@link #compact()} for small
 * values that outlive their message.
 *
 * <p>Instances are ordered lexicographically by unsigned bytes, with a prefix sorting before the
 * longer string. This is how Fabric compares PKI-IDs.
 */
public final class Bytes implements Comparable<Bytes> {

  /** The empty byte string. */
  public static final Bytes EMPTY = new Bytes(new byte[0], 0, 0);

  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private static final long ODD = 0x9E3779B97F4A7C15L;

  /** The approximate number of bytes that a hash code covers. */
  private static final int MAX_HASHED_BYTES = 64 * 1024;

  private final byte[] array;
  private final int offset;
  private final int length;
  private int hash;

  private Bytes(byte[] array, int offset, int length) {
    this.array = array;
    this.offset = offset;
    this.length = length;
  }

  /** Returns a byte string that contains a copy of {@code source}. */
  public static Bytes copyOf(byte[] source) {
    return source.length == 0 ? EMPTY : new Bytes(source.clone(), 0, source.length);
  }

  /** Returns a view of {@code array}. The caller must not modify the array afterward. */
  public static Bytes wrap(byte[] array) {
    return wrap(array, 0, array.length);
  }

  /**
   * Returns a view of a range of {@code array}. The caller must not modify the array afterward.
   *
   * @throws IndexOutOfBoundsException if the range is out of bounds
   */
  public static Bytes wrap(byte[] array, int offset, int length) {
    java.util.Objects.checkFromIndexSize(offset, length, array.length);
    return length == 0 ? EMPTY : new Bytes(array, offset, length);
  }

  /** Returns the UTF-8 encoding of {@code text}. */
  public static Bytes utf8(String text) {
    return wrap(text.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Parses a hexadecimal string with two digits per byte.
   *
   * @throws IllegalArgumentException if {@code hex} is not hexadecimal
   */
  public static Bytes hex(String hex) {
    return wrap(HexFormat.of().parseHex(hex));
  }

  /** Concatenates the given byte strings into a new array. */
  public static Bytes concat(Collection<Bytes> pieces) {
    byte[] whole = new byte[pieces.stream().mapToInt(Bytes::length).reduce(0, Math::addExact)];
    int at = 0;
    for (Bytes piece : pieces) {
      System.arraycopy(piece.array, piece.offset, whole, at, piece.length);
      at += piece.length;
    }
    return wrap(whole);
  }

  /** Returns the number of bytes. */
  public int length() {
    return length;
  }

  /** Returns whether the length is 0. */
  public boolean isEmpty() {
    return length == 0;
  }

  /**
   * Returns the byte at {@code index}.
   *
   * @throws IndexOutOfBoundsException if the index is out of bounds
   */
  public byte at(int index) {
    return array[offset + java.util.Objects.checkIndex(index, length)];
  }

  /** Returns a view of a range of this byte string, without copying. */
  public Bytes slice(int from, int count) {
    java.util.Objects.checkFromIndexSize(from, count, length);
    return wrap(array, offset + from, count);
  }

  /**
   * Returns an equal value that does not retain a larger backing array. As an exception, the
   * backing array is kept if it is at most 1/16 larger than the value. This avoids copying a block
   * that makes up nearly all of its message.
   */
  public Bytes compact() {
    return array.length - length <= length / 16 ? this : wrap(toArray());
  }

  /** Returns a copy of the bytes in a new array. */
  public byte[] toArray() {
    return Arrays.copyOfRange(array, offset, offset + length);
  }

  /** Returns a read-only buffer over the bytes, without copying. */
  public ByteBuffer asByteBuffer() {
    return ByteBuffer.wrap(array, offset, length).slice().asReadOnlyBuffer();
  }

  /**
   * Passes the backing array and range to {@code visitor}, which must not modify or retain the
   * array.
   */
  public <R extends @Nullable Object> R read(Window<R> visitor) {
    return visitor.visit(array, offset, length);
  }

  /** A callback that reads a range of the backing array. */
  @FunctionalInterface
  public interface Window<R extends @Nullable Object> {
    /** Reads {@code length} bytes of {@code array}, starting at {@code offset}. */
    R visit(byte[] array, int offset, int length);
  }

  /** Returns the bytes decoded as UTF-8, with replacement characters for malformed sequences. */
  public String toUtf8() {
    return new String(array, offset, length, StandardCharsets.UTF_8);
  }

  /** Returns all bytes as a lowercase hexadecimal string. */
  public String toHex() {
    return HexFormat.of().formatHex(array, offset, offset + length);
  }

  @Override
  public int compareTo(Bytes other) {
    return Arrays.compareUnsigned(
        array, offset, offset + length, other.array, other.offset, other.offset + other.length);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return this == other
        || (other instanceof Bytes that
            && length == that.length
            && mayHaveHashOf(that)
            && Arrays.equals(
                array,
                offset,
                offset + length,
                that.array,
                that.offset,
                that.offset + that.length));
  }

  /**
   * Compares the cached hash codes, if both have been computed, as a shortcut before comparing the
   * bytes. Each {@code hash} field is read only once, because another thread may set it between two
   * reads.
   */
  private boolean mayHaveHashOf(Bytes that) {
    int own = hash;
    int other = that.hash;
    return own == other || own == 0 || other == 0;
  }

  @Override
  public int hashCode() {
    int h = hash;
    if (h == 0) {
      h = computeHash();
      hash = h;
    }
    return h;
  }

  /**
   * Computes the hash code eight bytes at a time. Speed matters because every received message is
   * hashed, so most of a large block is skipped.
   */
  private int computeHash() {
    long sum = length;
    int end = offset + length;
    int at = offset;
    int stride = Long.BYTES * (1 + length / MAX_HASHED_BYTES);
    for (; end - at >= stride; at += stride) {
      sum = mix(sum, (long) LONGS.get(array, at));
    }
    for (; at < end; at++) {
      sum = mix(sum, array[at]);
    }
    return Long.hashCode(sum);
  }

  private static long mix(long sum, long next) {
    long mixed = (sum ^ next) * ODD;
    return mixed ^ (mixed >>> 32);
  }

  /**
   * Returns a string for logging that contains the length and, in hexadecimal, the first eight
   * bytes.
   */
  @Override
  public String toString() {
    return length <= 8
        ? toHex()
        : HexFormat.of().formatHex(array, offset, offset + 8) + "…(" + length + ")";
  }
}
