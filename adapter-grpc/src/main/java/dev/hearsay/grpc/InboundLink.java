// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.port.LinkInfo;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;

/** A stream opened by a remote node. */
final class InboundLink extends GrpcLink {

  /** The connection that carries the stream. */
  interface Connection {

    /** Closes the connection, unless it belongs to the application's server. */
    void close();

    /** Runs an action once closing the transport can no longer discard the connection's data. */
    void afterLastData(Runnable action);
  }

  private final ServerCall<StreamMessage, StreamMessage> call;
  private final GrpcConnector connector;
  private final Runnable onStreamEnd;
  private final Connection connection;
  private final GossipStreamTracer tracer = GossipStreamTracer.ofCurrentStream();
  private boolean closed;
  private volatile boolean ended;

  /**
   * Creates a link for {@code call}. The link must be created while gRPC is calling the stream's
   * handler.
   *
   * @param onStreamEnd runs once, after gRPC has released the stream; this may happen after the
   *     link has been reported down
   */
  InboundLink(
      ServerCall<StreamMessage, StreamMessage> call,
      GrpcConnector connector,
      LinkEvents events,
      int maxSendBytes,
      Runnable onStreamEnd,
      Connection connection) {
    super(events, maxSendBytes);
    this.call = call;
    this.connector = connector;
    this.onStreamEnd = onStreamEnd;
    this.connection = connection;
  }

  /** Accepts the stream and reports the link as up. */
  ServerCall.Listener<StreamMessage> accept(LinkInfo info) {
    call.setOnReadyThreshold(WRITABLE_BELOW_BYTES);
    sends().execute(this::sendHeaders);
    tracer.reportProgressTo(events()::receiving);
    events().up(info);
    return new CallListener();
  }

  /** A node that is stopping may already have closed the stream. */
  private void sendHeaders() {
    if (!closed) {
      call.sendHeaders(new Metadata());
    }
  }

  @Override
  void send(StreamMessage message) {
    if (!closed) {
      call.sendMessage(message);
    }
  }

  @Override
  boolean isReady() {
    return call.isReady();
  }

  @Override
  void request(int messages) {
    call.request(messages);
  }

  @Override
  void closeAfterSending() {
    close(Status.OK);
  }

  @Override
  void closeNow(String reason) {
    close(Status.UNKNOWN.withDescription(StatusText.oneLine(reason)));
  }

  private void close(Status status) {
    if (!closed) {
      closed = true;
      call.close(status, new Metadata());
      connector.afterFinishTimeout(this::endUnreadStream);
    }
  }

  /**
   * Disconnects a client that has not finished reading a closed stream. gRPC sends the closing
   * status only after the pending messages, so a client that stops reading would otherwise keep the
   * stream open.
   */
  private void endUnreadStream() {
    if (!ended) {
      events()
          .down(
              LinkEnd.CLOSED_HERE,
              "finished, but the peer did not read everything within the finish timeout");
      connection.close();
    } else {
      events().down(LinkEnd.CLOSED_HERE, "finished, but the peer kept its connection open");
    }
  }

  private final class CallListener extends ServerCall.Listener<StreamMessage> {

    @Override
    public void onMessage(StreamMessage message) {
      InboundLink.this.onMessage(message);
    }

    @Override
    public void onHalfClose() {
      if (!isClosing()) {
        events().down(LinkEnd.COMPLETED, "completed by the peer");
        sends().execute(() -> close(Status.OK));
      }
    }

    @Override
    public void onReady() {
      InboundLink.this.onReady();
    }

    @Override
    public void onComplete() {
      end();
      // The last messages may still be in the socket's buffer, which a stopping node would discard.
      connection.afterLastData(() -> events().down(LinkEnd.CLOSED_HERE, "finished"));
    }

    @Override
    public void onCancel() {
      end();
      Status status = tracer.closingStatus();
      events().down(causeOf(status), StatusText.of(status));
    }

    private void end() {
      ended = true;
      onStreamEnd.run();
    }

    private LinkEnd causeOf(Status status) {
      if (isClosing()) {
        return LinkEnd.CLOSED_HERE;
      }
      return StatusText.isMessageTooLarge(status) ? LinkEnd.OVERSIZED : LinkEnd.FAILED;
    }
  }
}
