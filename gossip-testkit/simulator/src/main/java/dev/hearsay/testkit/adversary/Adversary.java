// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.adversary;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Secret;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.trust.MessageSigner;
import dev.hearsay.testkit.crypto.KeylessCrypto;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A member that has a valid identity but violates the protocol. It knows the endpoints of all
 * nodes, keeps a link to each node, and sends heartbeats and StateInfo messages like an honest
 * member. The attacks themselves come from its {@link AdversaryBehavior}. An adversary joins the
 * network once and cannot rejoin after it leaves.
 */
public final class Adversary implements AdversaryContext {

  private static final Duration TICK = Duration.ofSeconds(1);
  private static final int TICKS_PER_ALIVE_MESSAGE = 4;

  private final Simulation simulation;
  private final Member member;
  private final AdversaryBehavior behavior;
  private final Randomness randomness;
  private final Runnable attackCounter;
  private final MessageSigner signer;
  private final AdversaryLinks links;
  private long incarnation;
  private long sequence;
  private long ticks;
  private boolean hasLeft;

  /**
   * The adversary's membership in an organization.
   *
   * @param name the adversary's name in the network, which must differ from all node names
   * @param identity a valid identity
   * @param channels the channels of the adversary's organization
   */
  public record Member(String name, ValidatedIdentity identity, List<ChannelId> channels) {
    /** Makes an unmodifiable copy of the channel list. */
    public Member {
      channels = List.copyOf(channels);
    }

    Endpoint external() {
      return Endpoint.of(name + ".example", 7051);
    }

    Endpoint internal() {
      return Endpoint.of(name + ".internal", 7051);
    }
  }

  /**
   * Creates an adversary that has not joined the network yet.
   *
   * @param attackCounter called once for each protocol violation
   */
  public Adversary(
      Simulation simulation,
      Member member,
      AdversaryBehavior behavior,
      Randomness randomness,
      Runnable attackCounter) {
    this.simulation = simulation;
    this.member = member;
    this.behavior = behavior;
    this.randomness = randomness;
    this.attackCounter = attackCounter;
    KeylessCrypto crypto = new KeylessCrypto(simulation.authority(), member.identity(), List.of());
    this.signer = new MessageSigner(crypto, simulation.codec());
    this.links =
        new AdversaryLinks(
            simulation, member, signer, (from, message) -> behavior.received(this, from, message));
  }

  /** Joins the network and dials all nodes. */
  public void join() {
    simulation.addAdversary(member.name(), member.identity());
    incarnation = Simulation.EPOCH.plus(simulation.elapsed()).getEpochSecond() * 1_000_000_000L;
    links.open();
    tick();
  }

  /** Closes all links and stops sending. */
  public void leave() {
    hasLeft = true;
    links.close();
  }

  private void tick() {
    if (hasLeft) {
      return;
    }
    links.dialAll();
    if (ticks % TICKS_PER_ALIVE_MESSAGE == 0) {
      sendAliveAndStateInfo();
    }
    behavior.tick(this);
    ticks++;
    simulation.plan(TICK, this::tick);
  }

  private void sendAliveAndStateInfo() {
    PeerTime time = behavior.timestamp(this, nextTime());
    for (PeerLink to : links()) {
      send(to, aliveMessage(time, to));
      for (ChannelId channel : channels()) {
        long height = behavior.height(this, to);
        send(to, sign(MessageTemplates.stateInfo(self().pkiId(), channel, time, height)));
      }
    }
  }

  @Override
  public ValidatedIdentity self() {
    return member.identity();
  }

  @Override
  public Endpoint externalEndpoint() {
    return member.external();
  }

  @Override
  public Endpoint internalEndpoint() {
    return member.internal();
  }

  @Override
  public List<PeerLink> links() {
    return links.all();
  }

  @Override
  public List<ChannelId> channels() {
    return member.channels();
  }

  @Override
  public List<ValidatedIdentity> nodes() {
    return simulation.nodes().stream().map(SimulatedNode::identity).toList();
  }

  @Override
  public PeerTime nextTime() {
    return new PeerTime(incarnation, ++sequence);
  }

  @Override
  public Randomness randomness() {
    return randomness;
  }

  @Override
  public Envelope sign(GossipMessage message) {
    return signer.sign(message, Optional.empty()).envelope();
  }

  @Override
  public Envelope unsigned(GossipMessage message) {
    return Envelope.unsigned(simulation.codec().encode(message));
  }

  @Override
  public Optional<SignedMessage> decode(Envelope envelope) {
    return switch (simulation.codec().decode(envelope)) {
      case Decoded.Value<SignedMessage>(SignedMessage message) -> Optional.of(message);
      case Decoded.Failed<SignedMessage> _ -> Optional.empty();
    };
  }

  @Override
  public Envelope aliveMessage(PeerTime time, PeerLink to) {
    GossipMessage alive = MessageTemplates.alive(self().pkiId(), externalEndpoint(), time);
    Envelope signed = signer.sign(alive, Optional.of(new Secret(internalEndpoint()))).envelope();
    return to.org().equals(self().org()) ? signed : signed.withoutSecret();
  }

  @Override
  public void send(PeerLink to, Envelope envelope) {
    links.send(to, envelope);
  }

  @Override
  public void countAttack() {
    attackCounter.run();
  }
}
