// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.tls;

import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.port.CommListener;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.port.LinkInfo;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A single link, from its first connection attempt until it is closed.
 *
 * <p>The node loop updates the state and the queue, and never waits for the network. Each open link
 * has two threads for network I/O: one receives frames and the other sends them. A lock guards the
 * state and the calls to the listener, so that the calls happen in the order that {@link
 * CommListener} promises.
 */
final class TlsLink {

  private enum State {
    /** There is no connection yet. */
    CONNECTING,
    /** The listener has been notified that the link is up. */
    UP,
    /**
     * This node will finish the link when the send queue is empty. The listener receives no further
     * events until the link goes down.
     */
    FINISHING,
    /** This node is aborting the link. The listener has been notified that the link is down. */
    ABORTING,
    /** The connection is closed. The listener has been notified that the link is down. */
    DOWN
  }

  private final LinkId id;
  private final TlsSocket socket;
  private final TlsLimits limits;
  private final TlsTimeouts timeouts;
  private final CommListener listener;
  private final Runnable onDown;

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private State state = State.CONNECTING;
  private String abortReason = "";

  /** The envelopes that the node has written but the remote side has not requested yet. */
  private final Queue<Envelope> queue = new ArrayDeque<>();

  private long queuedBytes;

  /** Whether the node was told to wait for {@link CommListener#writable}. */
  private boolean writerWaiting;

  /** How many messages this node may send. */
  private int sendCredit;

  /** How many messages the remote side may send. */
  private int receiveCredit;

  /** The part of {@link #receiveCredit} that has not been announced to the remote side yet. */
  private int newReceiveCredit;

  /**
   * Creates a link that is not connected yet.
   *
   * @param socket the socket, which is closed when the link goes down
   * @param onDown called once, before the listener is notified that the link is down
   */
  TlsLink(
      LinkId id, TlsSocket socket, TlsSettings settings, CommListener listener, Runnable onDown) {
    this.id = id;
    this.socket = socket;
    this.limits = settings.limits();
    this.timeouts = settings.timeouts();
    this.listener = listener;
    this.onDown = onDown;
  }

  // ---- called by the node loop -----------------------------------------------------------------

  /** Queues an envelope. Returns false if the node should wait until the link is writable. */
  boolean write(Envelope envelope) {
    lock.lock();
    try {
      if (state != State.CONNECTING && state != State.UP) {
        return false;
      }
      queue.add(envelope);
      queuedBytes += envelope.weight();
      writerWaiting = queuedBytes > limits.unsentBytes();
      changed.signal();
      return !writerWaiting;
    } finally {
      lock.unlock();
    }
  }

  /** Allows the remote side to send more messages. */
  void request(int messages) {
    lock.lock();
    try {
      receiveCredit += messages;
      newReceiveCredit += messages;
      changed.signal();
    } finally {
      lock.unlock();
    }
  }

  /** Closes the link after everything that was written has been sent. */
  void finish() {
    lock.lock();
    try {
      if (state == State.CONNECTING) {
        abort("finished before it was up");
      } else if (state == State.UP) {
        state = State.FINISHING;
        changed.signal();
        socket.closeAfter(timeouts.ending());
      }
    } finally {
      lock.unlock();
    }
  }

  /** Closes the link immediately. */
  void abort(String reason) {
    lock.lock();
    try {
      if (state == State.CONNECTING) {
        goDown(LinkEnd.CLOSED_HERE, reason, State.DOWN);
        socket.close();
      } else if (state == State.UP || state == State.FINISHING) {
        abortReason = reason;
        goDown(LinkEnd.CLOSED_HERE, reason, State.ABORTING);
        socket.closeAfter(timeouts.ending());
      }
    } finally {
      lock.unlock();
    }
  }

  private void goDown(LinkEnd cause, String detail, State next) {
    state = next;
    changed.signal();
    onDown.run();
    listener.linkDown(id, cause, detail);
  }

  // ---- called by the connection's threads ------------------------------------------------------

  /** Runs the link on an established connection, and returns when the connection is closed. */
  void run(FrameStream stream) {
    if (!goUp(stream.info())) {
      return;
    }
    Thread.ofVirtual().name("tls-sender-" + id).start(() -> sendFrames(stream));
    try {
      receiveFrames(stream);
    } catch (InvalidFrameException e) {
      connectionEnded(e.linkEnd(), TlsSocket.message(e));
    } catch (IOException e) {
      connectionEnded(LinkEnd.FAILED, TlsSocket.message(e));
    } finally {
      connectionEnded(LinkEnd.FAILED, "internal error"); // No effect if the link is already down.
    }
  }

