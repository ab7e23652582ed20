// SPDX-License-Identifier: Apache-2.0
package course;

import course.Trace.Kind;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.CommListener;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.port.TlsFailure;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Runs {@link OwnGossip} on the test kit's simulated network and clock, and keeps a trace. */
final class OwnCluster extends Cluster {
  /** Several times as many messages as the rules allow in any run. */
  private static final int MAX_MESSAGES = 50_000;

  private final boolean hasTimers;
  private final Randomness randomness = simulation.randomness("protocol");
  private final List<OwnNode> nodes = IntStream.range(0, NODES).mapToObj(OwnNode::new).toList();
  private final List<Protocol> protocols = new ArrayList<>();
  private final Duration started;

  /** The messages in flight, by their index in the trace. Only that index crosses the network. */
  private final Map<Integer, InFlight> inFlight = new HashMap<>();

  private int lastSent;
  private int messages;

  private record InFlight(int from, Message message, BitSet knowable) {}

  /** Connects all nodes to each other. */
  OwnCluster(Run run, boolean hasTimers) {
    super(CourseNetwork.empty(1, NodeSettings.defaults()), run);
    this.hasTimers = hasTimers;
    nodes.forEach(node -> node.comm.start(node));
    nodes.forEach(OwnNode::dialAll);
    simulation.run(Duration.ofSeconds(1));
    started = simulation.elapsed();
  }

  /**
   * Starts the protocol on each node and runs an experiment. Returns its figures, or no figures if
   * a {@link #counterexample} ended it early.
   */
  Map<String, Double> undergo(Function<Cluster, Map<String, Double>> experiment) {
    try {
      for (Node node : nodes) {
        call(
            node.id(),
            () ->
                protocols.add(
                    ProcessClassLoader.create(OwnGossip.class, Protocol.class, Node.class, node)));
      }
      return experiment.apply(this);
    } catch (Counterexample recorded) {
      return Map.of();
    }
  }

  /** Calls the student's code. */
  private void call(int node, Runnable code) {
    try {
      code.run();
    } catch (Counterexample recorded) {
      throw recorded;
    } catch (RuntimeException | AssertionError | StackOverflowError e) {
      Counterexample failure = fail(node, "threw " + e);
      failure.initCause(e);
      throw failure;
    }
  }

  @Override
  long millis() {
    return simulation.elapsed().minus(started).toMillis();
  }

  @Override
  void publish(int node, int index) {
    long value = simulation.randomness("value " + index + " of run " + run.number()).nextLong();
    trace.values.add(value);
    nodes.get(node).knowable.set(index);
    call(node, () -> protocols.get(node).publish(value));
  }

  @Override
  Runnable pause(int node) {
    nodes.get(node).isPaused = true;
    return () -> nodes.get(node).isPaused = false;
  }

  @Override
  Set<Integer> suspects(int node) {
    Set<Integer> now = new TreeSet<>();
    call(
        node,
        () -> {
          Set<Integer> suspects = protocols.get(node).suspects();
          if (isOrContainsNull(suspects)) {
            throw fail(node, "returned null, or a set that contains null, from suspects()");
          }
          now.addAll(suspects);
        });
    if (!now.equals(nodes.get(node).suspects)) {
      nodes.get(node).suspects = now;
      trace.add(Kind.ACTION, millis(), node, "now suspects " + (now.isEmpty() ? "no node" : now));
    }
    return now;
  }

  private static boolean isOrContainsNull(Collection<?> collection) {
    return collection == null || collection.stream().anyMatch(Objects::isNull);
  }

  @Override
  void dropped(String reason) {
    inFlight.remove(lastSent);
    trace.ended(lastSent, Trace.NEVER, reason);
  }

  private final class OwnNode implements Node, CommListener {
    private final int id;
    private final Comm comm;

    /** The indexes of the values that any chain of messages could have brought to this node. */
    private final BitSet knowable = new BitSet();

    private boolean isPaused;
    private Set<Integer> suspects = Set.of();

    OwnNode(int id) {
      this.id = id;
      this.comm = simulation.network().join(name(id), Simulation.externalEndpoint(name(id)));
    }

    void dialAll() {
      peers().forEach(peer -> comm.dial(linkTo(peer), Simulation.externalEndpoint(name(peer))));
    }

    private static LinkId linkTo(int peer) {
      return LinkId.outbound(peer + 1);
    }

    @Override
    public int id() {
      return id;
    }

    @Override
    public List<Integer> peers() {
      return IntStream.range(0, NODES).filter(peer -> peer != id).boxed().toList();
    }

    @Override
    public List<Integer> randomPeers(int count) {
      return randomness.choose(peers(), count, peer -> true);
    }

    @Override
    public void send(int to, Message message) {
      if (!peers().contains(to)) {
        throw fail(id, "sent a message to %s, which is not one of its peers()".formatted(to));
      }
      if (isOrContainsNull(message.numbers())) {
        throw fail(id, "sent a message whose numbers are null or contain null");
      }
      if (++messages > MAX_MESSAGES) {
        throw fail(id, "sent message number %s: the nodes do not stop sending".formatted(messages));
      }
      sent[id]++;
      Message copy = new Message(String.valueOf(message.type()), List.copyOf(message.numbers()));
      lastSent = trace.sent(millis(), id, to, copy);
      inFlight.put(lastSent, new InFlight(id, copy, (BitSet) knowable.clone()));
      comm.write(linkTo(to), Envelope.unsigned(Bytes.utf8(Integer.toString(lastSent))));
    }

    @Override
    public void received(LinkId link, Envelope envelope) {
      comm.request(link, 1);
      int index = Integer.parseInt(envelope.payload().toUtf8());
      InFlight arrived = inFlight.remove(index);
      if (isPaused) {
        trace.ended(index, Trace.NEVER, "receiver hangs");
      } else {
        trace.ended(index, millis(), "");
        knowable.or(arrived.knowable());
        call(id, () -> protocols.get(id).receive(arrived.from(), arrived.message()));
      }
    }

    @Override
    public void every(Duration period, Runnable action) {
      if (period.toMillis() < 1) {
        throw fail(id, "started a timer with a period of less than a millisecond");
      }
      if (hasTimers) {
        repeat(period.multipliedBy(randomness.nextInt(1_000)).dividedBy(1_000), period, action);
      }
    }

    private void repeat(Duration delay, Duration period, Runnable action) {
      simulation.plan(
          delay,
          () -> {
            repeat(period, period, action);
            if (!isPaused) {
              call(id, action);
            }
          });
    }

    @Override
    public long millis() {
      return OwnCluster.this.millis();
    }

    @Override
    public void deliver(long value) {
      int index = trace.values.indexOf(value);
      if (index < 0) {
        throw fail(id, "delivered %s, which no node has published".formatted(value));
      }
      if (!knowable.get(index)) {
        throw fail(
            id,
            "delivered %s before any message could have brought it".formatted(Trace.name(index)));
      }
      delivered(id, index);
    }

    @Override
    public void receiving(LinkId link, int bytes) {}

    @Override
    public void tlsFailed(LinkId link, TlsFailure cause) {}

    @Override
    public void deliverCalled(String remoteHost) {}

    @Override
    public void acceptFailed(String detail) {}

    @Override
    public void linkUp(LinkId link, LinkInfo info) {
      comm.request(link, 1_000);
    }

    @Override
    public void writable(LinkId link) {}

    @Override
    public void linkDown(LinkId link, LinkEnd cause, String detail) {}

    @Override
    public void pinged(long token, boolean answered, String detail) {}

    @Override
    public void refused(Rejection reason, String remoteHost, String detail) {}
  }
}
