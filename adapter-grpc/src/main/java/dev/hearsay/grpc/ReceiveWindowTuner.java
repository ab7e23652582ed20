// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Connection;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2LocalFlowController;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Settings;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Stream;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * A tuner that enlarges HTTP/2 receive windows when they limit throughput. Once a sender has filled
 * a stream's window, it must wait a round trip for the receiver to confirm that the data has been
 * read.
 *
 * <p>A window doubles, up to 8 MiB, if a full window of data arrives within a few round trips or 20
 * ms. The window does not grow while the node itself leaves data unread.
 *
 * <p>Remote nodes can fill each window with data that this node must hold in memory, so the total
 * growth of the windows is limited. gRPC's own auto-tuning is not used, because it has no such
 * limit and applies to all streams of a connection. Thread-safe.
 */
final class ReceiveWindowTuner {

  private static final int LARGEST = 8 * 1024 * 1024;

  /** A connection window that is larger than the windows of all its streams together. */
  private static final int UNLIMITED = 1 << 30;

  /** The ping payload, chosen to differ from the payloads of gRPC's own pings. */
  private static final long PING = 0x6865617273617931L;

  /**
   * A window is large enough if filling it takes more than this many round trips. A window that is
   * too small fills in two round trips, because gRPC replenishes half of it at a time.
   */
  private static final int ROUND_TRIPS = 3;

  /**
   * A window is also too small if it fills faster than this. On a fast local network, the sender
   * would stall whenever this node briefly waits for a CPU, and both sides would spend much of
   * their time on window updates.
   */
  private static final long MIN_FILL_NANOS = 20_000_000;

  /**
   * The frame size for a fast connection. Frames of the default 16 KiB cost more CPU time. A frame
   * counts as progress only when it is complete, so a larger frame would make the connection look
   * stalled if it later slows down to the minimum rate.
   */
  static final int LARGE_FRAME_BYTES = 64 * 1024;

  private final long limit;
  private final LongSupplier nanoTime;
  private final AtomicLong granted = new AtomicLong();

  /**
   * Creates a tuner.
   *
   * @param limit the maximum total growth of all windows, in bytes
   * @param nanoTime the clock, in nanoseconds
   */
  ReceiveWindowTuner(long limit, LongSupplier nanoTime) {
    this.limit = limit;
    this.nanoTime = nanoTime;
  }

  /** Returns the total growth of the windows of all open streams, in bytes. */
  long granted() {
    return granted.get();
  }

  private boolean reserve(int bytes) {
    if (granted.addAndGet(bytes) <= limit) {
      return true;
    }
    granted.addAndGet(-bytes);
    return false;
  }

  /** Enables window tuning for a new connection. */
  void watch(Channel connection) {
    connection.pipeline().addFirst(new Installer(0));
  }

  /**
   * Enables window tuning for a new connection on which only the streams' own windows limit the
   * sender. Otherwise, all streams together could receive only one small window per round trip.
   * This node must limit the number of streams.
   */
  void watchShared(Channel connection) {
    connection.pipeline().addFirst(new Installer(UNLIMITED));
  }

  /**
   * A handler that installs the {@code Meter} once gRPC has added its HTTP/2 handler. gRPC does so
   * after the TLS handshake.
   */
  private final class Installer extends ChannelInboundHandlerAdapter {

    private final int connectionWindow;

    Installer(int connectionWindow) {
      this.connectionWindow = connectionWindow;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) throws Http2Exception {
      context.fireChannelRead(bytes);
      Http2ConnectionHandler http2 = context.pipeline().get(Http2ConnectionHandler.class);
      if (http2 != null && !context.isRemoved()) {
        context.pipeline().remove(this);
        Meter meter = new Meter(http2);
        http2.decoder().frameListener(meter);
        meter.widenConnectionTo(connectionWindow);
      }
    }
  }

  /**
   * A listener that measures the throughput of one stream at a time. It runs on the connection's
   * event loop.
   */
  private final class Meter extends Http2FrameListenerDecorator {

