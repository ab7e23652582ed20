// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.socket;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.net.DialOrder;
import dev.hearsay.net.NameLookups;
import dev.hearsay.net.SilentAddresses;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;

/** The transport named {@code tcp}. The channel of each connection is a {@link SocketChannel}. */
public final class TcpTransport implements StreamTransport {

  private static final Duration FOREVER = Duration.ofNanos(Long.MAX_VALUE);

  /** Shared by all instances, because a transport that wraps this one may create one per dial. */
  static final NameLookups LOOKUPS = newLookups(InetAddress::getAllByName);

  private static final SilentAddresses SILENT = new SilentAddresses();

  /**
   * The node for which the current thread dials. A field cannot hold it, because several nodes may
   * share this transport, or call it through another transport.
   */
  static final ScopedValue<Caller> CALLER = ScopedValue.newInstance();

  /**
   * A node's listen address, and the total time that it allows for one dial.
   *
   * @param reached receives the address to which the dial has connected with the whole timeout left
   */
  record Caller(String host, int port, Duration timeout, AtomicReference<SocketAddress> reached) {
    /**
     * Records that the connection did not lead to a node. Its address then counts as silent, or a
     * frozen server would hide the others.
     */
    void handshakeFailed() {
      Optional.ofNullable(reached.get()).ifPresent(SILENT::timedOut);
    }
  }

  private final NameLookups lookups;

  /** Creates a transport that looks up host names with the JDK's resolver. */
  public TcpTransport() {
    this(LOOKUPS);
  }

  TcpTransport(NameLookups lookups) {
    this.lookups = lookups;
  }

  /**
   * Uses platform threads, because a lookup would pin the carrier of a virtual thread. The pool
   * starts a thread for each lookup, so idle threads end right away.
   */
  static NameLookups newLookups(NameLookups.Hosts hosts) {
    int max = NameLookups.MAX_THREADS;
    ThreadFactory factory = Thread.ofPlatform().daemon().name("hearsay-lookup-", 1).factory();
    ThreadPoolExecutor threads =
        new ThreadPoolExecutor(
            max, max, 1, TimeUnit.MILLISECONDS, new LinkedBlockingQueue<>(), factory);
    threads.allowCoreThreadTimeOut(true);
    return new NameLookups(hosts, threads);
  }

  @Override
  public String name() {
    return "tcp";
  }

  @Override
  public Server listen(Endpoint address) throws IOException {
    // Waits without a limit, and leaves the last answer that dials use as the node's own address.
    InetAddress[] own = await(lookups.lookUp(address.host()), FOREVER).orElseThrow();
    return Server.bind(new InetSocketAddress(own[0], address.port()));
  }

  @Override
  public Connection dial(Endpoint address) throws IOException {
    Caller caller = CALLER.isBound() ? CALLER.get() : null;
    Duration timeout = caller == null ? settings().openTimeout : caller.timeout();
    InetAddress[] found = lookUp(address.hostToDial(), timeout);
    DialOrder order =
        caller == null || found.length == 1 ? DialOrder.AS_RESOLVED : orderFor(caller);
    List<InetSocketAddress> hosts = order.of(found, address.port(), SILENT);
    boolean hasSkippedSilence = false;
    for (int i = 0; ; i++) {
      boolean last = i == hosts.size() - 1;
      SocketChannel channel = SocketChannel.open();
      try {
        channel
            .socket()
            .connect(hosts.get(i), last ? 0 : (int) DialOrder.STREAM_FALLBACK.toMillis());
        SILENT.answered(hosts.get(i));
        if (caller != null && !hasSkippedSilence) {
          caller.reached().set(hosts.get(i));
        }
        return Connection.of(channel);
      } catch (IOException e) {
        channel.close();
        if (e instanceof SocketTimeoutException) {
          SILENT.timedOut(hosts.get(i));
          hasSkippedSilence = true;
        }
        if (last) {
          throw e;
        }
      }
    }
  }

  /** Gives up before the dial's timeout, so that the failure names the lookup. */
  private InetAddress[] lookUp(String host, Duration timeout) throws IOException {
    CompletableFuture<Void> slow = new CompletableFuture<>();
    Future<InetAddress[]> lookup = lookups.lookUp(host, slow);
    Duration wait = NameLookups.slowAfter(timeout);
    if (await(lookup, wait).isEmpty()) {
      slow.complete(null);
    }
    return await(lookup, wait.multipliedBy(2))
        .orElseThrow(() -> new IOException(NameLookups.unfinished(host, wait.multipliedBy(3))));
  }

  /** Does not wait for the name server, because the order is only an optimization. */
  private DialOrder orderFor(Caller caller) {
    Future<InetAddress[]> lookup = lookups.lookUp(caller.host());
    Optional<InetAddress[]> own =
        lookup.state() == Future.State.SUCCESS
            ? Optional.of(lookup.resultNow())
            : lookups.lastAnswer(caller.host());
    return own.map(found -> new DialOrder(new InetSocketAddress(found[0], caller.port())))
        .orElse(DialOrder.AS_RESOLVED);
  }

  private static Optional<InetAddress[]> await(Future<InetAddress[]> lookup, Duration limit)
      throws IOException {
    try {
      return Optional.of(lookup.get(limit.toNanos(), TimeUnit.NANOSECONDS));
    } catch (TimeoutException slow) {
      return Optional.empty();
    } catch (ExecutionException failed) {
      throw failed.getCause() instanceof IOException cause ? cause : new IOException(failed);
    } catch (InterruptedException canceled) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted during a DNS lookup");
    }
  }
}
