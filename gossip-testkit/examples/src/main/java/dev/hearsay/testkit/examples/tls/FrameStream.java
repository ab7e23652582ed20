// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.tls;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.domain.port.MessageCodec;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A stream of frames on a TLS connection. One thread may send while another receives.
 *
 * <p>A frame consists of a one-byte type, a four-byte body length and the body. The body is the
 * encoded envelope for a message, a four-byte count for a request, or a UTF-8 reason for an abort.
 */
final class FrameStream {

  static final byte OPEN = 1;
  static final byte PING = 2;
  static final byte MESSAGE = 3;
  static final byte REQUEST = 4;
  static final byte FINISH = 5;
  static final byte ABORT = 6;

  private static final int MAX_REASON_BYTES = 1024;

  private final LinkInfo info;
  private final MessageCodec codec;
  private final DataInputStream in;
  private final DataOutputStream out;

  FrameStream(InputStream in, OutputStream out, LinkInfo info, MessageCodec codec) {
    this.info = info;
    this.codec = codec;
    this.in = new DataInputStream(new BufferedInputStream(in));
    this.out = new DataOutputStream(new BufferedOutputStream(out));
  }

  /** Returns the connection's certificate hashes and remote address. */
  LinkInfo info() {
    return info;
  }

  // ---- sending ---------------------------------------------------------------------------------

  void send(TlsFrame frame) throws IOException {
    switch (frame) {
      case TlsFrame.Open ignored -> send(OPEN);
      case TlsFrame.Ping ignored -> send(PING);
      case TlsFrame.Message(Envelope envelope) ->
          send(MESSAGE, codec.encodeEnvelope(envelope).toArray());
      case TlsFrame.Request(int messages) ->
          send(REQUEST, ByteBuffer.allocate(Integer.BYTES).putInt(messages).array());
      case TlsFrame.Finish ignored -> send(FINISH);
      case TlsFrame.Abort(String reason) -> send(ABORT, encodeReason(reason));
    }
  }

  private static byte[] encodeReason(String reason) {
    byte[] text = reason.getBytes(StandardCharsets.UTF_8);
    return Arrays.copyOf(text, Math.min(text.length, MAX_REASON_BYTES));
  }

  private void send(byte type, byte... body) throws IOException {
    out.writeByte(type);
    out.writeInt(body.length);
    out.write(body);
    out.flush();
  }

  // ---- receiving -------------------------------------------------------------------------------

  /**
   * Waits for the next frame.
   *
   * @param maxMessageBytes the size limit; a larger message is rejected before its body is read
   * @throws InvalidFrameException if the remote side sends an invalid frame
   * @throws IOException if the connection is closed
   */
  TlsFrame receive(int maxMessageBytes) throws IOException {
    int type = in.read();
    if (type < 0) {
      throw new EOFException("the other side closed the connection");
    }
    int length = in.readInt();
    return switch (type) {
      case OPEN -> withoutBody(new TlsFrame.Open(), length);
      case PING -> withoutBody(new TlsFrame.Ping(), length);
      case MESSAGE -> decodeMessage(length, maxMessageBytes);
      case REQUEST -> decodeRequest(length);
      case FINISH -> withoutBody(new TlsFrame.Finish(), length);
      case ABORT ->
          new TlsFrame.Abort(new String(body(length, MAX_REASON_BYTES), StandardCharsets.UTF_8));
      default -> throw new InvalidFrameException("unknown frame type " + type);
    };
  }

  private static TlsFrame withoutBody(TlsFrame frame, int length) throws InvalidFrameException {
    if (length != 0) {
      throw new InvalidFrameException(frame + " with a body of " + length + " bytes");
    }
    return frame;
  }

  private TlsFrame decodeMessage(int length, int maxBytes) throws IOException {
    if (length > maxBytes) {
      throw new InvalidFrameException(
          LinkEnd.OVERSIZED, "message of %s bytes; at most %s".formatted(length, maxBytes));
    }
    return switch (codec.decodeEnvelope(Bytes.wrap(body(length, maxBytes)))) {
      case Decoded.Value<Envelope>(Envelope envelope) -> new TlsFrame.Message(envelope);
      case Decoded.Failed<Envelope> failed -> throw new InvalidFrameException(failed.explanation());
    };
  }

  private TlsFrame decodeRequest(int length) throws IOException {
    byte[] body = body(length, Integer.BYTES);
    int messages = length == Integer.BYTES ? ByteBuffer.wrap(body).getInt() : 0;
    if (messages < 1) {
      throw new InvalidFrameException("request without a positive number of messages");
    }
    return new TlsFrame.Request(messages);
  }

  /**
   * Reads a frame body, allocating memory as the bytes arrive instead of trusting the announced
   * length.
   */
  private byte[] body(int length, int maxLength) throws IOException {
    if (length < 0 || length > maxLength) {
      throw new InvalidFrameException("frame with a body of " + length + " bytes");
    }
    byte[] body = in.readNBytes(length);
    if (body.length < length) {
      throw new EOFException("the connection closed in the middle of a frame");
    }
    return body;
  }
}
