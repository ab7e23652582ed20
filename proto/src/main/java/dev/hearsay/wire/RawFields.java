// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet.Field;
import dev.hearsay.domain.InternalApi;
import java.util.List;

/**
 * An encoder for protobuf messages that have no generated class. A message is the concatenation of
 * its fields.
 */
@InternalApi
public final class RawFields {

  private RawFields() {}

  /** Encodes a length-delimited field whose value is the concatenation of {@code parts}. */
  public static ByteString field(int number, ByteString... parts) {
    ByteString value = ByteString.copyFrom(List.of(parts));
    return Field.newBuilder().addLengthDelimited(value).build().toByteString(number);
  }

  /** Encodes a varint field, even if its value is 0. */
  public static ByteString varint(int number, long value) {
    return Field.newBuilder().addVarint(value).build().toByteString(number);
  }
}
