// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import com.google.common.base.Suppliers;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.net.HealthChecks;
import dev.hearsay.net.RejectionListener;
import dev.hearsay.pki.FailureText;
import io.grpc.netty.shaded.io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiators;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelPipeline;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslClientHelloHandler;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import io.grpc.netty.shaded.io.netty.util.AsciiString;
import io.grpc.netty.shaded.io.netty.util.concurrent.Future;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A negotiator that chooses the TLS library for each inbound connection. BoringSSL is faster than
 * the JDK's TLS, but cannot verify client certificates with Ed25519 or P-521 keys. A client with
 * such a key lists the key's algorithm in its ClientHello, among the signature algorithms that it
 * can verify. Any client that lists either of these algorithms, as every Fabric peer does, is
 * therefore served with the JDK's TLS.
 *
 * <p>The negotiator also reports why a TLS handshake failed, because gRPC would only log the
 * reason. It does not report {@link HealthChecks}.
 */
final class ServerTlsNegotiator implements InternalProtocolNegotiator.ProtocolNegotiator {

  private final InternalProtocolNegotiator.ProtocolNegotiator boringSsl;
  private final Supplier<InternalProtocolNegotiator.ProtocolNegotiator> jdk;
  private final TlsLibrary library;
  private final RejectionListener rejections;

  /**
   * The age at which a closed connection counts as stalled. gRPC closes a connection that has timed
   * out without giving a reason, so only the age distinguishes it from a health check.
   */
  private final Duration stalledAfter;

  ServerTlsNegotiator(TlsContexts tls, Duration timeout, RejectionListener rejections) {
    this.boringSsl = InternalProtocolNegotiators.serverTls(tls.server());
    this.jdk =
        Suppliers.memoize(() -> InternalProtocolNegotiators.serverTls(tls.jdkServer().get()));
    this.library = tls.library();
    this.rejections = rejections;
    this.stalledAfter = timeout.dividedBy(2);
  }

  @Override
  public AsciiString scheme() {
    return boringSsl.scheme();
  }

  @Override
  public ChannelHandler newHandler(GrpcHttp2ConnectionHandler http2) {
    return new Chooser(http2);
  }

  @Override
  public void close() {
    boringSsl.close();
  }

  /**
   * A handler that waits for the client's first message and then hands over to the chosen library.
   */
  private final class Chooser extends SslClientHelloHandler<Boolean> {

    private static final int HANDSHAKE_RECORD = 22;

    private final GrpcHttp2ConnectionHandler http2;
    private final long createdNanos = System.nanoTime();

    /** Whether the client offers HTTP/2, as a peer does and a TLS health check does not. */
    private boolean isGrpcClient;

    /** The event with which gRPC starts the negotiation. */
    private @Nullable Object start;

    Chooser(GrpcHttp2ConnectionHandler http2) {
      this.http2 = http2;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
      start = event;
    }

    /**
     * Decodes the first message. Non-TLS bytes are also passed to the library, which reports the
     * error.
     */
    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out)
        throws Exception {
      if (in.getUnsignedByte(in.readerIndex()) == HANDSHAKE_RECORD) {
        super.decode(context, in, out);
      } else {
        replace(context, boringSsl);
      }
    }

    @Override
    protected Future<Boolean> lookup(ChannelHandlerContext context, @Nullable ByteBuf hello) {
      isGrpcClient = hello != null && ClientHello.offersHttp2(hello);
      return context.executor().newSucceededFuture(hello != null && ClientHello.needsJdk(hello));
    }

    @Override
    protected void onLookupComplete(ChannelHandlerContext context, Future<Boolean> needsJdk) {
      replace(context, needsJdk.getNow() || !library.isBoringSsl() ? jdk.get() : boringSsl);
    }

    private void replace(
        ChannelHandlerContext context, InternalProtocolNegotiator.ProtocolNegotiator chosen) {
      ChannelPipeline pipeline = context.pipeline();
      pipeline.addAfter(context.name(), null, chosen.newHandler(http2));
      if (start != null) {
        context.fireUserEventTriggered(start);
      }
      SslHandler tls = pipeline.get(SslHandler.class);
      if (tls != null) { // The handler is null if the connection is already closed.
        String host = TlsBinding.host(context.channel().remoteAddress());
        var _ = tls.handshakeFuture().addListener(handshake -> report(host, handshake.cause()));
      }
      pipeline.remove(this);
    }

    private void report(String host, @Nullable Throwable failure) {
      if (failure == null) {
        return;
      }
      boolean stalled = System.nanoTime() - createdNanos > stalledAfter.toNanos();
      if (HealthChecks.isMissingCertificate(failure)) {
        if (isGrpcClient) {
          rejections.rejected(Rejection.NO_TLS_CERTIFICATE, host, "");
        }
      } else if (!HealthChecks.isDisconnect(failure)) {
        rejections.rejected(Rejection.TLS_HANDSHAKE_FAILED, host, StatusText.of(failure));
      } else if (stalled) {
        rejections.rejected(Rejection.TLS_HANDSHAKE_FAILED, host, FailureText.HANDSHAKE_TIMEOUT);
      }
    }
  }

  /** The first message of a TLS client (RFC 8446, section 4.1.2). */
  private static final class ClientHello {

    private static final int VERSION_AND_RANDOM_BYTES = 34;
    private static final int SIGNATURE_ALGORITHMS = 13;
    private static final int APPLICATION_PROTOCOLS = 16;
    private static final int ECDSA_P521 = 0x0603;
    private static final int ED25519 = 0x0807;
    private static final Set<Integer> ONLY_JDK = Set.of(ECDSA_P521, ED25519);

    private ClientHello() {}

    static boolean needsJdk(ByteBuf hello) {
      ByteBuf algorithms = list(hello, SIGNATURE_ALGORITHMS);
      while (algorithms.isReadable(Short.BYTES)) {
        if (ONLY_JDK.contains(algorithms.readUnsignedShort())) {
          return true;
        }
      }
      return false;
    }

    static boolean offersHttp2(ByteBuf hello) {
      return list(hello, APPLICATION_PROTOCOLS).toString(StandardCharsets.US_ASCII).contains("h2");
    }

    /** Returns the list in an extension, without its length. A missing list is empty. */
    private static ByteBuf list(ByteBuf hello, int extensionType) {
      try {
        ByteBuf in = hello.slice().skipBytes(VERSION_AND_RANDOM_BYTES);
        in.skipBytes(in.readUnsignedByte()); // Session ID.
        in.skipBytes(in.readUnsignedShort()); // Cipher suites.
        in.skipBytes(in.readUnsignedByte()); // Compression methods.
        in.skipBytes(Short.BYTES); // Length of the extensions.
        while (in.isReadable()) {
          int type = in.readUnsignedShort();
          ByteBuf extension = in.readSlice(in.readUnsignedShort());
          if (type == extensionType) {
            return extension.skipBytes(Short.BYTES);
          }
        }
        return Unpooled.EMPTY_BUFFER;
      } catch (IndexOutOfBoundsException malformed) { // The TLS library will report the error.
        return Unpooled.EMPTY_BUFFER;
      }
    }
  }
}
