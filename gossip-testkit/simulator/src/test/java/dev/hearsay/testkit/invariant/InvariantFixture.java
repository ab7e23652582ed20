// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.node.Input;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.testkit.simulation.SentMessage;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import dev.hearsay.testkit.simulation.SimulationSettings;
import dev.hearsay.wire.ProtobufCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Nodes whose events a test makes up, to see what an invariant reports. {@code node} and {@code
 * neighbour} are of one organization and in a channel with one block; {@code foreigner} is of
 * another organization and in no channel.
 */
final class InvariantFixture implements ExpectedState, ExpectedChannel {

  static final ChannelId CHANNEL = ChannelId.of("mychannel");
  static final String BLOCK = "the block";

  private static final OrgId ORG1 = new OrgId("Org1MSP");
  private static final OrgId ORG2 = new OrgId("Org2MSP");

  final Simulation simulation =
      new Simulation(SimulationSettings.of(1), new ProtobufCodec(), List.of(ORG1, ORG2));
  final SimulatedNode node = simulation.add("node", ORG1);
  final SimulatedNode neighbour = simulation.add("neighbour", ORG1);
  final SimulatedNode foreigner = simulation.add("foreigner", ORG2);

  /** The names of nodes that a fault affects. */
  final Set<String> affected = new TreeSet<>();

  /** The names of members whose ledgers have the block. */
  final Set<String> committed = new TreeSet<>();

  private final List<String> violations = new ArrayList<>();

  ViolationReporter reporter() {
    return (rule, detail, nodes) -> violations.add(rule);
  }

  /** The names of the violated invariants. */
  List<String> violations() {
    return violations;
  }

  /** The input for a message that arrives on the first inbound link. */
  Input arrival(GossipMessage message) {
    return new Input.Received(
        LinkId.inbound(1), new Decoded.Value<>(new SignedMessage(envelope(message), message)), 100);
  }

  void assertNoViolation() {
    assertThat(violations).isEmpty();
  }

  void assertOneViolation(Invariant invariant) {
    assertThat(violations).containsExactly(invariant.name());
  }

  // ---- messages

  SentMessage sent(SimulatedNode from, SimulatedNode to, GossipMessage message) {
    return sent(from, to, envelope(message), message);
  }

  SentMessage sent(SimulatedNode from, SimulatedNode to, Content content) {
    return sent(from, to, GossipMessage.of(content));
  }

  SentMessage sent(SimulatedNode from, SimulatedNode to, Envelope envelope, GossipMessage message) {
    boolean isWithinOrg = from.org().equals(to.org());
    return new SentMessage(from, to.name(), isWithinOrg, new SignedMessage(envelope, message));
  }

  Envelope envelope(GossipMessage message) {
    return Envelope.unsigned(simulation.codec().encode(message));
  }

  Envelope envelope(Content content) {
    return envelope(GossipMessage.of(content));
  }

  static GossipMessage ofChannel(Content content) {
    return new GossipMessage(0, CHANNEL, Tag.CHAN_AND_ORG, content);
  }

  static Content.DataMessage block(long number, String text) {
    return new Content.DataMessage(new Content.Payload(number, Bytes.utf8(text), List.of()));
  }

  /** A block as a subscriber of the channel receives it. */
  ChannelMessage delivery(long number, String text) {
    GossipMessage message = ofChannel(block(number, text));
    return new ChannelMessage(CHANNEL, new SignedMessage(envelope(message), message));
  }

  // ---- what is expected

  @Override
  public List<ChannelId> channels() {
    return List.of(CHANNEL);
  }

  @Override
  public boolean isMember(ChannelId channel, String name) {
    return name.equals(node.name()) || name.equals(neighbour.name());
  }

  @Override
  public ExpectedChannel of(ChannelId channel) {
    return this;
  }

  @Override
  public Optional<Bytes> block(long number) {
    return number == 1 ? Optional.of(Bytes.utf8(BLOCK)) : Optional.empty();
  }

  @Override
  public long newest() {
    return 1;
  }

  @Override
  public boolean has(SimulatedNode member, long number) {
    return committed.contains(member.name());
  }

  @Override
  public long height(SimulatedNode member) {
    return 1;
  }

  @Override
  public boolean isEntitled(SimulatedNode one, SimulatedNode other) {
    return one.org().equals(other.org());
  }

  @Override
  public boolean isAffected(SimulatedNode some) {
    return affected.contains(some.name());
  }
}