    private final Http2ConnectionHandler http2;
    private final Http2Connection.PropertyKey growth;
    private int measured;
    private int received;
    private long begun;
    private boolean pinged;
    private long pingedAt;

    /** The shortest round trip so far in nanoseconds, or -1 before the first measurement. */
    private long roundTrip = -1;

    Meter(Http2ConnectionHandler http2) {
      super(http2.decoder().frameListener());
      this.http2 = http2;
      this.growth = http2.connection().newKey();
      http2
          .connection()
          .addListener(
              new Http2ConnectionAdapter() {
                @Override
                public void onStreamClosed(Http2Stream stream) {
                  release(stream);
                }
              });
    }

    @Override
    public int onDataRead(
        ChannelHandlerContext context, int id, ByteBuf data, int padding, boolean last)
        throws Http2Exception {
      int length = data.readableBytes() + padding;
      int consumed = super.onDataRead(context, id, data, padding, last);
      Http2Stream stream = http2.connection().stream(id);
      if (stream != null && !last) {
        measure(context, stream, length);
      }
      return consumed;
    }

    private void measure(ChannelHandlerContext context, Http2Stream stream, int length)
        throws Http2Exception {
      if (received == 0 || stream.id() != measured) {
        measured = stream.id();
        received = 0;
        begun = nanoTime.getAsLong();
      }
      received += length;
      int window = windows().initialWindowSize(stream);
      boolean half = received >= window / 2 && received - length < window / 2;
      if (half && !pinged) {
        ping(context);
      }
      if (received >= window) {
        boolean isTooSmall =
            nanoTime.getAsLong() - begun <= Math.max(ROUND_TRIPS * roundTrip, MIN_FILL_NANOS);
        if (isTooSmall && windows().unconsumedBytes(stream) <= window / 2) {
          enlarge(context, stream, window);
        }
        received = 0;
      }
    }

    /**
     * Sends a ping to measure the round-trip time. A Fabric server allows any number of pings as
     * long as the server itself sends data between them.
     */
    private void ping(ChannelHandlerContext context) {
      pinged = true;
      pingedAt = nanoTime.getAsLong();
      var _ = http2.encoder().writePing(context, false, PING, context.newPromise());
    }

    @Override
    public void onPingAckRead(ChannelHandlerContext context, long data) throws Http2Exception {
      if (data == PING && pinged) {
        pinged = false;
        long latest = nanoTime.getAsLong() - pingedAt;
        roundTrip = roundTrip < 0 ? latest : Math.min(roundTrip, latest);
      } else {
        super.onPingAckRead(context, data);
      }
    }

    /**
     * Doubles a stream's window if the limits allow, and makes the connection's window at least as
     * large. The first time, also allows the sender to use larger frames.
     */
    private void enlarge(ChannelHandlerContext context, Http2Stream stream, int window)
        throws Http2Exception {
      if (window > 0 && window <= LARGEST / 2 && reserve(window)) {
        if (grown(stream) == 0) {
          Http2Settings frames = new Http2Settings().maxFrameSize(LARGE_FRAME_BYTES);
          var _ = http2.encoder().writeSettings(context, frames, context.newPromise());
        }
        stream.setProperty(growth, grown(stream) + window);
        windows().incrementWindowSize(stream, window);
        widenConnectionTo(2 * window);
      }
    }

    private void widenConnectionTo(int window) throws Http2Exception {
      Http2Stream all = http2.connection().connectionStream();
      int missing = window - windows().initialWindowSize(all);
      if (missing > 0) {
        windows().incrementWindowSize(all, missing);
      }
    }

    private void release(Http2Stream stream) {
      granted.addAndGet(-grown(stream));
      stream.removeProperty(growth);
    }

    private int grown(Http2Stream stream) {
      Integer bytes = stream.getProperty(growth);
      return bytes == null ? 0 : bytes;
    }

    private Http2LocalFlowController windows() {
      return http2.connection().local().flowController();
    }
  }
}
