// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.CommException;
import dev.hearsay.domain.port.LinkInfo;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * An in-memory network between nodes in one process, with support for fault injection.
 *
 * <p>The network is deterministic: on a single thread and with the same {@link Delivery}, the same
 * calls have the same effects. It is also safe for nodes that run on their own threads. One lock
 * guards all state, and listeners are called while that lock is held.
 *
 * <p>TLS certificates are only simulated. See {@link #tlsHash}, {@link #swapCertificate} and {@link
 * #lapse}.
 */
public final class MemoryNetwork {

  /** The default number of unread bytes that a link holds before its writer is told to wait. */
  public static final int DEFAULT_WINDOW_BYTES = 64 * 1024;

  /** The default maximum message size, which is the same as in Fabric. */
  public static final int DEFAULT_LARGEST_MESSAGE = 100 * 1024 * 1024;

  /** How long a dial or ping waits for a response before it times out. */
  static final Duration DIAL_TIMEOUT = Duration.ofSeconds(3);

  private static final String TIMED_OUT = "timed out";

  private final Delivery delivery;
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<Endpoint, MemoryComm> serving = new TreeMap<>();
  private final Map<String, MemoryComm> running = new TreeMap<>();
  private final Map<Endpoint, Map<String, Endpoint>> names = new TreeMap<>();
  private final Set<Endpoint> unreachable = new TreeSet<>();
  private final Certificates certificates = new Certificates();
  private final LinkDirections directions = new LinkDirections(this);
  private final Map<String, Uplink> uplinks = new TreeMap<>();
  private volatile int windowBytes;
  private volatile int largestMessage = DEFAULT_LARGEST_MESSAGE;
  private WireListener listener = (from, to, envelope) -> {};

  /** Creates a network with the default window size. */
  public MemoryNetwork(Delivery delivery) {
    this(delivery, DEFAULT_WINDOW_BYTES);
  }

  /**
   * Creates a network whose links hold {@code windowBytes} unread bytes before the writer is told
   * to wait. Each message counts as 16 bytes more than its size.
   *
   * @throws IllegalArgumentException if the window size is not positive
   */
  public MemoryNetwork(Delivery delivery, int windowBytes) {
    this.delivery = delivery;
    setWindow(windowBytes);
  }

  /**
   * Sets the window size of future links.
   *
   * @throws IllegalArgumentException if the size is not positive
   */
  public void setWindow(int bytes) {
    if (bytes < 1) {
      throw new IllegalArgumentException("window of " + bytes + " bytes; it must be positive");
    }
    windowBytes = bytes;
  }

  /**
   * Creates the transport for a node called {@code name}. Once started, the transport listens on
   * {@code endpoints}. A node whose transport was closed must join again, and may reuse its name.
   */
  public MemoryComm join(String name, Endpoint... endpoints) {
    return new MemoryComm(this, name, List.of(endpoints));
  }

  // ---- names with several addresses

  /** Sets the addresses of a name, in DNS order, along with the endpoint that each one leads to. */
  @InternalApi
  public void setAddresses(Endpoint name, Map<String, Endpoint> addresses) {
    exclusively(() -> names.put(name, new LinkedHashMap<>(addresses)));
  }

  /** Returns the addresses that were set for a name. */
  @InternalApi
  public List<String> addressesOf(Endpoint name) {
    return exclusively(() -> List.copyOf(names.getOrDefault(name, Map.of()).keySet()));
  }

  /** Returns where a dial leads: to the pinned address, or else to the first one that listens. */
  Endpoint route(Endpoint dialed) {
    Map<String, Endpoint> addresses = names.getOrDefault(dialed, Map.of());
    return dialed.pinnedAddress().isEmpty()
        ? addresses.values().stream().filter(serving::containsKey).findFirst().orElse(dialed)
        : addresses.getOrDefault(dialed.pinnedAddress(), dialed);
  }

  // ---- TLS certificates

  /** Returns the hash of the initial TLS certificate of the node called {@code name}. */
  public static Bytes tlsHash(String name) {
    return Certificates.hashOf(name);
  }

  /** Gives a node a new TLS certificate for future links. Open links are not affected. */
  public void swapCertificate(String name) {
    exclusively(() -> certificates.swap(name));
  }

  /**
   * Injects a TLS fault into a node's future links. Open links are not affected. If a node has
   * several faults, the most recent one is in effect.
   *
   * @param acted called each time the fault makes a dial fail or a link come up without a
   *     certificate
   * @return an action that ends this fault
   */
  public Runnable lapse(String name, TlsLapse lapse, Runnable acted) {
    return exclusively(() -> {
      Runnable end = certificates.lapse(name, lapse, acted);
      return () -> exclusively(end);
    });
  }

  // ---- link limits and faults

  /**
   * Sets the maximum message size that nodes accept from now on. A larger message makes the
   * receiver close the link with {@code OVERSIZED}.
   *
   * @throws IllegalArgumentException if the size is less than 1 byte
   */
  public void limitMessages(int bytes) {
    if (bytes < 1) {
      throw new IllegalArgumentException(
          "largest message of " + bytes + " bytes; it must be 1 or more");
    }
    largestMessage = bytes;
  }

  /** Returns the maximum message size that a node accepts, in bytes and excluding framing. */
  public int largestMessage() {
    return largestMessage;
  }

  /**
   * Limits a node's total outgoing bandwidth, from now on and across restarts. Links that have data
   * to send share the bandwidth equally. The size of each envelope is its {@link WireSize}. Link
   * conditions are applied to an envelope once its last byte has been sent.
   *
   * @throws IllegalArgumentException if the rate is not positive
   * @throws IllegalStateException if the network's {@link Delivery} has no clock
   */
  public void limitUplink(String name, long bytesPerSecond) {
    if (bytesPerSecond < 1) {
      throw new IllegalArgumentException(
          "uplink of " + bytesPerSecond + " bytes per second; it must be positive");
    }
    if (moment() == Delivery.ON_ITS_OWN) {
      throw new IllegalStateException("an uplink needs a clock: implement Delivery.moment()");
    }
    exclusively(() ->
        uplinks.computeIfAbsent(name, node -> new Uplink(this, node)).setRate(bytesPerSecond));
  }

  /**
   * Imposes a condition on all traffic from one node to another until the condition is lifted. The
   * nodes need not exist yet, and the condition stays in effect when they restart.
   *
   * @param acted called each time the condition has an effect: an envelope is lost, modified,
   *     duplicated or delayed, a link breaks, or a dial fails
   */
  public Imposed impose(String from, String to, LinkCondition condition, Runnable acted) {
    return exclusively(() -> direction(from, to).impose(condition, acted));
  }

  /**
   * Permanently imposes a condition on every direction between nodes, including directions that do
   * not exist yet. This condition is applied before any condition that is later imposed on a single
   * direction.
   *
   * @param conditions creates a condition for each direction
   * @param acted called each time the condition has an effect, as for {@link #impose}
   */
  public void imposeEverywhere(Supplier<LinkCondition> conditions, Runnable acted) {
    exclusively(() -> directions.imposeEverywhere(conditions, acted));
  }

  /**
   * Breaks all open links between two nodes. Both sides report {@code FAILED} and may redial
   * immediately.
   *
   * @return the number of broken links
   */
  public int cut(String one, String other) {
    return exclusively(() -> breakLinks(one, other, "connection reset"));
  }

  /**
   * Makes the links between two nodes half-open: {@code forgetter} loses them, while {@code
   * believer} still considers them up. Anything that {@code believer} writes is lost, and triggers
   * a reset only after {@link ForgottenLinks#heal()} is called.
   */
  public ForgottenLinks forgetLinks(String forgetter, String believer) {
    return exclusively(() -> {
      List<MemoryLinkEnd> sides = sides(forgetter, believer);
      sides.forEach(side -> side.loseSilently("link forgotten"));
      return new ForgottenLinks(this, sides);
    });
  }

  /**
   * Makes the open links between two nodes carry nothing, as a firewall does that has forgotten
   * them. Neither side is told, and new links work.
   *
   * @return an action that resets the links that are still up
   */
  @InternalApi
  public Runnable silenceLinks(String one, String other) {
    List<Runnable> resets =
        exclusively(() -> sides(one, other).stream().map(MemoryLinkEnd::silence).toList());
    return () -> exclusively(() -> resets.forEach(Runnable::run));
  }

  /**
   * Partitions two nodes from each other. Open links break, and dials and pings fail until {@link
   * #rejoin} is called. Nodes that were separated twice must be rejoined twice.
   *
   * @return the number of broken links
   */
  public int separate(String one, String other) {
    return exclusively(() -> {
      directions.separate(one, other);
      return breakLinks(one, other, "network unreachable");
    });
  }

  /** Undoes one call to {@link #separate}. Links are not redialed automatically. */
  public void rejoin(String one, String other) {
    exclusively(() -> directions.rejoin(one, other));
  }

  /** Removes all partitions. */
  public void rejoinAll() {
    exclusively(directions::rejoinAll);
  }

  /**
   * Sets whether future dials and pings to {@code endpoint} succeed. Open links are not affected.
   */
  public void setReachable(Endpoint endpoint, boolean reachable) {
    exclusively(() -> reachable ? unreachable.remove(endpoint) : unreachable.add(endpoint));
  }

  // ---- observation

  /**
   * Returns the names of the nodes to which the given node has open links, or an empty set if the
   * given node is not running.
   */
  public Set<String> neighbours(String name) {
    return exclusively(() -> {
      MemoryComm node = running.get(name);
      return node == null ? new TreeSet<>() : new TreeSet<>(node.remoteNames());
    });
  }

  /** Returns the traffic written so far between each pair of nodes, ordered by node name. */
  public List<Traffic> traffic() {
    return exclusively(directions::traffic);
  }

  /**
   * Sets a listener for everything written to open links from now on. The listener sees each
   * envelope before any conditions are applied to it.
   */
  public void listen(WireListener other) {
    exclusively(() -> listener = other);
  }

  /** Runs an action while holding this network's lock. */
  public void exclusively(Runnable action) {
    lock.lock();
    try {
      action.run();
    } finally {
      lock.unlock();
    }
  }

  /** Runs an action while holding this network's lock, and returns its result. */
  public <T> T exclusively(Supplier<T> action) {
    lock.lock();
    try {
      return action.get();
    } finally {
      lock.unlock();
    }
  }

  // ---- used by the nodes' transports

  WireListener listener() {
    return listener;
  }

  int windowBytes() {
    return windowBytes;
  }

  LinkDirection direction(String from, String to) {
    return directions.get(from, to);
  }

  Optional<Uplink> uplink(String name) {
    return Optional.ofNullable(uplinks.get(name));
  }

  long moment() {
    return delivery.moment();
  }

  void deliver(Transit transit, Runnable action) {
    delivery.deliver(transit, () -> exclusively(action));
  }

  void serve(MemoryComm node) {
    for (Endpoint endpoint : node.endpoints()) {
      MemoryComm holder = serving.get(endpoint);
      if (holder != null) {
        throw inUse(
            "address %s is in use by node '%s': choose another address"
                .formatted(endpoint, holder.name()));
      }
    }
    if (running.containsKey(node.name())) {
      throw inUse(
          "a node named '" + node.name() + "' is running: choose another name or close it first");
    }
    node.endpoints().forEach(endpoint -> serving.put(endpoint, node));
    running.put(node.name(), node);
  }

  private static CommException inUse(String message) {
    return new CommException(message, new IllegalStateException("in use"));
  }

  void leave(MemoryComm node) {
    serving.values().removeIf(node::equals);
    running.remove(node.name(), node);
  }

  void dial(MemoryLinkEnd dialler, Endpoint endpoint) {
    deliver(
        signal(dialler.ownerName(), nameAt(endpoint)),
        () -> {
          if (dialler.isDialing()) {
            accept(dialler, endpoint);
          }
        });
  }

  private void accept(MemoryLinkEnd dialler, Endpoint endpoint) {
    String failureReason = tryToReach(dialler.ownerName(), endpoint);
    MemoryComm target = serving.get(endpoint);
    if (failureReason.equals(TIMED_OUT)) {
      dialler.timeOutDial();
    } else if (target == null || !failureReason.isEmpty()) {
      dialler.refuseDial(nameAt(endpoint), failureReason);
    } else {
      connect(dialler, target, endpoint);
    }
  }

  /**
   * Returns whether the two nodes agree on whether to use TLS. If only the server uses TLS, it
   * reports the failed handshake to its listener.
   */
  private boolean shakeHands(String from, MemoryComm target) {
    boolean succeeds = certificates.shakeHands(from, target.name());
    if (!succeeds && certificates.usesTls(target.name())) {
      target.report(
          listener -> listener.refused(Rejection.TLS_HANDSHAKE_FAILED, from, "not a TLS record"));
    }
    return succeeds;
  }

  private void connect(MemoryLinkEnd dialler, MemoryComm target, Endpoint endpoint) {
    String from = dialler.ownerName();
    boolean secured = certificates.usesTls(from);
    Bytes diallerHash = certificates.clientCertificateHash(from);
    Bytes targetHash = certificates.serverCertificateHash(target.name());
    MemoryLinkEnd.connect(
        dialler,
        new LinkInfo(secured, diallerHash, targetHash, endpoint.text()),
        target.accept(),
        new LinkInfo(secured, targetHash, diallerHash, from));
  }

  /**
   * Sends a ping and calls {@code answer} with the reason for the failure, or with an empty string
   * if the ping succeeded.
   */
  void ping(MemoryComm from, Endpoint endpoint, Consumer<String> answer) {
    String to = nameAt(endpoint);
    deliver(
        signal(from.name(), to),
        () -> {
          String failureReason = tryToReach(from.name(), endpoint);
          if (failureReason.equals(TIMED_OUT)
              || directions.access(to, from.name()) == Access.SILENT) {
            from.after(DIAL_TIMEOUT, () -> answer.accept(TIMED_OUT));
          } else {
            deliver(signal(to, from.name()), () -> answer.accept(failureReason));
          }
        });
  }

  private Transit signal(String from, String to) {
    return new Transit(from, to, 0, directions.signalDelay(from, to));
  }

  /**
   * Attempts a connection, including its TLS handshake. Returns why the attempt failed, or an empty
   * string if it succeeded.
   */
  private String tryToReach(String from, Endpoint endpoint) {
    Access access = directions.access(from, nameAt(endpoint));
    if (access == Access.SILENT) {
      return TIMED_OUT;
    }
    MemoryComm target = serving.get(endpoint);
    if (target == null) {
      return "connection refused: nothing is listening on " + endpoint;
    }
    if (access != Access.OPEN || unreachable.contains(endpoint)) {
      return "network unreachable: " + endpoint;
    }
    return shakeHands(from, target) ? "" : "the TLS handshake failed";
  }

  private String nameAt(Endpoint endpoint) {
    MemoryComm target = serving.get(endpoint);
    return target == null ? endpoint.text() : target.name();
  }

  private int breakLinks(String one, String other, String detail) {
    List<MemoryLinkEnd> sides = sides(one, other);
    sides.forEach(side -> side.breakLink(detail));
    return sides.size();
  }

  private List<MemoryLinkEnd> sides(String one, String other) {
    MemoryComm node = running.get(one);
    return node == null ? List.of() : node.sidesTo(other);
  }
}
