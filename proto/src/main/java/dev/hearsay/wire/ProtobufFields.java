// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire;

import com.google.protobuf.WireFormat;
import dev.hearsay.domain.id.Bytes;
import java.util.Optional;

/**
 * A cursor over the fields of a serialized protobuf message. Unlike a generated class, it allocates
 * nothing for the fields that it passes and throws nothing for malformed bytes, so its cost does
 * not depend on what a sender put into the message.
 */
final class ProtobufFields {

  /** The number of a group and of every field inside it. No schema of Fabric uses groups. */
  private static final int IN_GROUP = 0;

  private final Bytes message;
  private int limit;
  private boolean malformed;
  private int openGroups;

  private int begin;
  private int end;
  private int number;
  private int wireType;

  /** The value of the current field if it is a varint, or its length if it has one. */
  private long varint;

  /** Creates a cursor that is positioned before the first field. */
  ProtobufFields(Bytes message) {
    this.message = message;
    this.limit = message.length();
  }

  /**
   * Returns the value of a length-delimited field that is not repeated. As in protobuf, the last
   * occurrence wins. Fields after a malformed one are ignored.
   *
   * @return empty if the message has no such field
   */
  static Bytes value(Bytes message, int number) {
    ProtobufFields fields = new ProtobufFields(message);
    int length = 0;
    int end = 0;
    while (fields.next(number)) {
      length = fields.length();
      end = fields.end;
    }
    return message.slice(end - length, length);
  }

  /**
   * Returns the value of a length-delimited field in a nested message, in the same way as {@link
   * #value(Bytes, int)}. As in protobuf, several occurrences of the nested message are merged.
   *
   * @return empty if the message or the nested message is malformed
   */
  static Optional<Bytes> nestedValue(Bytes message, int outerNumber, int number) {
    ProtobufFields outer = new ProtobufFields(message);
    ProtobufFields inner = new ProtobufFields(message);
    int length = 0;
    int end = 0;
    while (!inner.malformed && outer.next(outerNumber)) {
      inner.end = outer.end - outer.length();
      inner.limit = outer.end;
      while (inner.next(number)) {
        length = inner.length();
        end = inner.end;
      }
    }
    return outer.malformed || inner.malformed
        ? Optional.empty()
        : Optional.of(message.slice(end - length, length));
  }

  /** Returns the value of a varint field, in the same way as {@link #value(Bytes, int)}; or 0. */
  static long varint(Bytes message, int number) {
    ProtobufFields fields = new ProtobufFields(message);
    long last = 0;
    while (fields.next()) {
      if (fields.isVarint(number)) {
        last = fields.varint;
      }
    }
    return last;
  }

  /** Whether the bytes are a sequence of complete fields. Nested messages are not examined. */
  static boolean isWellFormed(Bytes message) {
    ProtobufFields fields = new ProtobufFields(message);
    while (fields.next()) {
      // only the end matters
    }
    return !fields.malformed;
  }

  /** Moves to the next field. Returns false at the end of the message or at a malformed field. */
  boolean next() {
    begin = end;
    if (malformed || end == limit) {
      malformed |= openGroups > 0;
      return false;
    }
    long tag = readVarint();
    malformed |= tag < 1 << 3 || tag > 0xffff_ffffL;
    wireType = WireFormat.getTagWireType((int) tag);
    number =
        openGroups > 0 || wireType == WireFormat.WIRETYPE_START_GROUP
            ? IN_GROUP
            : WireFormat.getTagFieldNumber((int) tag);
    switch (wireType) {
      case WireFormat.WIRETYPE_VARINT -> varint = readVarint();
      case WireFormat.WIRETYPE_LENGTH_DELIMITED -> {
        varint = readVarint();
        skip(varint);
      }
      case WireFormat.WIRETYPE_FIXED32 -> skip(Integer.BYTES);
      case WireFormat.WIRETYPE_FIXED64 -> skip(Long.BYTES);
      case WireFormat.WIRETYPE_START_GROUP -> openGroups++;
      case WireFormat.WIRETYPE_END_GROUP -> malformed |= --openGroups < 0;
      default -> malformed = true;
    }
    return !malformed;
  }

  /** Moves to the next length-delimited field that has this number; false if there is none. */
  boolean next(int wanted) {
    while (next()) {
      if (isLengthDelimited(wanted)) {
        return true;
      }
    }
    return false;
  }

  private long readVarint() {
    long value = 0;
    for (int shift = 0; shift < Long.SIZE && end < limit; shift += 7) {
      byte next = message.at(end++);
      value |= (next & 0x7fL) << shift;
      if (next >= 0) {
        return value;
      }
    }
    malformed = true;
    return 0;
  }

  private void skip(long bytes) {
    if (bytes < 0 || bytes > limit - end) {
      malformed = true;
    } else {
      end += (int) bytes;
    }
  }

  /** Whether {@link #next} stopped at a malformed field and not at the end of the message. */
  boolean isMalformed() {
    return malformed;
  }

  /** The number of the current field; 0 for a group and its contents. */
  int number() {
    return number;
  }

  /** The number of groups that have begun and not ended. */
  int openGroups() {
    return openGroups;
  }

  /** The wire type of the current field: a constant of {@link WireFormat}. */
  int wireType() {
    return wireType;
  }

  /** Whether the current field is a message, string, or byte string with this number. */
  boolean isLengthDelimited(int wanted) {
    return number == wanted && wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED;
  }

  /** Whether the current field is a varint with this number. */
  boolean isVarint(int wanted) {
    return number == wanted && wireType == WireFormat.WIRETYPE_VARINT;
  }

  /** The value of the current field, which must be a varint. */
  long varint() {
    return varint;
  }

  /** The length of the current field's value, which must be length-delimited. */
  int length() {
    return (int) varint;
  }

  /** A view of the current field's value, which must be length-delimited. */
  Bytes value() {
    return message.slice(end - length(), length());
  }

  /** The offset of the current field's tag in the message. */
  int begin() {
    return begin;
  }

  /** The offset at which the next field begins. */
  int end() {
    return end;
  }
}
