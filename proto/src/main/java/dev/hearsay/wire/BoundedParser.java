// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;

/**
 * A parser that turns untrusted bytes into generated protobuf classes within a memory budget.
 * Hearsay calls protobuf's parsers only through this class.
 *
 * <p>An empty element takes two bytes on the wire but a hundred times as much on the heap. This
 * parser therefore first walks the fields without creating objects. It rejects the input if the
 * objects would need more than {@value #BUDGET_PER_BYTE} times the input size plus 4 MiB. Fabric
 * nests serialized messages in byte fields. To make the outer and nested messages share one budget,
 * parse all of them with the same instance.
 *
 * <p>The byte fields of a parsed message are views of the input, so the input must never change.
 * Not thread-safe.
 */
@InternalApi
public final class BoundedParser {
  private static final int BUDGET_PER_BYTE = 4;

  /**
   * The fixed part of the budget. It is large enough for dense but legitimate messages, such as a
   * request for 10,000 private data entries.
   */
  private static final long BASE_BUDGET = 4 << 20;

  // These estimates are in bytes. They include builders, lists and the domain object created from a
  // field.
  private static final int MESSAGE_COST = 208;
  private static final int VALUE_COST = 96;
  private static final int UNKNOWN_FIELD_COST = 512;
  private static final int EXCEPTION_COST = 8192;

  /**
   * A long string is copied several times: during decoding, and again into any error message that
   * quotes it.
   */
  private static final int TEXT_COST_PER_BYTE = 8;

  private static final int SHORT_TEXT_BYTES = 64;

  /**
   * Input up to this size cannot exceed the budget, because every field takes at least two bytes.
   */
  private static final long ALWAYS_AFFORDABLE_BYTES = 2 * BASE_BUDGET / MESSAGE_COST;

  /** The same nesting limit as protobuf's. */
  private static final int MAX_DEPTH = 100;

  private static final int MAP_VALUE = 2;

  private final boolean keepsUnknownFields;
  private long budget;
  private int fieldsLeft = ProtobufCodec.MAX_PARTS;

  private BoundedParser(Bytes input, boolean keepsUnknownFields) {
    this.keepsUnknownFields = keepsUnknownFields;
    this.budget = BASE_BUDGET + (long) BUDGET_PER_BYTE * input.length();
  }

  /** Creates a parser for {@code input} and the messages nested in it. It drops unknown fields. */
  public static BoundedParser of(Bytes input) {
    return new BoundedParser(input, false);
  }

  /**
   * Creates a parser like {@link #of}, except that it keeps unknown fields and charges them to the
   * budget.
   */
  public static BoundedParser keepingUnknownFields(Bytes input) {
    return new BoundedParser(input, true);
  }

  /**
   * Parses one message with its own budget, dropping unknown fields.
   *
   * @param type the default instance of the message class
   * @throws InvalidProtocolBufferException in the same cases as {@link #parse(Message, Bytes)}
   */
  public static <M extends Message> M parseAlone(M type, Bytes input)
      throws InvalidProtocolBufferException {
    return input.length() <= ALWAYS_AFFORDABLE_BYTES
        ? of(input).build(type, input)
        : of(input).parse(type, input);
  }

  /**
   * Parses the input or a part of it.
   *
   * @param type the default instance of the message class
   * @throws TooManyFieldsException if the budget is exhausted
   * @throws InvalidProtocolBufferException if the bytes are not exactly one message of this type
   */
  public <M extends Message> M parse(M type, Bytes bytes) throws InvalidProtocolBufferException {
    try {
      payFor(type, bytes);
      return build(type, bytes);
    } catch (InvalidProtocolBufferException rejected) {
      // Charge the exception's memory to the budget, because some callers keep parsing after a
      // malformed part.
      budget -= EXCEPTION_COST;
      throw rejected;
    }
  }

  /** Parses a byte field of a message that this parser returned; see {@link #parse}. */
  public <M extends Message> M parse(M type, ByteString bytes)
      throws InvalidProtocolBufferException {
    return parse(type, ZeroCopy.toBytes(bytes));
  }

  /**
   * Charges the budget for memory that the caller allocates as a result of the input.
   *
   * @throws TooManyFieldsException if the budget is exhausted
   */
  public void spend(long bytes) throws TooManyFieldsException {
    budget -= bytes;
    if (budget < 0) {
      throw new TooManyFieldsException("its fields would need too much memory for its size");
    }
  }

  /** The browser build replaces this method by name, so that it needs no descriptors. */
  private void payFor(Message type, Bytes bytes) throws InvalidProtocolBufferException {
    payForMessage(type.getDescriptorForType(), bytes, 0);
  }

  private void payForMessage(Descriptor type, Bytes bytes, int depth)
      throws InvalidProtocolBufferException {
    requireDepth(depth);
    spend(MESSAGE_COST);
    ProtobufFields fields = new ProtobufFields(bytes);
    boolean isMapEntry = type.getOptions().getMapEntry();
    int values = 0;
    while (fields.next()) {
      requireDepth(depth + fields.openGroups());
      // Protobuf would copy a map entry's value again for each repetition of the value field.
      if (isMapEntry && fields.isLengthDelimited(MAP_VALUE) && ++values > 1) {
        throw new InvalidProtocolBufferException("a map entry has more than one value");
      }
      payForField(type, fields, depth);
    }
    if (fields.isMalformed()) {
      throw new InvalidProtocolBufferException(
          "invalid field at byte " + fields.begin() + " of " + type.getName());
    }
  }

  private static void requireDepth(int depth) throws InvalidProtocolBufferException {
    if (depth > MAX_DEPTH) {
      throw new InvalidProtocolBufferException("messages are nested too deeply");
    }
  }

  private void payForField(Descriptor type, ProtobufFields current, int depth)
      throws InvalidProtocolBufferException {
    FieldDescriptor field = type.findFieldByNumber(current.number());
    if (field == null || field.getLiteType().getWireType() != current.wireType()) {
      // Skipped fields are not charged to the budget, because anyone who relays a message can add
      // such fields to the unsigned parts of the message.
      spend(keepsUnknownFields ? UNKNOWN_FIELD_COST : 0);
      return;
    }
    if (--fieldsLeft < 0) {
      throw new TooManyFieldsException("it has more than " + ProtobufCodec.MAX_PARTS + " fields");
    }
    switch (field.getJavaType()) {
      case MESSAGE -> payForMessage(field.getMessageType(), current.value(), depth + 1);
      case STRING ->
          spend(
              VALUE_COST + TEXT_COST_PER_BYTE * Math.max(0L, current.length() - SHORT_TEXT_BYTES));
      case BYTE_STRING -> spend(VALUE_COST);
      // Numbers are stored in the message itself, and the schema has no repeated numeric fields.
      case INT, LONG, FLOAT, DOUBLE, BOOLEAN, ENUM -> {}
    }
  }

  private <M extends Message> M build(M type, Bytes bytes) throws InvalidProtocolBufferException {
    @SuppressWarnings("unchecked") // A generated class returns a parser for exactly that class.
    Parser<M> parser = (Parser<M>) type.getParserForType();
    return ZeroCopy.parse(
        keepsUnknownFields ? parser : DiscardUnknownFieldsParser.wrap(parser),
        ZeroCopy.toByteString(bytes));
  }

  /** Thrown when the input may be valid protobuf, but parsing it would take too much memory. */
  public static final class TooManyFieldsException extends InvalidProtocolBufferException {
    private static final long serialVersionUID = 1L;

    private TooManyFieldsException(String reason) {
      super(reason);
    }
  }
}
