// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire;

import com.google.protobuf.ByteOutput;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Conversions between the domain's {@link Bytes} and protobuf's {@link ByteString} that do not
 * copy: both become views of the same array, which must never change.
 */
@InternalApi
public final class ZeroCopy {

  private ZeroCopy() {}

  /** A view of {@code bytes}. */
  public static ByteString toByteString(Bytes bytes) {
    return bytes.isEmpty() ? ByteString.EMPTY : bytes.read(UnsafeByteOperations::unsafeWrap);
  }

  static List<ByteString> toByteStrings(List<Bytes> list) {
    return list.stream().map(ZeroCopy::toByteString).toList();
  }

  /**
   * A view of {@code string}. Copies if the string is not backed by one array; those from a {@link
   * BoundedParser} always are.
   */
  public static Bytes toBytes(ByteString string) {
    if (string.isEmpty()) {
      return Bytes.EMPTY;
    }
    BackingArray backing = new BackingArray();
    try {
      UnsafeByteOperations.unsafeWriteTo(string, backing);
    } catch (IOException e) {
      throw new UncheckedIOException("a byte string cannot fail to be read", e);
    }
    return backing.view.length() == string.size() ? backing.view : Bytes.wrap(string.toByteArray());
  }

  static List<Bytes> toBytes(List<ByteString> list) {
    // a stream would cost more than all the rest of an element that has such an empty list
    return list.isEmpty() ? List.of() : list.stream().map(ZeroCopy::toBytes).toList();
  }

  /**
   * Receives the array behind a byte string. Ignores chunks that are only valid during the call.
   */
  private static final class BackingArray extends ByteOutput {
    private Bytes view = Bytes.EMPTY;

    @Override
    public void writeLazy(byte[] array, int offset, int length) {
      view = Bytes.wrap(array, offset, length);
    }

    @Override
    public void write(byte value) {
      view = Bytes.EMPTY;
    }

    @Override
    public void write(byte[] array, int offset, int length) {
      view = Bytes.EMPTY;
    }

    @Override
    public void write(ByteBuffer buffer) {
      view = Bytes.EMPTY;
    }

    @Override
    public void writeLazy(ByteBuffer buffer) {
      view = Bytes.EMPTY;
    }
  }
}
