// SPDX-License-Identifier: Apache-2.0
package course;

import static org.assertj.core.api.Assertions.assertThat;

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
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs a {@link Protocol} on the test kit's simulated network and clock. */
final class OwnCluster extends Cluster {
  private static final int MAX_MESSAGES_PER_NODE = 5_000;

  private final boolean hasTimers;
  private final Randomness randomness = simulation.randomness("protocol");
  private final List<OwnNode> nodes = IntStream.range(0, NODES).mapToObj(OwnNode::new).toList();
  private final List<Protocol> protocols = new ArrayList<>();
  private final List<Long> values = new ArrayList<>();
  private final Duration started;

  /** Connects all nodes to each other, and then starts the protocol on each node. */
  OwnCluster(Class<? extends Protocol> protocol, Run run, boolean hasTimers) {
    super(CourseNetwork.empty(1, NodeSettings.defaults()), run);
    this.hasTimers = hasTimers;
    nodes.forEach(node -> node.comm.start(node));
    nodes.forEach(OwnNode::dialAll);
    simulation.run(Duration.ofSeconds(1));
    started = simulation.elapsed();
    nodes.forEach(node -> protocols.add(new NodeClassLoader(protocol).start(node)));
  }

  @Override
  void publish(int index) {
    values.add(simulation.randomness("value " + index + " of run " + run.number()).nextLong());
    nodes.get(run.mainNode()).knowable = values.size();
    protocols.get(run.mainNode()).publish(values.get(index));
  }

  @Override
  Runnable pause(int node) {
    nodes.get(node).isPaused = true;
    return () -> nodes.get(node).isPaused = false;
  }

  @Override
  Set<Integer> suspects(int node) {
    return protocols.get(node).suspects();
  }

  /**
   * A message travels as text: the sender, its {@code knowable} count, the numbers, a colon and the
   * type.
   */
  private final class OwnNode implements Node, CommListener {
    private final int id;
    private final Comm comm;
    private boolean isPaused;

    /** The number of values that any chain of messages could have brought to this node. */
    private int knowable;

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
      assertThat(to).as("recipient of a message from node %s", id).isIn(peers());
      assertThat(++sent[id])
          .withFailMessage("node %s does not stop sending messages", id)
          .isLessThan(MAX_MESSAGES_PER_NODE);
      String numbers = message.numbers().stream().map(n -> " " + n).collect(Collectors.joining());
      String text = id + " " + knowable + numbers + ":" + message.type();
      comm.write(linkTo(to), Envelope.unsigned(Bytes.utf8(text)));
    }

    @Override
    public void received(LinkId link, Envelope envelope) {
      comm.request(link, 1);
      String[] text = envelope.payload().toUtf8().split(":", 2);
      List<Long> numbers = Stream.of(text[0].split(" ")).map(Long::valueOf).toList();
      if (!isPaused) {
        knowable = Math.max(knowable, numbers.get(1).intValue());
        Message message = new Message(text[1], numbers.subList(2, numbers.size()));
        protocols.get(id).receive(numbers.getFirst().intValue(), message);
      }
    }

    @Override
    public void every(Duration period, Runnable action) {
      assertThat(period).as("period of a timer").isGreaterThanOrEqualTo(Duration.ofMillis(1));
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
              action.run();
            }
          });
    }

    @Override
    public long millis() {
      return simulation.elapsed().minus(started).toMillis();
    }

    @Override
    public void deliver(long value) {
      assertThat(value).as("value delivered by node %s", id).isIn(values);
      assertThat(values.indexOf(value))
          .withFailMessage("node %s delivered a value before any message could have brought it", id)
          .isLessThan(knowable);
      delivered(id, values.indexOf(value));
    }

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
