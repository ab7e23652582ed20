// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.benchmarks;

import static dev.hearsay.testkit.benchmarks.BenchmarkData.CHANNEL;
import static dev.hearsay.testkit.benchmarks.BenchmarkData.CODEC;
import static dev.hearsay.testkit.benchmarks.BenchmarkData.ORG;

import dev.hearsay.application.node.Input;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.time.Now;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import dev.hearsay.testkit.simulation.SimulationListener;
import dev.hearsay.testkit.simulation.SimulationSettings;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Measures the step in which a node rejects a duplicate. The simulator forms a channel, and then
 * pauses while one node receives the same message repeatedly.
 */
public abstract class DuplicateBenchmark extends Microbenchmark {

  final Simulation simulation = new Simulation(SimulationSettings.of(1), CODEC, List.of(ORG));
  private final SimulatedNode receiver = simulation.add("receiver", ORG);

  private final Class<? extends Content> kind;
  private final Rejection expected;

  /** The last message of that kind that the receiver got. */
  private Input.Received duplicate;

  private int arrivals;
  private Envelope envelope;
  private Now now;
  private GossipEvent lastEvent;

  @SuppressWarnings("NullAway.Init") // The observer sets the other fields during setup.
  DuplicateBenchmark(Class<? extends Content> kind, Rejection expected) {
    this.kind = kind;
    this.expected = expected;
  }

  /** Forms a channel of the receiver and the given number of peers. */
  void formChannel(int peers) {
    simulation.keepNoHistory();
    simulation.listen(new Observer());
    IntStream.range(0, peers).forEach(peer -> simulation.add("peer" + peer, ORG));
    Organization org =
        new Organization(ORG, simulation.authority().mspOf(ORG), List.of(), List.of());
    for (SimulatedNode node : simulation.nodes()) {
      node.start();
      simulation.bootstrap(node, receiver);
      node.command(new Command.JoinChannel(new ChannelConfig(CHANNEL, 1, List.of(org), List.of())));
    }
    simulation.run(Duration.ofSeconds(20));
  }

  /** Gives a peer a command, and runs until the resulting message reaches the receiver. */
  void sendFromPeer(Command command) {
    int before = arrivals;
    simulation.node("peer0").command(command);
    if (simulation.runUntil(() -> arrivals > before, Duration.ofSeconds(10)).isEmpty()) {
      throw new IllegalStateException("the message did not arrive");
    }
  }

  void finishVerification() {
    simulation.run(simulation.settings().longestOffload().multipliedBy(2));
  }

  @Benchmark
  public void reject() {
    receiver.gossipNode().step(duplicate, now);
  }

  /** A real node decodes messages on a transport thread. */
  @Benchmark
  public void decodeAndReject() {
    receiver.gossipNode().step(decode(duplicate.link()), now);
  }

  private Input.Received decode(LinkId link) {
    return new Input.Received(link, CODEC.decode(envelope), envelope.weight());
  }

  /** Fails the run if the node verified the duplicate, or dropped it for another reason. */
  @TearDown
  public void requireRejection() {
    if (!(lastEvent instanceof GossipEvent.Rejected rejected && rejected.reason() == expected)) {
      throw new IllegalStateException("expected " + expected + ", but got " + lastEvent);
    }
  }

  private final class Observer implements SimulationListener {

    @Override
    public void stepped(SimulatedNode node, Input input) {
      if (node.equals(receiver)
          && input instanceof Input.Received received
          && received.message() instanceof Decoded.Value<SignedMessage>(SignedMessage message)
          && kind.isInstance(message.content())) {
        envelope = BenchmarkData.copy(message.envelope());
        duplicate = decode(received.link());
        now = node.clock().now();
        arrivals++;
      }
    }

    @Override
    public void emitted(SimulatedNode node, GossipEvent event) {
      lastEvent = event;
    }
  }
}
