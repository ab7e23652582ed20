// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.fuzz;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.wire.ZeroCopy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/** Builds serialized protobuf messages, especially those that are expensive to parse. */
final class Protobufs {
  private static final int KIB = 1 << 10;
  private static final int MIB = 1 << 20;

  /** A number that no schema uses. */
  private static final int UNKNOWN = 1000;

  /** Deep enough to reach every field once. Some schemas are recursive. */
  private static final int MAX_DEPTH = 6;

  /**
   * Numbers of fields in a message of one MiB. Each is slightly below what the parser accepts for
   * one kind of field, because an accepted message costs more than a rejected one.
   */
  private static final List<Integer> COUNTS = List.of(15_000, 20_000, 27_000, 40_000, 85_000);

  private static final Bytes SMALL_UNKNOWN_FIELDS = unknownFields(16_000);
  private static final Bytes LARGE_UNKNOWN_FIELDS = unknownFields(250_000);
  private static final Bytes LONG_TEXT = repeat(Bytes.utf8("中"), 300 * KIB);

  private Protobufs() {}

  /**
   * Passes expensive messages of a type to {@code action}, each with a description. Every field of
   * the type and of its nested messages is repeated or inflated in turn.
   */
  static void forEachExpensive(Message type, BiConsumer<String, Bytes> action) {
    visit(type.getDescriptorForType(), UnaryOperator.identity(), new ArrayList<>(), action);
  }

  private static void visit(
      Descriptor type,
      UnaryOperator<Bytes> enclose,
      List<Descriptor> enclosing,
      BiConsumer<String, Bytes> action) {
    String unknown = "unknown fields in " + type.getName();
    action.accept(unknown, enclose.apply(LARGE_UNKNOWN_FIELDS));
    action.accept(unknown + ", padded", padded(enclose.apply(SMALL_UNKNOWN_FIELDS)));
    enclosing.add(type);
    for (FieldDescriptor field : type.getFields()) {
      if (field.getLiteType().getWireType() == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
        inflate(field, enclose, action);
      }
      if (field.getJavaType() == JavaType.MESSAGE
          && enclosing.size() < MAX_DEPTH
          && !enclosing.contains(field.getMessageType())) {
        visit(
            field.getMessageType(),
            inner -> enclose.apply(field(field.getNumber(), inner)),
            enclosing,
            action);
      }
    }
    enclosing.removeLast();
  }

  private static void inflate(
      FieldDescriptor field, UnaryOperator<Bytes> enclose, BiConsumer<String, Bytes> action) {
    String name = field.getFullName();
    int number = field.getNumber();
    if (field.getJavaType() == JavaType.STRING) {
      action.accept("long text in " + name, enclose.apply(field(number, LONG_TEXT)));
    }
    // an empty byte field is a shared constant, which costs nothing
    Bytes value = field.getJavaType() == JavaType.MESSAGE ? Bytes.EMPTY : Bytes.utf8("x");
    Bytes element = field(number, value);
    action.accept("a MiB of " + name, enclose.apply(repeat(element, MIB / element.length())));
    if (field.isRepeated()) {
      action.accept("20,000 of " + name, enclose.apply(repeat(element, 20_000)));
      for (int count : COUNTS) {
        action.accept(
            count + " of " + name + ", padded", padded(enclose.apply(repeat(element, count))));
      }
    }
  }

  /** Adds an unknown field that makes the message about one MiB long, and so raises its budget. */
  static Bytes padded(Bytes message) {
    return concat(
        message, field(UNKNOWN, Bytes.wrap(new byte[Math.max(0, MIB - message.length())])));
  }

  /** Fields with different unknown numbers, each with the value 0. */
  static Bytes unknownFields(int count) {
    return write(out -> {
      for (int i = 0; i < count; i++) {
        out.writeUInt32(UNKNOWN + i, 0);
      }
    });
  }

  /** A length-delimited field. */
  static Bytes field(int number, Bytes value) {
    Bytes head =
        write(out -> {
          out.writeTag(number, WireFormat.WIRETYPE_LENGTH_DELIMITED);
          out.writeUInt32NoTag(value.length());
        });
    return concat(head, value);
  }

  /** A value inside nested length-delimited fields, whose numbers are given outermost first. */
  static Bytes nested(Bytes value, int... numbers) {
    Bytes nested = value;
    for (int i = numbers.length - 1; i >= 0; i--) {
      nested = field(numbers[i], nested);
    }
    return nested;
  }

  static Bytes repeat(Bytes unit, int count) {
    byte[] all = Arrays.copyOf(unit.toArray(), unit.length() * count);
    for (int filled = unit.length(); filled < all.length; filled *= 2) {
      System.arraycopy(all, 0, all, filled, Math.min(filled, all.length - filled));
    }
    return Bytes.wrap(all);
  }

  static Bytes concat(Bytes... parts) {
    ByteBuffer all = ByteBuffer.allocate(Arrays.stream(parts).mapToInt(Bytes::length).sum());
    Arrays.stream(parts).forEach(part -> all.put(part.asByteBuffer()));
    return Bytes.wrap(all.array());
  }

  static Bytes bytes(Message message) {
    return ZeroCopy.toBytes(message.toByteString());
  }

  private interface Writer {
    void writeTo(CodedOutputStream out) throws IOException;
  }

  private static Bytes write(Writer writer) {
    ByteString.Output bytes = ByteString.newOutput();
    CodedOutputStream out = CodedOutputStream.newInstance(bytes);
    try {
      writer.writeTo(out);
      out.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Bytes.wrap(bytes.toByteString().toByteArray());
  }
}
