// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.socket;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.port.CommListener;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.net.GuardedListener;
import dev.hearsay.pki.FailureText;
import dev.hearsay.socket.Frame.Signal;
import java.io.IOException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * One link, from the dial until its connection is closed.
 *
 * <p>The node loop only changes the state and the queues. One thread receives frames and another
 * thread sends them, and neither holds the lock while it waits for the network. The listener is
 * called with the lock held, so the calls have the order that the port promises.
 *
 * <p>The side that ends a link sends a last frame and lets the remote side close the connection.
 * Closing first could reset the connection and destroy frames that have not been read yet.
 */
final class StreamLink {

  private enum State {
    /** There is no connection yet. */
    OPENING,
    /** The listener has been told that the link is up. */
    UP,
    /** The node has finished the link, and the outbox is being sent. */
    FINISHING,
    /** The finish frame has been sent. */
    FINISHED,
    /** The listener has been told that the link is down. */
    DOWN
  }

  private static final int KEEPALIVES_PER_TIMEOUT = 4;

  private final LinkId id;
  private final Session session;
  private final StreamSettings settings;
  private final MessageCodec codec;
  private final GuardedListener<CommListener> events;
  private final Runnable onDown;

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition sendable = lock.newCondition();
  private final Inbox inbox;
  private final Outbox outbox;
  private State state = State.OPENING;
  private boolean remoteFinished;

  /** Whether the node is waiting to be told that the link is writable. */
  private boolean full;

  /** The frame that remains to be sent after the link has gone down. */
  private @Nullable Frame lastFrame;

  /**
   * Creates a link that is not up yet.
   *
   * @param onDown called once, before the listener is told that the link is down
   */
  StreamLink(
      LinkId id,
      Session session,
      StreamSettings settings,
      MessageCodec codec,
      GuardedListener<CommListener> events,
      Runnable onDown) {
    this.id = id;
    this.session = session;
    this.settings = settings;
    this.codec = codec;
    this.events = events;
    this.onDown = onDown;
    this.inbox = new Inbox(settings);
    this.outbox = new Outbox(codec);
  }

  // ---- called by the node loop

  boolean write(Envelope envelope) {
    lock.lock();
    try {
      if (state != State.OPENING && state != State.UP) {
        return false;
      }
      outbox.add(envelope);
      sendable.signal();
      full |= outbox.queuedBytes() > settings.unsentBytes;
      return !full;
    } finally {
      lock.unlock();
    }
  }

  void request(int messages) {
    locked(() -> {
      inbox.request(messages);
      sendable.signal();
      if (!inbox.isEmpty()) {
        // The listener decodes each message, which should not happen on the node loop.
        session.fork(() -> locked(this::deliver));
      }
    });
  }

  void finish() {
    locked(() -> {
      if (state == State.OPENING || (state == State.UP && remoteFinished)) {
        abort("finished");
      } else if (state == State.UP) {
        state = State.FINISHING;
        session.endAfter(settings.closeTimeout);
        sendable.signal();
      }
    });
  }

  void abort(String reason) {
    locked(() -> abort(LinkEnd.CLOSED_HERE, reason));
  }

  // ---- going down

  private void abort(LinkEnd cause, String reason) {
    if (state == State.OPENING) {
      session.end(reason);
    } else if (state != State.DOWN) {
      lastFrame = new Frame.Abort(reason);
      session.endAfter(settings.closeTimeout);
    }
    goDown(cause, reason);
  }

  /** Handles the fact that the connection has been closed or could not be established. */
  void onDisconnect(String detail) {
    locked(() -> {
      deliver();
      switch (state) {
        case OPENING -> goDown(LinkEnd.DIAL_FAILED, detail);
        case FINISHING, FINISHED -> goDown(LinkEnd.CLOSED_HERE, detail);
        case UP -> {
          // A finished link stays up until the node has requested the messages in the inbox.
          if (!remoteFinished) {
            goDown(LinkEnd.FAILED, detail);
          }
        }
        case DOWN -> {}
      }
    });
  }

  private void goDown(LinkEnd cause, String detail) {
    if (state != State.DOWN) {
      state = State.DOWN;
      sendable.signal();
      onDown.run();
      session.tlsFailure().ifPresent(tls -> events.report(node -> node.tlsFailed(id, tls)));
      events.report(node -> node.linkDown(id, cause, FailureText.oneLine(detail)));
    }
  }

  // ---- receiving

  /** Runs the link on an established connection, and returns when the session has ended. */
  void run(FrameStream stream, LinkInfo info) {
    String detail = "internal error";
    try {
      if (goUp(info)) {
        session.fork(() -> sendFrames(stream));
        receiveFrames(stream);
      }
      detail = "the other side closed the connection";
    } catch (IOException | RuntimeException e) {
      detail = session.end(e);
    } finally {
      onDisconnect(session.end(detail));
    }
  }

