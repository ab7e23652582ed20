// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.ed25519;

import dev.hearsay.domain.id.Bytes;
import java.io.ByteArrayOutputStream;
import java.util.stream.Stream;

/**
 * The fields of a message in the format of Protocol Buffers, by their numbers: enough of it to read
 * Fabric's identities, organizations and blocks without a library.
 *
 * <p>Fields of a fixed size are rejected. Each lookup reads the message again, so the memory in use
 * does not depend on the number of fields.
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
   * Reads a message. The bytes in its fields are windows on it.
   *
   * @throws MalformedMessageException if it is malformed
   */
  static Fields of(Bytes message) throws MalformedMessageException {
    for (Cursor cursor = new Cursor(message); cursor.hasNext(); ) {
      cursor.next();
    }
    return new Fields(message);
  }

  /** The bytes are not a message in this format. */
  static final class MalformedMessageException extends Exception {
    private static final long serialVersionUID = 1L;

    MalformedMessageException(String reason) {
      super(reason);
    }
  }

  /** Moves through the fields of a message without allocating memory. */
  private static final class Cursor {
    private final Bytes message;
    private int position;
    private long tag;

    /** The number in the current field, or the length of its bytes. */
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
        throw new MalformedMessageException("a field of another kind");
      }
    }

    /** Moves to the next occurrence of a field in a well-formed message; false if there is none. */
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
        throw new IllegalStateException("the message was checked before", e);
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
      throw new MalformedMessageException("a number does not end");
    }
  }

  /** A number; 0 if it is absent. The last one counts. */
  long number(int field) {
    long last = 0;
    for (Cursor cursor = new Cursor(message); cursor.find(field, VARINT); ) {
      last = cursor.value;
    }
    return last;
  }

  /** A text or a message; empty if it is absent. The last one counts. */
  Bytes bytes(int field) {
    int end = 0;
    int length = 0;
    for (Cursor cursor = new Cursor(message); cursor.find(field, BYTES); ) {
      end = cursor.position;
      length = (int) cursor.value;
    }
    return message.slice(end - length, length);
  }

  /** All texts or messages of a repeated field, which are read as the stream is consumed. */
  Stream<Bytes> all(int field) {
    Cursor cursor = new Cursor(message);
    return Stream.iterate(cursor, at -> at.find(field, BYTES), at -> at).map(Cursor::bytes);
  }

  /**
   * The fields of a message in this one.
   *
   * @throws MalformedMessageException if it is malformed
   */
  Fields message(int field) throws MalformedMessageException {
    return of(bytes(field));
  }

  /** Writes a message with the fields 1, 2 and so on, which are texts or messages. */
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
