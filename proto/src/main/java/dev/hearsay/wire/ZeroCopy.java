// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire;

import com.google.protobuf.ByteOutput;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import dev.hearsay.domain.id.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * Zero-copy conversions between the domain's {@link Bytes} and protobuf's {@link ByteString}. The
 * argument and the result are views of the same array, which must never change.
 */
public final class ZeroCopy {

  private ZeroCopy() {}

  /** Returns a view of {@code bytes}. */
  public static ByteString toByteString(Bytes bytes) {
    return bytes.isEmpty() ? ByteString.EMPTY : bytes.read(UnsafeByteOperations::unsafeWrap);
  }

  static List<ByteString> toByteStrings(List<Bytes> list) {
    return list.stream().map(ZeroCopy::toByteString).toList();
  }

  /**
   * Returns a view of {@code string}, or a copy if the string is not backed by a single array.
   * Strings from {@link #parse} are never copied.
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
    // For a short list, creating a stream would cost more than all the rest of the work of
    // decoding the enclosing element.
    Bytes[] views = new Bytes[list.size()];
    Arrays.setAll(views, index -> toBytes(list.get(index)));
    return List.of(views);
  }

  /**
   * Parses a message whose byte fields are views of {@code bytes}. Limit the size of untrusted
   * input first, because a message can take a hundred times as much memory as its encoding.
   *
   * @throws InvalidProtocolBufferException if the bytes are not exactly one message of this type
   */
  public static <M> M parse(Parser<M> parser, ByteString bytes)
      throws InvalidProtocolBufferException {
    CodedInputStream input = bytes.newCodedInput();
    input.enableAliasing(true);
    M message = parser.parseFrom(input);
    input.checkLastTagWas(0);
    return message;
  }

  /**
   * An output that captures the array backing a byte string. It ignores chunks that are valid only
   * during the call.
   */
  private static final class BackingArray extends ByteOutput {
    private Bytes view = Bytes.EMPTY;

    @Override
    public void writeLazy(byte[] array, int offset, int length) {
      view = Bytes.wrap(array, offset, length);
    }

    @Override
    public void write(byte value) {}

    @Override
    public void write(byte[] array, int offset, int length) {}

    @Override
    public void write(ByteBuffer buffer) {}

    @Override
    public void writeLazy(ByteBuffer buffer) {}
  }
}
