// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolNegotiator;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSessionContext;

/**
 * A client's TLS context. Each new connection uses the TLS library that is currently selected for
 * the node.
 */
final class ClientTlsContext extends SslContext {

  private final TlsLibrary library;
  private final SslContext boringSsl;
  private final Supplier<SslContext> jdk;

  ClientTlsContext(TlsLibrary library, SslContext boringSsl, Supplier<SslContext> jdk) {
    this.library = library;
    this.boringSsl = boringSsl;
    this.jdk = jdk;
  }

  private SslContext current() {
    return library.isBoringSsl() ? boringSsl : jdk.get();
  }

  @Override
  public boolean isClient() {
    return true;
  }

  @Override
  public List<String> cipherSuites() {
    return current().cipherSuites();
  }

  @Override
  @SuppressWarnings("deprecation") // Required by the supertype.
  public ApplicationProtocolNegotiator applicationProtocolNegotiator() {
    return current().applicationProtocolNegotiator();
  }

  @Override
  public SSLEngine newEngine(ByteBufAllocator allocator) {
    return current().newEngine(allocator);
  }

  @Override
  public SSLEngine newEngine(ByteBufAllocator allocator, String host, int port) {
    return current().newEngine(allocator, host, port);
  }

  @Override
  public SSLSessionContext sessionContext() {
    return current().sessionContext();
  }
}
