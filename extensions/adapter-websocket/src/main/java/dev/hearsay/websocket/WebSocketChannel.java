// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.websocket;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketClientProtocolHandler.ClientHandshakeStateEvent;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketServerProtocolHandler.HandshakeComplete;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * The content of a WebSocket's frames as a blocking byte stream. Frame boundaries have no meaning,
 * so a proxy may split frames. Reads and writes wait for the WebSocket handshake.
 */
final class WebSocketChannel implements ByteChannel {

  /** Shared by all connections in the process. The daemon threads start when they are needed. */
  @SuppressWarnings("deprecation") // Spring Boot 3 selects Netty 4.1, which lacks the replacement.
  private static final EventLoopGroup THREADS =
      new NioEventLoopGroup(
          Math.min(4, Runtime.getRuntime().availableProcessors()),
          new DefaultThreadFactory("hearsay-websocket", true));

  private static final int MAX_FRAME_BYTES = 32 * 1024;

  /** The number of unread frames at which the socket is no longer read. */
  private static final int MAX_UNREAD_FRAMES = 16;

  /** Marks the end of the stream. Empty frames are never queued. */
  private static final ByteBuffer END = ByteBuffer.allocate(0);

  private final Channel channel;
  private final CompletableFuture<Void> upgraded = new CompletableFuture<>();
  private final BlockingQueue<ByteBuffer> unread = new LinkedBlockingQueue<>();
  private ByteBuffer current = ByteBuffer.allocate(0);
  private boolean ended;
  private volatile @Nullable Throwable failure;

  private WebSocketChannel(Channel channel) {
    this.channel = channel;
  }

  /** Takes over a connected socket, on which {@code handlers} perform the WebSocket protocol. */
  static WebSocketChannel open(SocketChannel socket, List<ChannelHandler> handlers) {
    Channel channel = new NioSocketChannel(socket);
    WebSocketChannel opened = new WebSocketChannel(channel);
    channel
        .config()
        .setWriteBufferWaterMark(new WriteBufferWaterMark(MAX_FRAME_BYTES, 4 * MAX_FRAME_BYTES));
    channel
        .pipeline()
        .addLast(handlers.toArray(ChannelHandler[]::new))
        .addLast(opened.new Receiver());
    var _ = THREADS.register(channel);
    return opened;
  }

  @Override
  public int read(ByteBuffer target) throws IOException {
    if (!current.hasRemaining() && !ended) {
      current = nextFrame();
      ended = !current.hasRemaining();
    }
    if (ended) {
      if (failure != null) {
        throw new IOException(failure);
      }
      return -1;
    }
    int count = Math.min(target.remaining(), current.remaining());
    target.put(current.slice(current.position(), count));
    current.position(current.position() + count);
    return count;
  }

  private ByteBuffer nextFrame() throws InterruptedIOException {
    try {
      ByteBuffer next = unread.take();
      if (unread.isEmpty()) {
        channel.eventLoop().execute(this::regulate);
      }
      return next;
    } catch (InterruptedException e) {
      throw interrupted();
    }
  }

  /** Pauses or resumes reading from the socket. Called on the event loop. */
  private void regulate() {
    channel.config().setAutoRead(unread.size() < MAX_UNREAD_FRAMES);
  }

  @Override
  public int write(ByteBuffer source) throws IOException {
    byte[] content = new byte[Math.min(source.remaining(), MAX_FRAME_BYTES)];
    source.get(content);
    CompletableFuture<Void> sent = new CompletableFuture<>();
    await(upgraded);
    channel
        .writeAndFlush(new BinaryWebSocketFrame(Unpooled.wrappedBuffer(content)))
        .addListener(result -> {
          if (result.isSuccess()) {
            sent.complete(null);
          } else {
            sent.completeExceptionally(result.cause());
          }
        });
    await(sent);
    return content.length;
  }

  private static void await(CompletableFuture<Void> future) throws IOException {
    try {
      future.get();
    } catch (ExecutionException e) {
      throw new IOException(e.getCause());
    } catch (InterruptedException e) {
      throw interrupted();
    }
  }

  private static InterruptedIOException interrupted() {
    Thread.currentThread().interrupt();
    return new InterruptedIOException();
  }

  @Override
  public boolean isOpen() {
    return channel.isOpen();
  }

  /** Closes the socket without a closing handshake, which a stalled peer could delay. */
  @Override
  public void close() {
    ChannelHandlerContext first = channel.pipeline().firstContext();
    if (first != null) {
      var _ = first.close(); // Closing from the first context skips all handlers.
    }
  }

  /** The last handler in the pipeline. */
  private final class Receiver extends SimpleChannelInboundHandler<Object> {

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
      if (event instanceof HandshakeComplete
          || event == ClientHandshakeStateEvent.HANDSHAKE_COMPLETE) {
        upgraded.complete(null);
      }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, Object message) {
      if (message instanceof WebSocketFrame frame && frame.content().isReadable()) {
        unread.add(ByteBuffer.wrap(ByteBufUtil.getBytes(frame.content())));
        regulate();
      } else if (message instanceof HttpRequest) {
        context
            .writeAndFlush(
                new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.NOT_FOUND))
            .addListener(ChannelFutureListener.CLOSE);
      }
    }

    /**
     * Only one data frame is written at a time, so the output can pile up only if the remote side
     * sends pings or HTTP requests without reading the responses.
     */
    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
      if (!channel.isWritable()) {
        exceptionCaught(context, new IOException("the other side does not read its responses"));
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      if (failure == null) {
        failure = cause;
      }
      upgraded.completeExceptionally(cause);
      close();
    }

    @Override
    public void channelUnregistered(ChannelHandlerContext context) {
      upgraded.completeExceptionally(
          new IOException("the other side did not accept the WebSocket"));
      unread.add(END);
    }
  }
}
