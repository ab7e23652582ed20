// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.net;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The DNS lookups of a transport's dials, arranged so that a slow name server delays a connection
 * but never prevents it.
 *
 * <p>A lookup outlives the dial that started it, and its answer is remembered. Every dial asks
 * again, because peers move. If the new answer takes longer than {@link #slowAfter}, the dial uses
 * the last answer, as in RFC 8767.
 *
 * <p>A lookup that fails sooner fails the dial. RFC 8767 forbids stale answers for a name that no
 * longer exists, and the JDK reports such a name in the same way as a server failure. The last
 * answer is still kept, because the lookups of an unreachable name server also end in failure.
 *
 * <p>Concurrent dials share a lookup, so a name that hangs occupies only one thread. IP addresses
 * need no thread. Thread-safe.
 */
public final class NameLookups implements AutoCloseable {

  /** The limit on both the pending lookups and the remembered answers. */
  static final int MAX_NAMES = 4_096;

  /** How many lookups should run at a time. */
  public static final int MAX_THREADS = 32;

  private static final int MAX_REMEMBERED_ADDRESSES = 16;

  private static final Pattern IPV4 =
      Pattern.compile(
          "(?:(?:25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)\\.){3}(?:25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)");

  /** A lookup service for host names. */
  public interface Hosts {

    /** Returns at least one address for the host. May block. */
    InetAddress[] lookUp(String host) throws UnknownHostException;
  }

  private final Hosts hosts;
  private final ExecutorService threads;

  private final Map<String, CompletableFuture<InetAddress[]>> pending = new HashMap<>();

  /** The least recently used name comes first. */
  private final SequencedMap<String, InetAddress[]> answers = new LinkedHashMap<>(16, 0.75f, true);

  /**
   * Creates an instance without answers.
   *
   * @param threads a pool of {@link #MAX_THREADS} that queues its tasks; shut down with this object
   */
  public NameLookups(Hosts hosts, ExecutorService threads) {
    this.threads = threads;
    this.hosts = hosts;
  }

  /** Returns how long a dial with the given timeout waits before it uses the last answer. */
  public static Duration slowAfter(Duration dialTimeout) {
    return dialTimeout.dividedBy(4);
  }

  /** Describes a dial that has given up waiting for a lookup. */
  public static String unfinished(String host, Duration waited) {
    return "the DNS lookup of " + host + " did not finish within " + waited.toMillis() + " ms";
  }

  /**
   * Starts a lookup, or joins the pending one. The result fails with an {@link
   * UnknownHostException} if the host has no address or too many lookups are pending.
   *
   * @throws RejectedExecutionException if this object is closed
   */
  public CompletableFuture<InetAddress[]> lookUp(String host) {
    try {
      Optional<InetAddress[]> literal = parse(host);
      if (literal.isPresent()) {
        return CompletableFuture.completedFuture(literal.get());
      }
    } catch (UnknownHostException malformed) {
      return CompletableFuture.failedFuture(malformed);
    }
    return joinOrStart(host);
  }

  /**
   * Looks up a host for a dial. The result is the host's last answer, if there is one, when {@code
   * slow} completes before the lookup does.
   *
   * @param slow completed by the caller after {@link #slowAfter}
   * @throws RejectedExecutionException if this object is closed
   */
  public CompletableFuture<InetAddress[]> lookUp(String host, CompletionStage<?> slow) {
    CompletableFuture<InetAddress[]> found = lookUp(host).copy();
    var _ = slow.thenRun(() -> lastAnswer(host).ifPresent(found::complete));
    return found;
  }

  private static Optional<InetAddress[]> parse(String host) throws UnknownHostException {
    if (host.contains(":")) {
      // The brackets keep the JDK from treating a malformed address as a name.
      return Optional.of(InetAddress.getAllByName("[" + host + "]"));
    }
    return IPV4.matcher(host).matches()
        ? Optional.of(InetAddress.getAllByName(host))
        : Optional.empty();
  }

  private synchronized CompletableFuture<InetAddress[]> joinOrStart(String host) {
    CompletableFuture<InetAddress[]> running = pending.get(host);
    if (running != null) {
      return running;
    }
    if (pending.size() == MAX_NAMES) {
      return CompletableFuture.failedFuture(
          new UnknownHostException(host + ": " + MAX_NAMES + " other DNS lookups are pending"));
    }
    CompletableFuture<InetAddress[]> result = new CompletableFuture<>();
    threads.execute(() -> resolve(host, result));
    pending.put(host, result);
    return result;
  }

  private void resolve(String host, CompletableFuture<InetAddress[]> result) {
    try {
      InetAddress[] found = hosts.lookUp(host);
      finish(host, found);
      result.complete(found);
    } catch (UnknownHostException | RuntimeException | Error failure) {
      finish(host);
      result.completeExceptionally(failure);
    }
  }

  private synchronized void finish(String host, InetAddress... found) {
    pending.remove(host);
    if (found.length > 0) {
      answers.put(host, Arrays.copyOf(found, Math.min(found.length, MAX_REMEMBERED_ADDRESSES)));
    }
    if (answers.size() > MAX_NAMES) {
      answers.pollFirstEntry();
    }
  }

  /** Returns the addresses that the host's last successful lookup found. */
  public synchronized Optional<InetAddress[]> lastAnswer(String host) {
    return Optional.ofNullable(answers.get(host));
  }

  /** Waits for a host's current addresses, however long that takes. Returns none on failure. */
  public List<String> addressesOf(String host) {
    try {
      return Stream.of(lookUp(host).get()).map(InetAddress::getHostAddress).toList();
    } catch (ExecutionException | RejectedExecutionException unknown) {
      return List.of();
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      return List.of();
    }
  }

  private synchronized List<CompletableFuture<InetAddress[]>> pendingLookups() {
    return List.copyOf(pending.values());
  }

  /** Refuses new lookups, and fails the pending ones. The JDK cannot stop their threads. */
  @Override
  public void close() {
    threads.shutdownNow();
    pendingLookups()
        .forEach(lookup -> lookup.completeExceptionally(new UnknownHostException("closed")));
  }
}
