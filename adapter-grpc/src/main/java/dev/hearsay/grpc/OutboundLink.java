// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.port.LinkInfo;
import io.grpc.Attributes;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A stream opened by this node. It uses a dedicated connection, which is closed along with the
 * stream.
 */
final class OutboundLink extends GrpcLink {

  private final ClientChannels.Channel channel;
  private final GrpcConnector connector;
  private final Function<Attributes, LinkInfo> linkInfo;
  private volatile @Nullable ClientCall<StreamMessage, StreamMessage> call;
  private boolean closed;

  OutboundLink(
      ClientChannels.Channel channel,
      GrpcConnector connector,
      Function<Attributes, LinkInfo> linkInfo,
      LinkEvents events,
      int maxSendBytes) {
    super(events, maxSendBytes);
    this.channel = channel;
    this.connector = connector;
    this.linkInfo = linkInfo;
  }

  /** Connects, then opens the stream. */
  void dial() {
    connector.connect(
        channel,
        status -> {
          if (status.isOk()) {
            sends().execute(this::openStream);
          } else {
            channel.grpc().shutdownNow();
            events().ended(LinkEnd.DIAL_FAILED, status);
          }
        });
  }

  private void openStream() {
    if (!closed) {
      ClientCall<StreamMessage, StreamMessage> opened =
          channel
              .grpc()
              .newCall(
                  GossipMethods.STREAM,
                  ProgressMeter.addTo(connector.callOptions(), events()::receiving)
                      .withOnReadyThreshold(WRITABLE_BELOW_BYTES));
      call = opened;
      opened.start(new CallListener(opened), new Metadata());
    }
  }

  @Override
  void send(StreamMessage message) {
    ClientCall<StreamMessage, StreamMessage> open = call;
    if (open != null && !closed) {
      open.sendMessage(message);
    }
  }

  @Override
  boolean isReady() {
    ClientCall<StreamMessage, StreamMessage> open = call;
    return open != null && open.isReady();
  }

  @Override
  void request(int messages) {
    ClientCall<StreamMessage, StreamMessage> open = call;
    if (open != null) {
      open.request(messages);
    }
  }

  /**
   * Half-closes the stream, then discards incoming messages until the remote node closes its side.
   */
  @Override
  void closeAfterSending() {
    ClientCall<StreamMessage, StreamMessage> open = call;
    if (open == null) {
      reportAndClose("canceled while dialing");
    } else if (!closed) {
      closed = true;
      open.halfClose();
      open.request(Integer.MAX_VALUE);
      connector.afterFinishTimeout(() ->
          sends().execute(() -> reportAndClose("finished, but the peer did not close the stream")));
    }
  }

  private void reportAndClose(String reason) {
    events().down(LinkEnd.CLOSED_HERE, reason);
    closeNow(reason);
  }

  @Override
  void closeNow(String reason) {
    closed = true;
    ClientCall<StreamMessage, StreamMessage> open = call;
    if (open != null) {
      open.cancel(StatusText.oneLine(reason), null);
    }
    channel.grpc().shutdownNow();
  }

  private final class CallListener extends ClientCall.Listener<StreamMessage> {

    private final ClientCall<StreamMessage, StreamMessage> opened;
    private boolean up;

    CallListener(ClientCall<StreamMessage, StreamMessage> opened) {
      this.opened = opened;
    }

    @Override
    public void onReady() {
      if (up) {
        OutboundLink.this.onReady();
      } else {
        up = true;
        events().up(linkInfo.apply(opened.getAttributes()));
      }
    }

    @Override
    public void onMessage(StreamMessage message) {
      OutboundLink.this.onMessage(message);
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      channel.grpc().shutdownNow();
      if (isClosing()) {
        events().down(LinkEnd.CLOSED_HERE, "finished");
      } else {
        events().ended(causeOf(status), status);
      }
    }

    private static LinkEnd causeOf(Status status) {
      if (status.isOk()) {
        return LinkEnd.COMPLETED;
      }
      return StatusText.isMessageTooLarge(status) ? LinkEnd.OVERSIZED : LinkEnd.FAILED;
    }
  }
}
