// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.socket;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.time.Progress;
import dev.hearsay.pki.FailureText;
import dev.hearsay.socket.Frame.Signal;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * The wire format of {@link Frame}s. A frame consists of a type byte and a big-endian 32-bit
 * number. For a request, the number is the message count. For a message or an abort, it is the
 * length of the content that follows. For an open or ping frame, it is the protocol version minus
 * 1, and at most 255. Otherwise, it is 0.
 *
 * <p>The dialing side offers its highest version. The accepting side responds with the highest
 * version that it supports and that does not exceed the offer, or else with its lowest version.
 * This class implements only version 1.
 *
 * <p>One thread may read while another thread writes.
 */
final class FrameStream {

  private static final int OPEN = 'O';
  private static final int PING = 'P';
  private static final int KEEPALIVE = 'K';
  private static final int FINISH = 'F';
  private static final int MESSAGE = 'M';
  private static final int REQUEST = 'R';
  private static final int ABORT = 'A';

  /** Larger numbers are text, such as the start of an HTTP {@code POST} request. */
  private static final int MAX_VERSION_NUMBER = 255;

  /** Enough for the UTF-8 encoding of any {@link FailureText#oneLine} result. */
  private static final int MAX_REASON_BYTES = 1024;

  /** The maximum content of a TLS record. */
  private static final int BUFFER_BYTES = 16 * 1024;

  private final DataInputStream in;

  private final OutputStream out;

  FrameStream(Socket socket) throws IOException {
    in = new DataInputStream(socket.getInputStream());
    out = new BufferedOutputStream(socket.getOutputStream(), BUFFER_BYTES);
  }

  /** Buffers a frame until {@link #flush} is called or the buffer is full. */
  void write(Frame frame) throws IOException {
    switch (frame) {
      case Signal.OPEN -> write(OPEN, 0);
      case Signal.PING -> write(PING, 0);
      case Signal.KEEPALIVE -> write(KEEPALIVE, 0);
      case Signal.FINISH -> write(FINISH, 0);
      case Frame.Request(int messages) -> write(REQUEST, messages);
      case Frame.Message(Bytes encoded) -> write(MESSAGE, encoded);
      case Frame.Abort(String reason) -> write(ABORT, Bytes.utf8(FailureText.oneLine(reason)));
    }
  }

  private void write(int type, int number) throws IOException {
    out.write(ByteBuffer.allocate(1 + Integer.BYTES).put((byte) type).putInt(number).array());
  }

  /** Copies the content in pieces, so that a large message is not duplicated in memory. */
  private void write(int type, Bytes content) throws IOException {
    write(type, content.length());
    for (int at = 0; at < content.length(); at += BUFFER_BYTES) {
      out.write(content.slice(at, Math.min(BUFFER_BYTES, content.length() - at)).toArray());
    }
  }

  void flush() throws IOException {
    out.flush();
  }

  /** Decides whether the content of a message may be read. */
  interface Admission {
    void check(int messageBytes) throws ProtocolViolation;
  }

  /**
   * Waits for the next frame.
   *
   * @param progress receives the size of each piece of a large message, except for the last piece
   */
  Frame read(Admission admission, IntConsumer progress) throws IOException {
    int type = in.readUnsignedByte();
    int number = in.readInt();
    if (type == MESSAGE && number >= 0) {
      admission.check(number);
      return new Frame.Message(content(number, progress));
    }
    if (type == REQUEST && number > 0) {
      return new Frame.Request(number);
    }
    if (type == ABORT && number >= 0 && number <= MAX_REASON_BYTES) {
      return new Frame.Abort(piece(number).toUtf8());
    }
    return switch (number == 0 ? type : -1) {
      case OPEN -> Signal.OPEN;
      case PING -> Signal.PING;
      case KEEPALIVE -> Signal.KEEPALIVE;
      case FINISH -> Signal.FINISH;
      default -> throw new ProtocolViolation("the other side sent an invalid frame");
    };
  }

  /** Waits for the dialing side's first frame, which may offer any version. */
  Signal readOffer() throws IOException {
    return readFirst(true);
  }

  /** Waits for the accepting side's first frame, which must select version 1. */
  Signal readResponse() throws IOException {
    return readFirst(false);
  }

  private Signal readFirst(boolean anyVersion) throws IOException {
    int type = in.readUnsignedByte();

    int number = type == OPEN || type == PING ? in.readInt() : -1;
    if (number < 0 || number > MAX_VERSION_NUMBER) {
      throw new ProtocolViolation("the other side uses a different transport or TLS setting");
    }
    if (number > 0 && !anyVersion) {
      throw new ProtocolViolation(
          "the other side requires stream protocol version %s: upgrade this node"
              .formatted(number + 1));
    }
    return type == OPEN ? Signal.OPEN : Signal.PING;
  }

  /** Allocates memory as the bytes arrive, so that announcing a length costs this node little. */
  private Bytes content(int length, IntConsumer progress) throws IOException {
    List<Bytes> pieces = new ArrayList<>();
    int rest = length;
    for (; rest > Progress.STEP_BYTES; rest -= Progress.STEP_BYTES) {
      pieces.add(piece(Progress.STEP_BYTES));
      progress.accept(Progress.STEP_BYTES);
    }
    pieces.add(piece(rest));
    return pieces.size() == 1 ? pieces.getFirst() : Bytes.concat(pieces);
  }

  private Bytes piece(int length) throws IOException {
    byte[] piece = new byte[length];
    in.readFully(piece);
    return Bytes.wrap(piece);
  }

  /** Discards all input until the remote side closes the connection. */
  void drain() throws IOException {
    in.transferTo(OutputStream.nullOutputStream());
  }
}
