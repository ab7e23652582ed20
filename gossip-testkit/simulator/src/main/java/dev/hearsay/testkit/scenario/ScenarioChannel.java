// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Interest;
import dev.hearsay.application.node.Load;
import dev.hearsay.application.node.Output;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.testkit.simulation.BlockContent;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * A simulated channel, including its orderers and the application that runs on each member. The
 * application commits delivered blocks to a ledger in order and reports the ledger height to its
 * node. The first members of each organization act as publishers: they receive new blocks from the
 * orderers and gossip them.
 */
final class ScenarioChannel extends ChannelUnderTest {

  private static final OrgId ORDERERS = new OrgId("OrdererMSP");

  private final Simulation simulation;
  private final ChannelId name;
  private final long subscription;
  private final boolean awaitsReplies;

  /**
   * For each publisher, the ticket that identifies the gossip command for which the publisher is
   * still awaiting a reply.
   */
  private final Map<String, Long> unconfirmed = new HashMap<>();

  /** The orderers' blocks, starting with block 1. */
  private final List<Bytes> blocks = new ArrayList<>();

  private final Map<String, Ledger> ledgers = new LinkedHashMap<>();

  private ChannelConfig config;

  /**
   * A member's blocks: a gapless committed prefix that survives restarts, plus uncommitted blocks
   * in memory.
   */
  private static final class Ledger {
    private final TreeSet<Long> uncommitted = new TreeSet<>();
    private long height = 1;

    boolean has(long number) {
      return number < height || uncommitted.contains(number);
    }

    /** Adds a block and returns whether the height increased. */
    boolean add(long number) {
      if (number < height) {
        return false;
      }
      uncommitted.add(number);
      long former = height;
      while (uncommitted.remove(height)) {
        height++;
      }
      return height > former;
    }
  }

  /**
   * Creates a channel that no node has joined yet.
   *
   * @param subscription the ID that members use to subscribe to blocks, which must be unique per
   *     channel
   * @param admitted the nodes that may join
   * @param publishersPerOrg the number of members per organization that publish blocks
   *     automatically
   * @param awaitsReplies whether a publisher waits for its node's reply before gossiping the next
   *     block, as a real leader does, so that slow links apply backpressure to the publisher
   */
  ScenarioChannel(
      Simulation simulation,
      ChannelId name,
      long subscription,
      List<SimulatedNode> admitted,
      int publishersPerOrg,
      boolean awaitsReplies) {
    super(publishersPerOrg);
    this.simulation = simulation;
    this.name = name;
    this.subscription = subscription;
    this.awaitsReplies = awaitsReplies;
    admitted.forEach(this::admit);
    this.config = config(1);
  }

  private ChannelConfig config(long sequence) {
    List<Organization> organizations = new ArrayList<>();
    members.forEach((org, all) -> organizations.add(organization(org, anchors(all.getFirst()))));
    return new ChannelConfig(
        name, sequence, organizations, List.of(organization(ORDERERS, List.of())));
  }

  private static List<Endpoint> anchors(SimulatedNode first) {
    Endpoint external = first.self().externalEndpoint();
    return external.isNone() ? List.of() : List.of(external);
  }

  private static Organization organization(OrgId org, List<Endpoint> anchors) {
    return new Organization(org, Bytes.EMPTY, anchors, List.of());
  }

  // ---- members

  /** Makes a node a member, which allows the node to join the channel from now on. */
  void admit(SimulatedNode node) {
    ledgers.put(node.name(), new Ledger());
    members.computeIfAbsent(node.org(), _ -> new ArrayList<>()).add(node);
  }

  /**
   * Gives all running members a new configuration after the organizations or their anchor peers
   * have changed.
   */
  void update() {
    config = config(config.sequence() + 1);
    members.values().stream()
        .flatMap(List::stream)
        .filter(SimulatedNode::isRunning)
        .forEach(node -> node.command(new Command.JoinChannel(config)));
  }

  @Override
  public boolean isMember(String node) {
    return ledgers.containsKey(node);
  }

  @Override
  public void join(SimulatedNode node) {
    if (isMember(node.name())) {
      node.command(new Command.JoinChannel(config));
      node.command(
          new Command.Subscribe(
              subscription, new Interest(List.of(Content.DataMessage.class), name)));
    }
  }