  /** Returns false if the node has aborted the dial in the meantime. */
  private boolean goUp(LinkInfo info) {
    lock.lock();
    try {
      if (state != State.OPENING) {
        return false;
      }
      state = State.UP;
      session.endAfterSilence(settings.silenceTimeout);
      events.report(node -> node.linkUp(id, info));
      return true;
    } finally {
      lock.unlock();
    }
  }

  private void receiveFrames(FrameStream stream) throws IOException {
    try {
      while (true) {
        receive(stream.read(this::admit, this::reportProgress));
      }
    } catch (ProtocolViolation e) {
      locked(() -> abort(e.end(), Session.describe(e)));
      stream.drain();
    }
  }

  private void admit(int messageBytes) throws ProtocolViolation {
    lock.lock();
    try {
      deliver();
      if (remoteFinished) {
        throw new ProtocolViolation("the other side sent a message after the end of the link");
      }
      inbox.admit(messageBytes);
    } finally {
      lock.unlock();
    }
  }

  private void reportProgress(int bytes) {
    locked(() -> {
      if (state != State.DOWN) {
        events.report(node -> node.receiving(id, bytes));
      }
    });
  }

  private void receive(Frame frame) throws ProtocolViolation {
    lock.lock();
    try {
      switch (frame) {
        case Frame.Message(Bytes encoded) -> inbox.add(encoded);
        case Frame.Request(int messages) -> {
          outbox.onRequest(messages);
          sendable.signal();
        }
        case Frame.Abort(String reason) -> session.end(reason);
        case Signal.FINISH -> {
          remoteFinished = true;
          sendable.signal();
          if (state == State.UP) {
            session.end("finished by the other side");
          }
        }
        case Signal.KEEPALIVE -> {}
        case Signal.OPEN, Signal.PING ->
            throw new ProtocolViolation("the other side sent " + frame + " on an open link");
      }
      deliver();
    } finally {
      lock.unlock();
    }
  }

  /** Passes the requested messages in the inbox to the listener, followed by a normal end. */
  private void deliver() {
    for (Bytes next = inbox.poll(); next != null; next = inbox.poll()) {
      if (state == State.DOWN) {
        continue;
      }
      switch (codec.decodeEnvelope(next)) {
        case Decoded.Value<Envelope> envelope ->
            events.report(node -> node.received(id, envelope.value()));
        case Decoded.Failed<Envelope> failed -> abort(LinkEnd.GARBAGE, failed.explanation());
      }
    }
    if (state == State.UP && remoteFinished && inbox.isEmpty()) {
      goDown(LinkEnd.COMPLETED, "finished by the other side");
    }
  }

  // ---- sending

  /** Flushes only when no other frame is ready, so that small messages share a TLS record. */
  private void sendFrames(FrameStream stream) throws IOException, InterruptedException {
    for (Frame first = awaitFrame(); first != null; first = awaitFrame()) {
      for (Frame frame = first; frame != null; frame = pollFrame()) {
        stream.write(frame);
      }
      stream.flush();
    }
  }

  /** Waits for the next frame to send, or returns null if the link has nothing more to send. */
  private @Nullable Frame awaitFrame() throws InterruptedException {
    lock.lock();
    try {
      long remaining = settings.silenceTimeout.toNanos() / KEEPALIVES_PER_TIMEOUT;
      Frame frame;
      while ((frame = pollFrame()) == null && state != State.DOWN) {
        if (remaining <= 0) {
          return Signal.KEEPALIVE;
        }
        remaining = sendable.awaitNanos(remaining);
      }
      return frame;
    } finally {
      lock.unlock();
    }
  }

  /** Returns the next frame to send, or null if none is ready. */
  private @Nullable Frame pollFrame() {
    lock.lock();
    try {
      if (state == State.FINISHED && remoteFinished) {
        // Each side is waiting for the other side to close the connection.
        abort(LinkEnd.CLOSED_HERE, "finished by both sides");
      }
      if (state == State.DOWN) {
        Frame last = lastFrame;
        lastFrame = null;
        return last;
      }
      // The previous frame has been written, so a large message no longer occupies the link.
      reportIfWritable();
      int requested = inbox.announce();
      if (requested > 0) {
        return new Frame.Request(requested);
      }
      Bytes message = outbox.poll();
      if (message != null) {
        return new Frame.Message(message);
      }
      if (state == State.FINISHING && outbox.isEmpty()) {
        state = State.FINISHED;
        return Signal.FINISH;
      }
      return null;
    } finally {
      lock.unlock();
    }
  }

  private void reportIfWritable() {
    if (full && state == State.UP && outbox.queuedBytes() <= settings.unsentBytes / 2) {
      full = false;
      events.report(node -> node.writable(id));
    }
  }

  private void locked(Runnable action) {
    lock.lock();
    try {
      action.run();
    } finally {
      lock.unlock();
    }
  }
}
