// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.ed25519;

import dev.hearsay.domain.id.Bytes;
import java.io.ByteArrayOutputStream;
import java.util.stream.Stream;

/**
 * The fields of a Protocol Buffers message, accessed by number. This class implements just enough
 * of the format to read Fabric's identities, organizations and blocks without a library.
 *
 * <p>Fixed-size fields are rejected. Each lookup rescans the message, so memory use does not depend
 * on the number of fields.
 */
final class Fields {
  private static final int VARINT = 0;
  private static final int BYTES = 2;
  private static final int MAX_VARINT_BYTES = 10;

  private final Bytes message;

  private Fields(Bytes message) {
    this.message = message;
  }

  /**
   * Reads a message. The values of its byte fields are views of the message.
   *
   * @throws MalformedMessageException if the message is malformed
   */
  static Fields of(Bytes message) throws MalformedMessageException {
    for (Cursor cursor = new Cursor(message); cursor.hasNext(); ) {
      cursor.next();
    }
    return new Fields(message);
  }

  /** Thrown when the bytes are not a valid message. */
  static final class MalformedMessageException extends Exception {
    private static final long serialVersionUID = 1L;

    MalformedMessageException(String reason) {
      super(reason);
    }
  }

  /** A cursor that moves through a message's fields without allocating memory. */
  private static final class Cursor {
    private final Bytes message;
    private int position;
    private long tag;

    /** The current field's value if the field is numeric, or its length in bytes otherwise. */
    private long value;

    Cursor(Bytes message) {
      this.message = message;
    }

    boolean hasNext() {
      return position < message.length();
    }

    void next() throws MalformedMessageException {
      tag = readVarint();
      value = readVarint();
      if ((tag & 7) == BYTES) {
        if (value < 0 || value > message.length() - position) {
          throw new MalformedMessageException("a field is longer than its message");
        }
        position += (int) value;
      } else if ((tag & 7) != VARINT) {
        throw new MalformedMessageException("a field has an unsupported wire type");
      }
    }

    /**
     * Moves to the next occurrence of a field in a well-formed message. Returns false if there is
     * none.
     */
    boolean find(int field, int type) {
      try {
        while (hasNext()) {
          next();
          if (tag == ((long) field << 3 | type)) {
            return true;
          }
        }
        return false;
      } catch (MalformedMessageException e) {
        throw new IllegalStateException("the message has already been validated", e);
      }
    }

    Bytes bytes() {
      return message.slice(position - (int) value, (int) value);
    }

    private long readVarint() throws MalformedMessageException {
      long number = 0;
      for (int i = 0; i < MAX_VARINT_BYTES && hasNext(); i++) {
        byte next = message.at(position++);
        number |= (next & 0x7fL) << (7 * i);
        if (next >= 0) {
          return number;
        }
      }
      throw new MalformedMessageException("unterminated varint");
    }
  }

  /** Returns a numeric field, or 0 if it is absent. The last occurrence wins. */
  long number(int field) {
    long last = 0;
    for (Cursor cursor = new Cursor(message); cursor.find(field, VARINT); ) {
      last = cursor.value;
    }
    return last;
  }

  /**
   * Returns a string or message field, or empty bytes if it is absent. The last occurrence wins.
   */
  Bytes bytes(int field) {
    int end = 0;
    int length = 0;
    for (Cursor cursor = new Cursor(message); cursor.find(field, BYTES); ) {
      end = cursor.position;
      length = (int) cursor.value;
    }
    return message.slice(end - length, length);
  }

  /** Returns a lazy stream of all strings or messages in a repeated field. */
  Stream<Bytes> all(int field) {
    Cursor cursor = new Cursor(message);
    return Stream.iterate(cursor, at -> at.find(field, BYTES), at -> at).map(Cursor::bytes);
  }

  /**
   * Returns the fields of a nested message.
   *
   * @throws MalformedMessageException if the nested message is malformed
   */
  Fields message(int field) throws MalformedMessageException {
    return of(bytes(field));
  }

  /**
   * Returns a string or message field that may occur only once, or empty bytes if it is absent.
   * Other parsers merge the occurrences of a message, so they would see content that was ignored
   * here.
   *
   * @throws MalformedMessageException if the field is repeated
   */
  Bytes single(int field) throws MalformedMessageException {
    Cursor cursor = new Cursor(message);
    Bytes first = cursor.find(field, BYTES) ? cursor.bytes() : Bytes.EMPTY;
    if (cursor.find(field, BYTES)) {
      throw new MalformedMessageException("a field is repeated");
    }
    return first;
  }

  /** Writes a message that has the given strings or messages as fields 1, 2 and so on. */
  static Bytes write(Bytes... values) {
    ByteArrayOutputStream written = new ByteArrayOutputStream();
    for (int i = 0; i < values.length; i++) {
      written.write(((i + 1) << 3) | BYTES);
      int length = values[i].length();
      while (length > 0x7f) {
        written.write((length & 0x7f) | 0x80);
        length >>>= 7;
      }
      written.write(length);
      written.writeBytes(values[i].toArray());
    }
    return Bytes.wrap(written.toByteArray());
  }
}