  private boolean goUp(LinkInfo info) {
    lock.lock();
    try {
      boolean wanted = state == State.CONNECTING;
      if (wanted) {
        state = State.UP;
        listener.linkUp(id, info);
      }
      return wanted;
    } finally {
      lock.unlock();
    }
  }

  /** Called when the connection has been closed or could not be established. */
  void connectionEnded(LinkEnd cause, String detail) {
    lock.lock();
    try {
      switch (state) {
        case CONNECTING -> goDown(LinkEnd.DIAL_FAILED, detail, State.DOWN);
        case UP -> goDown(cause, detail, State.DOWN);
        case FINISHING -> goDown(LinkEnd.CLOSED_HERE, detail, State.DOWN);
        case ABORTING, DOWN -> {
          state = State.DOWN;
          changed.signal();
        }
      }
    } finally {
      lock.unlock();
    }
  }

  // ---- receiving -------------------------------------------------------------------------------

  private void receiveFrames(FrameStream stream) throws IOException {
    int maxMessageBytes = limits.firstMessageBytes();
    while (true) {
      switch (stream.receive(maxMessageBytes)) {
        case TlsFrame.Message(Envelope envelope) -> {
          receive(envelope);
          maxMessageBytes = limits.messageBytes();
        }
        case TlsFrame.Request(int messages) -> addSendCredit(messages);
        case TlsFrame.Finish ignored -> {
          connectionEnded(LinkEnd.COMPLETED, "finished by the other side");
          return;
        }
        case TlsFrame.Abort(String reason) -> {
          connectionEnded(LinkEnd.FAILED, reason);
          return;
        }
        default -> throw new InvalidFrameException("Open or Ping on an open link");
      }
    }
  }

  private void receive(Envelope envelope) throws InvalidFrameException {
    lock.lock();
    try {
      if (receiveCredit == 0) {
        throw new InvalidFrameException("a message that was not requested");
      }
      receiveCredit--;
      if (state == State.UP) {
        listener.received(id, envelope);
      }
    } finally {
      lock.unlock();
    }
  }

  private void addSendCredit(int messages) throws InvalidFrameException {
    lock.lock();
    try {
      if (messages > Integer.MAX_VALUE - sendCredit) {
        throw new InvalidFrameException("more than " + Integer.MAX_VALUE + " messages requested");
      }
      sendCredit += messages;
      changed.signal();
    } finally {
      lock.unlock();
    }
  }

  // ---- sending ---------------------------------------------------------------------------------

  private void sendFrames(FrameStream stream) {
    try {
      TlsFrame frame;
      do {
        frame = nextFrame();
        stream.send(frame);
      } while (!(frame instanceof TlsFrame.Finish || frame instanceof TlsFrame.Abort));
    } catch (IOException | InterruptedException e) {
      socket.close();
    }
  }

  /**
   * Waits for the next frame to send.
   *
   * @throws IOException if the connection is closed
   */
  private TlsFrame nextFrame() throws IOException, InterruptedException {
    lock.lock();
    try {
      while (true) {
        if (state == State.DOWN) {
          throw new IOException("the connection is closed");
        }
        if (state == State.ABORTING) {
          return new TlsFrame.Abort(abortReason);
        }
        if (newReceiveCredit > 0) {
          TlsFrame request = new TlsFrame.Request(newReceiveCredit);
          newReceiveCredit = 0;
          return request;
        }
        if (sendCredit > 0 && !queue.isEmpty()) {
          return nextMessage();
        }
        if (state == State.FINISHING && queue.isEmpty()) {
          return new TlsFrame.Finish();
        }
        changed.await();
      }
    } finally {
      lock.unlock();
    }
  }

  private TlsFrame nextMessage() {
    Envelope envelope = queue.remove();
    queuedBytes -= envelope.weight();
    sendCredit--;
    if (writerWaiting && queuedBytes <= limits.unsentBytes() / 2 && state == State.UP) {
      writerWaiting = false;
      listener.writable(id);
    }
    return new TlsFrame.Message(envelope);
  }
}
