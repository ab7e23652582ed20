// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import dev.hearsay.domain.id.Bytes;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A Protocol Buffers message under construction. The contracts encode Fabric's messages with this
 * class, so that they impose no version of the protobuf library on the project under test.
 */
final class Protobuf {

  private static final int VARINT = 0;
  private static final int LENGTH_DELIMITED = 2;

  private final ByteArrayOutputStream encoded = new ByteArrayOutputStream();

  /** Appends a numeric field, unless the number is 0. */
  Protobuf number(int field, long value) {
    return value == 0 ? this : varint(field << 3 | VARINT).varint(value);
  }

  /** Appends a field of bytes, even if it is empty. */
  Protobuf bytes(int field, Bytes value) {
    varint(field << 3 | LENGTH_DELIMITED).varint(value.length());
    encoded.writeBytes(value.toArray());
    return this;
  }

  Protobuf text(int field, String value) {
    return bytes(field, Bytes.utf8(value));
  }

  Protobuf message(int field, Protobuf value) {
    return bytes(field, value.encode());
  }

  Protobuf repeated(int field, List<Bytes> values) {
    values.forEach(value -> bytes(field, value));
    return this;
  }

  Bytes encode() {
    return Bytes.wrap(encoded.toByteArray());
  }

  private Protobuf varint(long value) {
    long rest = value;
    while ((rest & ~0x7fL) != 0) {
      encoded.write((int) rest | 0x80);
      rest >>>= 7;
    }
    encoded.write((int) rest);
    return this;
  }

  /**
   * Changes every occurrence of a nested field in an encoded message. Returns an equal message if
   * the field is absent or the bytes are not a message.
   *
   * @param path the field numbers that lead to the field, outermost first
   */
  static Bytes change(Bytes message, List<Integer> path, UnaryOperator<Bytes> change) {
    if (path.isEmpty()) {
      return change.apply(message);
    }
    Protobuf changed = new Protobuf();
    ByteBuffer input = message.asByteBuffer();
    try {
      while (input.hasRemaining()) {
        long tag = readVarint(input);
        long value = readVarint(input);
        if ((tag & 7) == VARINT) {
          changed.varint(tag).varint(value);
        } else if ((tag & 7) == LENGTH_DELIMITED && value >= 0 && value <= input.remaining()) {
          byte[] content = new byte[(int) value];
          input.get(content);
          int field = (int) (tag >>> 3);
          changed.bytes(
              field,
              field == path.getFirst()
                  ? change(Bytes.wrap(content), path.subList(1, path.size()), change)
                  : Bytes.wrap(content));
        } else {
          return message;
        }
      }
    } catch (BufferUnderflowException truncated) {
      return message;
    }
    return changed.encode();
  }

  private static long readVarint(ByteBuffer input) {
    long value = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = input.get();
      value |= (next & 0x7fL) << shift;
      if (next >= 0) {
        return value;
      }
    }
  }
}
