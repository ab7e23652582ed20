// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.CommListener;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.domain.testing.FakeCodec;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Connects several {@link ConnectionsFixture}s. Messages keep their order on a link; between links
 * the order is random.
 */
final class FakeNetwork {

  /** One side of a link. */
  private static final class Side {
    private final ConnectionsFixture owner;
    private final LinkId link;
    private final Deque<Runnable> queue = new ArrayDeque<>();
    private @Nullable Side other;
    private int credit;
    private boolean down;

    /** After {@link Comm#finish} everything is delivered without a request. */
    private boolean finished;

    private Side(ConnectionsFixture owner, LinkId link) {
      this.owner = owner;
      this.link = link;
    }

    private void goDown(LinkEnd cause) {
      if (!down) {
        down = true;
        owner.linkDown(link, cause);
      }
    }
  }

  private final Random random;
  private final Map<Endpoint, ConnectionsFixture> nodes = new LinkedHashMap<>();
  private final Map<ConnectionsFixture, ValidatedIdentity> identities = new LinkedHashMap<>();
  private final List<Side> sides = new ArrayList<>();
  private long inboundCount;

  FakeNetwork(long seed) {
    this.random = new Random(seed);
  }

  ConnectionsFixture addNode(ValidatedIdentity self, FakeCodec codec, long seed) {
    ConnectionsFixture node =
        new ConnectionsFixture(ConnectionSettings.defaults(), self, codec, seed);
    nodes.put(ConnectionsFixture.endpointOf(self), node);
    identities.put(node, self);
    node.comm.forwardTo(new NodeComm(node));
    return node;
  }

  /** Delivers until nothing is left. */
  void deliverAll() {
    for (List<Side> busy = busy(); !busy.isEmpty(); busy = busy()) {
      deliver(busy);
    }
  }

  /** Delivers one message or report, if there is one. */
  void deliverOne() {
    List<Side> busy = busy();
    if (!busy.isEmpty()) {
      deliver(busy);
    }
  }

  private void deliver(List<Side> busy) {
    Side side = busy.get(random.nextInt(busy.size()));
    side.queue.remove().run();
    nodes.values().forEach(ConnectionsFixture::runJobs);
  }

  private List<Side> busy() {
    return sides.stream().filter(side -> !side.queue.isEmpty()).toList();
  }

  /** Lets time pass for all nodes in small steps. */
  void advance(Duration duration) {
    for (int i = 0; i < 40; i++) {
      nodes.values().forEach(node -> node.advance(duration.dividedBy(40)));
      deliverAll();
    }
  }

  /** Breaks a random link. */
  void breakRandomLink() {
    List<Side> up = sides.stream().filter(side -> !side.down).toList();
    if (!up.isEmpty()) {
      Side side = up.get(random.nextInt(up.size()));
      breakLink(side);
    }
  }

  private static void breakLink(Side side) {
    side.queue.clear();
    side.queue.add(() -> side.goDown(LinkEnd.FAILED));
    if (side.other != null) {
      side.other.queue.clear();
      Side other = side.other;
      other.queue.add(() -> other.goDown(LinkEnd.FAILED));
    }
  }

  private Side find(ConnectionsFixture node, LinkId link) {
    return sides.stream()
        .filter(side -> side.owner == node && side.link.equals(link))
        .findFirst()
        .orElseThrow();
  }

  /** The transport of one node. */
  private final class NodeComm implements Comm {
    private final ConnectionsFixture node;

    private NodeComm(ConnectionsFixture node) {
      this.node = node;
    }

    @Override
    public void start(CommListener listener) {}

    @Override
    public void dial(LinkId link, Endpoint endpoint) {
      Side here = new Side(node, link);
      sides.add(here);
      ConnectionsFixture target = nodes.get(endpoint);
      if (target == null) {
        here.queue.add(() -> here.goDown(LinkEnd.DIAL_FAILED));
        return;
      }
      Side there = new Side(target, LinkId.inbound(1_000 + ++inboundCount));
      sides.add(there);
      here.other = there;
      there.other = here;
      here.queue.add(() -> establish(here, there));
    }

    private void establish(Side here, Side there) {
      there.queue.addFirst(
          () -> there.owner.connections.linkUp(there.link, infoAt(there, here), there.owner.now()));
      here.owner.connections.linkUp(here.link, infoAt(here, there), here.owner.now());
    }

    /** What the transport knows of the link at one side. */
    private LinkInfo infoAt(Side side, Side other) {
      return ConnectionsFixture.linkInfo(
          ConnectionsFixture.tlsHashOf(identityOf(side)), identityOf(other));
    }

    private ValidatedIdentity identityOf(Side side) {
      return Objects.requireNonNull(identities.get(side.owner));
    }

    @Override
    public void request(LinkId link, int messages) {
      find(node, link).credit += messages;
    }

    @Override
    public boolean write(LinkId link, Envelope envelope) {
      Side here = find(node, link);
      Side there = here.other;
      if (!here.down && there != null) {
        there.queue.add(() -> deliver(there, envelope));
      }
      if (random.nextBoolean()) {
        return true;
      }
      here.queue.add(() -> here.owner.connections.writable(here.link, here.owner.now()));
      return false;
    }

    private void deliver(Side side, Envelope envelope) {
      if (side.down) {
        return;
      }
      if (side.credit == 0 && !side.finished) {
        side.queue.addFirst(() -> deliver(side, envelope));
        return;
      }
      side.credit--;
      side.owner.connections.received(
          side.link, side.owner.codec.decode(envelope), envelope.weight(), side.owner.now());
    }

    @Override
    public void finish(LinkId link) {
      Side here = find(node, link);
      here.finished = true;
      Side there = here.other;
      if (there != null) {
        there.queue.add(() -> {
          there.goDown(LinkEnd.COMPLETED);
          here.queue.add(() -> here.goDown(LinkEnd.COMPLETED));
        });
      }
    }

    @Override
    public void abort(LinkId link, String reason) {
      Side here = find(node, link);
      here.down = true;
      Side there = here.other;
      if (there != null) {
        there.queue.add(() -> there.goDown(LinkEnd.FAILED));
      }
    }

    @Override
    public void ping(long token, Endpoint endpoint) {}

    @Override
    public void close() {}

    @Override
    public int maxMessageBytes() {
      return 100 << 20;
    }

    @Override
    public Optional<Resolver> resolver() {
      return Optional.empty();
    }
  }
}