  // ---- blocks

  @Override
  public long newest() {
    return blocks.size();
  }

  @Override
  public Optional<Bytes> block(long number) {
    return number > 0 && number <= newest()
        ? Optional.of(blocks.get((int) number - 1))
        : Optional.empty();
  }

  @Override
  public void createBlock(BlockContent content) {
    createBlock(
        content, members.keySet().stream().flatMap(org -> publishers(org).stream()).toList());
  }

  /** Creates the next block and publishes it at the given nodes. */
  void createBlock(BlockContent content, List<SimulatedNode> at) {
    long number = newest() + 1;
    blocks.add(simulation.authority().newBlock(name, number, content.data(number)));
    at.forEach(this::publish);
  }

  /**
   * Gossips the blocks that are missing from the publisher's ledger, stopping early if the
   * publisher has to wait for a reply from its node.
   */
  private void publish(SimulatedNode publisher) {
    if (!publisher.isRunning() || publisher.view().channel(name).isEmpty()) {
      return;
    }
    Ledger ledger = ledger(publisher);
    while (ledger.height <= newest() && !unconfirmed.containsKey(publisher.name())) {
      Bytes block = block(ledger.height).orElseThrow();
      long ticket = publisher.command(simulation.gossip(name, ledger.height, block));
      if (awaitsReplies) {
        unconfirmed.put(publisher.name(), ticket);
      }
      ledger.add(ledger.height);
    }
    reportHeight(publisher);
  }

  // ---- ledgers

  @Override
  public long height(SimulatedNode member) {
    return ledger(member).height;
  }

  @Override
  public boolean has(SimulatedNode member, long number) {
    return ledger(member).has(number);
  }

  private Ledger ledger(SimulatedNode member) {
    Ledger ledger = ledgers.get(member.name());
    if (ledger == null) {
      throw new IllegalArgumentException(member.name() + " is not in " + name);
    }
    return ledger;
  }

  private void reportHeight(SimulatedNode node) {
    if (node.isRunning()) {
      node.command(new Command.UpdateLedgerHeight(name, height(node)));
    }
  }

  @Override
  public void emitted(SimulatedNode node, GossipEvent event) {
    if (event instanceof GossipEvent.ChannelConfigured(ChannelId channel, long _)
        && channel.equals(name)) {
      simulation.plan(Duration.ZERO, () -> joined(node));
    }
  }

  private void joined(SimulatedNode node) {
    reportHeight(node);
    if (isPublisher(node)) {
      publish(node);
    }
  }

  @Override
  public void told(SimulatedNode node, Output output) {
    super.told(node, output);
    if (awaitsReplies && output instanceof Output.Replied replied && isPublisher(node)) {
      // Defer the handling of the reply, because a node may reply before command() has returned the
      // ticket.
      simulation.plan(Duration.ZERO, () -> replied(node, replied.ticket()));
    }
  }

  private void replied(SimulatedNode publisher, long ticket) {
    if (unconfirmed.remove(publisher.name(), ticket)) {
      publish(publisher);
    }
  }

  @Override
  public void delivered(SimulatedNode node, long to, ChannelMessage message) {
    if (to == subscription
        && message.content() instanceof Content.DataMessage(Content.Payload payload)) {
      boolean hasGrown = ledger(node).add(payload.number());
      int start = node.starts();
      Load read = new Load(1, message.signed().weight());
      simulation.plan(Duration.ZERO, () -> handled(node, start, read, hasGrown));
    }
  }

  /** Reports to the node that a block was read, unless the node was restarted in the meantime. */
  private void handled(SimulatedNode node, int start, Load read, boolean hasGrown) {
    if (node.isRunning() && node.starts() == start) {
      node.command(new Command.SubscriberRead(subscription, read, Load.NONE));
      if (hasGrown) {
        reportHeight(node);
      }
    }
  }

  @Override
  public void stopped(SimulatedNode node) {
    unconfirmed.remove(node.name());
    if (isMember(node.name())) {
      ledger(node).uncommitted.clear();
    }
  }
}
