// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire;

import com.google.protobuf.WireFormat;
import dev.hearsay.domain.id.Bytes;
import java.util.Optional;

/**
 * A cursor over the fields of a serialized protobuf message. Unlike a generated class, it does not
 * allocate memory for the fields that it skips and does not throw on malformed bytes, so its cost
 * does not depend on what the sender put in the message.
 */
final class ProtobufFields {

  /**
   * The field number reported for a group and every field inside it. Fabric's schemas do not use
   * groups.
   */
  private static final int IN_GROUP = 0;

  private final Bytes message;
  private int limit;
  private boolean malformed;
  private int openGroups;

  private int begin;
  private int end;
  private int number;
  private int wireType;

  /** The current field's value if it is a varint, or its length if it is length-delimited. */
  private long varint;

  /** Creates a cursor that is positioned before the first field. */
  ProtobufFields(Bytes message) {
    this.message = message;
    this.limit = message.length();
  }

  /**
   * Returns the value of a non-repeated, length-delimited field. As in protobuf, the last
   * occurrence wins. Fields that follow a malformed field are ignored.
   *
   * @return the value, or empty bytes if the field is absent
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
   * Returns the value of a length-delimited field in a nested message, following the rules of
   * {@link #value(Bytes, int)}. As in protobuf, multiple occurrences of the nested message are
   * merged.
   *
   * @return the value, or empty if the outer or the nested message is malformed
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

  /**
   * Returns the value of a varint field, following the rules of {@link #value(Bytes, int)}, or 0 if
   * the field is absent.
   */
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

  /**
   * Returns whether the bytes are a sequence of complete fields. Nested messages are not examined.
   */
  static boolean isWellFormed(Bytes message) {
    ProtobufFields fields = new ProtobufFields(message);
    while (fields.next()) {
      // Skip to the end; only the final state matters.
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

  /**
   * Moves to the next length-delimited field with the given number. Returns false if there is none.
   */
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

  /**
   * Returns whether {@link #next} stopped at a malformed field rather than at the end of the
   * message.
   */
  boolean isMalformed() {
    return malformed;
  }

  /** Returns the current field's number, or 0 for a group and its contents. */
  int number() {
    return number;
  }

  /** Returns the number of groups that have been opened but not closed. */
  int openGroups() {
    return openGroups;
  }

  /** Returns the current field's wire type as a {@link WireFormat} constant. */
  int wireType() {
    return wireType;
  }

  /**
   * Returns whether the current field is a message, string or byte string with the given number.
   */
  boolean isLengthDelimited(int wanted) {
    return number == wanted && wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED;
  }

  /** Returns whether the current field is a varint with the given number. */
  boolean isVarint(int wanted) {
    return number == wanted && wireType == WireFormat.WIRETYPE_VARINT;
  }

  /** Returns the length of the current field, which must be length-delimited. */
  int length() {
    return (int) varint;
  }

  /** Returns a view of the value of the current field, which must be length-delimited. */
  Bytes value() {
    return message.slice(end - length(), length());
  }

  /** Returns the offset of the current field's tag in the message. */
  int begin() {
    return begin;
  }

  /** Returns the offset at which the next field begins. */
  int end() {
    return end;
  }
}
