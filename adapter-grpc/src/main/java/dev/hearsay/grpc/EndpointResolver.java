// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.net.DialOrder;
import dev.hearsay.net.NameLookups;
import dev.hearsay.pki.TlsName;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.StatusOr;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A name resolver for one endpoint and one gRPC channel. gRPC tries the resolved addresses in turn,
 * and meanwhile retries those that have failed. If the endpoint is reached through a proxy, the
 * proxy's name is resolved instead.
 *
 * <p>gRPC's built-in resolver has two problems. It rejects host names that {@link URI} cannot
 * parse, such as {@code peer0_org1}. It also does not reveal the number of addresses, which {@link
 * ConnectProgress} needs to divide the connect timeout among them.
 */
final class EndpointResolver extends NameResolver {

  private static final Pattern HOST_NAME = Pattern.compile("[A-Za-z0-9_.-]+");

  private final Endpoint endpoint;
  private final HttpsProxy proxy;

  /** The host to connect to, which is either the endpoint or the proxy. */
  private final Endpoint nextHop;

  private final GrpcTransports transports;
  private final Duration timeout;
  private final DialOrder order;
  private final String authority;

  // The state of the lookup is read by ConnectProgress, on other threads.
  private volatile @Nullable Future<?> lookup;
  private volatile boolean isLookupSlow;
  private volatile int addressCount = 1;

  /**
   * Creates a resolver for one gRPC channel to {@code endpoint}.
   *
   * @param proxy the proxy to use, unless the endpoint is on its exception list
   * @param timeout the total time allowed for connecting, across all addresses
   * @throws IllegalArgumentException if the endpoint is not dialable or not a valid host name, or
   *     if its proxy address is malformed
   */
  EndpointResolver(
      Endpoint endpoint,
      HttpsProxy proxy,
      GrpcTransports transports,
      Duration timeout,
      DialOrder order) {
    if (!endpoint.isDialable()) {
      throw new IllegalArgumentException(
          "endpoint '" + endpoint + "' is not host:port with a port from 1 to 65535");
    }
    boolean literal = endpoint.host().indexOf(':') >= 0;
    if (!literal && !HOST_NAME.matcher(endpoint.host()).matches()) {
      throw new IllegalArgumentException("'" + endpoint.host() + "' is not a host name");
    }
    this.endpoint = endpoint;
    this.proxy = proxy;
    this.nextHop = proxy.isFor(endpoint) ? proxy.endpoint() : endpoint;
    this.transports = transports;
    this.timeout = timeout;
    this.order = nextHop.equals(endpoint) ? order : DialOrder.AS_RESOLVED;
    this.authority = authorityOf(Endpoint.of(TlsName.of(endpoint.host()), endpoint.port()));
  }

  /**
   * Returns the gRPC authority for an endpoint. The port is omitted if {@link URI} cannot parse the
   * host name, because in that case gRPC would treat the whole {@code host:port} string as the host
   * name.
   */
  private static String authorityOf(Endpoint endpoint) {
    boolean known = URI.create("//" + endpoint).getHost() != null;
    return known ? endpoint.text() : endpoint.host();
  }

  /** Returns the host to connect to, which is either the endpoint or the proxy. */
  Endpoint nextHop() {
    return nextHop;
  }

  boolean usesProxy() {
    return !nextHop.equals(endpoint);
  }

  /** Returns whether the lookup has started but not finished. */
  boolean isLookupPending() {
    Future<?> started = lookup;
    return started != null && !started.isDone();
  }

  /** Returns whether the lookup has taken longer than {@link NameLookups#slowAfter}. */
  boolean isLookupSlow() {
    return isLookupSlow;
  }

  /** Returns the number of resolved addresses, or 1 if the lookup has not succeeded. */
  int addressCount() {
    return addressCount;
  }

  /** Returns the name that gRPC checks the server's certificate against. */
  @Override
  public String getServiceAuthority() {
    return authority;
  }

  @Override
  public void start(Listener2 listener) {
    try {
      CompletableFuture<InetAddress[]> found = lookUp();
      lookup = found;
      var _ =
          found
              .thenApplyAsync(this::resolved, transports.blocking())
              .exceptionally(this::unresolved)
              .thenApply(
                  result -> ResolutionResult.newBuilder().setAddressesOrError(result).build())
              .thenAccept(listener::onResult);
    } catch (RejectedExecutionException closed) {
      listener.onError(GrpcTransports.CLOSED);
    }
  }

  private CompletableFuture<InetAddress[]> lookUp() {
    CompletableFuture<Void> slow = new CompletableFuture<>();
    CompletableFuture<InetAddress[]> found =
        transports.lookups().lookUp(nextHop.hostToDial(), slow);
    if (!found.isDone()) {
      Future<?> timer =
          transports.schedule(
              NameLookups.slowAfter(timeout),
              () -> {
                isLookupSlow = true;
                slow.complete(null);
              });
      var _ = found.whenComplete((answer, failure) -> timer.cancel(false));
    }
    return found;
  }

  private StatusOr<List<EquivalentAddressGroup>> resolved(InetAddress[] found) {
    List<InetSocketAddress> ordered = order.of(found, nextHop.port(), transports.silentAddresses());
    addressCount = ordered.size();
    return StatusOr.fromValue(ordered.stream().map(this::reachedAt).toList());
  }

  private StatusOr<List<EquivalentAddressGroup>> unresolved(Throwable failure) {
    return StatusOr.fromStatus(
        Status.UNAVAILABLE
            .withDescription("Unable to resolve host " + nextHop.host())
            .withCause(new LookupException(failure.getCause())));
  }

  /** Returns whether a value in gRPC's log is the status of one of this class's lookups. */
  static boolean isLookupFailure(@Nullable Object value) {
    return value instanceof Status status
        && (status.getCause() instanceof LookupException || status.equals(GrpcTransports.CLOSED));
  }

  private static final class LookupException extends Exception {
    LookupException(@Nullable Throwable cause) {
      super(cause);
    }
  }

  private EquivalentAddressGroup reachedAt(InetSocketAddress socket) {
    return new EquivalentAddressGroup(usesProxy() ? proxy.to(endpoint, socket) : socket);
  }

  /**
   * Does nothing. A pending lookup finishes on its own, and its answer is kept for the next dial.
   */
  @Override
  public void shutdown() {}

  /** Returns a factory that makes a gRPC channel use this resolver. */
  Factory factory() {
    return new Factory() {
      @Override
      public NameResolver newNameResolver(URI target, Args args) {
        return EndpointResolver.this;
      }

      @Override
      public String getDefaultScheme() {
        return "endpoint";
      }
    };
  }
}
