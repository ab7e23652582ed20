// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.CommListener;
import dev.hearsay.domain.port.LinkEnd;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One node's transport in a {@link MemoryNetwork}. Envelopes are passed by reference, without
 * encoding or copying.
 *
 * <p>When the number of unread bytes on a link reaches the network's flow control window size,
 * {@link #write} tells the caller to wait, but does not prevent further writes. The listener is
 * called under the network's lock, and never from within another callback.
 */
public final class MemoryComm implements Comm {

  private final MemoryNetwork network;
  private final String name;
  private final List<Endpoint> endpoints;
  private final Map<LinkId, MemoryLinkEnd> links = new TreeMap<>();
  private @Nullable CommListener listener;
  private boolean closed;
  private long inboundLinks;

  MemoryComm(MemoryNetwork network, String name, List<Endpoint> endpoints) {
    this.network = network;
    this.name = name;
    this.endpoints = endpoints;
  }

  /** Returns the node's name, as it appears in a {@link Transit}. */
  public String name() {
    return name;
  }

  /** Returns Fabric's limit, whatever the network allows receivers to accept. */
  @Override
  public int maxMessageBytes() {
    return MemoryNetwork.DEFAULT_LARGEST_MESSAGE;
  }

  /** Lists no addresses, because each name in a memory network belongs to one node. */
  @Override
  public Optional<Resolver> resolver() {
    return Optional.of(this::addressesOf);
  }

  private List<String> addressesOf(Endpoint shared) {
    return List.of();
  }

  /** Returns the endpoints at which this node can be dialed. */
  public List<Endpoint> endpoints() {
    return endpoints;
  }

  @Override
  public void start(CommListener reports) {
    network.exclusively(() -> {
      if (listener != null || closed) {
        throw new IllegalStateException(
            "node '" + name + "' has already been started; join the network again");
      }
      network.serve(this);
      listener = reports;
    });
  }

  @Override
  public void dial(LinkId link, Endpoint endpoint) {
    network.exclusively(() -> {
      if (link.isInbound() || links.containsKey(link)) {
        throw new IllegalArgumentException("link " + link + " is not a fresh outbound link");
      }
      if (isRunning()) {
        MemoryLinkEnd side = new MemoryLinkEnd(this, link, network.windowBytes());
        links.put(link, side);
        network.dial(side, network.route(endpoint));
      }
    });
  }

  @Override
  public void request(LinkId link, int messages) {
    if (messages < 1) {
      throw new IllegalArgumentException("requested " + messages + " messages; request at least 1");
    }
    withLink(link, side -> side.request(messages));
  }

  @Override
  public boolean write(LinkId link, Envelope envelope) {
    return network.exclusively(() -> {
      MemoryLinkEnd side = links.get(link);
      return side != null && side.write(envelope);
    });
  }

  @Override
  public void finish(LinkId link) {
    withLink(link, side -> side.end(LinkEnd.COMPLETED, "finished"));
  }

  @Override
  public void abort(LinkId link, String reason) {
    withLink(link, side -> side.end(LinkEnd.FAILED, reason));
  }

  /** Applies an action to a link, unless the link is already down. */
  private void withLink(LinkId link, Consumer<MemoryLinkEnd> action) {
    network.exclusively(() -> {
      MemoryLinkEnd side = links.get(link);
      if (side != null) {
        action.accept(side);
      }
    });
  }

  @Override
  public void ping(long token, Endpoint endpoint) {
    network.exclusively(() -> {
      if (isRunning()) {
        network.ping(
            this,
            network.route(endpoint),
            obstacle -> report(to -> to.pinged(token, obstacle.isEmpty(), obstacle)));
      }
    });
  }

  @Override
  public void close() {
    network.exclusively(() -> {
      closed = true;
      network.leave(this);
      List.copyOf(links.values()).forEach(side -> side.abandon(LinkEnd.FAILED, name + " stopped"));
    });
  }

  /** Returns the links that are currently up. */
  public List<LinkId> openLinks() {
    return network.exclusively(
        () -> links.values().stream().filter(MemoryLinkEnd::isUp).map(MemoryLinkEnd::id).toList());
  }

  // ---- used under the network's lock

  MemoryNetwork network() {
    return network;
  }

  private boolean isRunning() {
    return listener != null && !closed;
  }

  /** Creates this node's side of a link that another node is opening. */
  MemoryLinkEnd accept() {
    inboundLinks++;
    MemoryLinkEnd side =
        new MemoryLinkEnd(this, LinkId.inbound(inboundLinks), network.windowBytes());
    links.put(side.id(), side);
    return side;
  }

  void report(Consumer<CommListener> call) {
    CommListener reports = listener;
    if (reports != null && !closed) {
      call.accept(reports);
    }
  }

  /** Schedules {@code action} to run soon, outside the current call or callback. */
  void later(Runnable action) {
    after(Duration.ZERO, action);
  }

  /** Runs {@code action} after {@code delay}. */
  void after(Duration delay, Runnable action) {
    network.deliver(new Transit(name, name, 0, delay), action);
  }

  void remove(LinkId link) {
    links.remove(link);
  }

  /** Returns the names of the nodes at the other end of all links that are up. */
  List<String> remoteNames() {
    return links.values().stream().flatMap(side -> side.remoteName().stream()).toList();
  }

  /**
   * Returns this node's side of every link to the node called {@code other}, ordered by link ID.
   */
  List<MemoryLinkEnd> sidesTo(String other) {
    return links.values().stream()
        .filter(side -> side.remoteName().filter(other::equals).isPresent())
        .toList();
  }
}
