// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.blocksAt;
import static dev.hearsay.testkit.simulation.SimulatedChannel.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.AdapterException;
import dev.hearsay.domain.port.BlockMessages;
import dev.hearsay.domain.port.ForwardingCryptoService;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.SigningException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * However a node loses contact with its peers or its crypto adapter, and for however long, the
 * application gets every block that a live peer has.
 */
@Tag("slow")
class NodeOutageSweepTest {

  private static final Duration LIFETIME =
      NodeSettings.defaults().channels().blocks().store().ttl();
  private static final int BACKLOG = 150;

  /** What the node is doing when the outage begins. */
  enum Start {
    IDLE,
    CATCHING_UP,
    /** The node has yet to find out that the peer's ledger begins in the middle of the chain. */
    BEHIND_A_PARTIAL_LEDGER
  }

  /** Which calls succeed during the outage. */
  enum Successes {
    NONE,
    /** The call for the newest block, which leaves a gap below that block. */
    ONE,
    HALF
  }

  record Outage(int percentOfLifetime, Start start, Successes successes, boolean hasLedger) {}

  /** Why the node can ask nobody for blocks. */
  enum Cause {
    PARTITION,
    /** The peers that lack the blocks are reachable a minute before the one that has them. */
    PARTITION_THAT_HEALS_IN_STEPS,
    FROZEN_PROCESS,
    CRYPTO_ADAPTER_DOWN
  }

  /**
   * An outage.
   *
   * @param isStalled whether the peer's ledger has not answered for a while when the outage begins
   */
  record LostContact(
      Cause cause, int peers, int percentOfLifetime, Start start, boolean isStalled) {}

  private final Simulation simulation = Networks.empty(1);
  private final SimulatedNode peer = simulation.add("peer", Networks.ORG1);
  private final SimulatedNode node = simulation.add("node", Networks.ORG1);
  private final SimulatedLedger ledger = new SimulatedLedger();
  private LongPredicate isVerifiable = number -> true;
  private boolean isAdapterDown;
  private int calls;

  static List<Outage> outages() {
    List<Outage> all = new ArrayList<>();
    for (int percent : new int[] {10, 90, 110, 250}) {
      for (Start start : Start.values()) {
        for (Successes successes : Successes.values()) {
          all.add(new Outage(percent, start, successes, /* hasLedger= */ false));
          // A node with a ledger cannot continue after blocks that no peer has.
          if (start != Start.BEHIND_A_PARTIAL_LEDGER) {
            all.add(new Outage(percent, start, successes, /* hasLedger= */ true));
          }
        }
      }
    }
    return all;
  }

  @ParameterizedTest
  @MethodSource("outages")
  void applicationGetsEveryBlockThatItsPeerHas(Outage outage) {
    SimulatedChannel channel = form(outage.hasLedger());
    long first = outage.start() == Start.BEHIND_A_PARTIAL_LEDGER ? 40 : 1;
    long newest = BACKLOG + 1;
    if (outage.start() == Start.CATCHING_UP) {
      store(channel, first, BACKLOG);
      assertThat(simulation.runUntil(() -> blocksAt(node).size() >= 20, LIFETIME)).isPresent();
    }

    isVerifiable =
        switch (outage.successes()) {
          case NONE -> number -> false;
          case ONE -> number -> number == newest;
          case HALF -> number -> calls++ % 2 == 0;
        };
    if (outage.start() != Start.CATCHING_UP) {
      store(channel, first, BACKLOG);
    }
    assertThat(blocksAt(node)).hasSizeLessThan(BACKLOG / 2);
    simulation.run(Duration.ofSeconds(2));
    channel.publish(peer, newest);
    store(channel, newest, newest);
    simulation.run(LIFETIME.multipliedBy(outage.percentOfLifetime()).dividedBy(100));
    isVerifiable = number -> true;
    simulation.run(Duration.ofSeconds(30));

    assertThat(blocksAt(node))
        .containsExactlyInAnyOrderElementsOf(
            LongStream.rangeClosed(first, newest).boxed().toList());
  }

  /** The outages end just before and just after the blocks' lifetime. */
  static List<LostContact> borderlineLostContacts() {
    return lostContacts(99, 110);
  }

  static List<LostContact> otherLostContacts() {
    return lostContacts(10, 90, 250);
  }

  private static List<LostContact> lostContacts(int... percentsOfLifetime) {
    List<LostContact> all = new ArrayList<>();
    for (Cause cause : Cause.values()) {
      for (int peers : new int[] {1, 3}) {
        for (int percent : percentsOfLifetime) {
          for (Start start : Start.values()) {
            all.add(new LostContact(cause, peers, percent, start, /* isStalled= */ false));
          }
          all.add(new LostContact(cause, peers, percent, Start.CATCHING_UP, /* isStalled= */ true));
        }
      }
    }
    return all;
  }

  @Tag("nightly")
  @ParameterizedTest
  @MethodSource("otherLostContacts")
  void applicationGetsEveryBlockAfterShortAndLongOutages(LostContact outage) {
    applicationGetsEveryBlockAfterTheNodeLosesContact(outage);
  }

  @ParameterizedTest
  @MethodSource("borderlineLostContacts")
  void applicationGetsEveryBlockAfterTheNodeLosesContact(LostContact outage) {
    List<SimulatedNode> bystanders = new ArrayList<>();
    for (int number = 1; number < outage.peers(); number++) {
      bystanders.add(simulation.add("bystander" + number, Networks.ORG1));
    }
    SimulatedChannel channel = form(/* hasLedger= */ false);
    // Like a ledger on a cold disk, the peer answers a range later than it lists its newest blocks.
    peer.slowDown(Duration.ofMillis(20));
    long first = outage.start() == Start.BEHIND_A_PARTIAL_LEDGER ? 40 : 1;
    long newest = BACKLOG + 1;
    Runnable fill =
        () -> {
          bystanders.forEach(
              other -> other.command(new Command.UpdateLedgerHeight(CHANNEL, newest)));
          channel.publish(peer, newest);
          store(channel, first, newest);
        };
    if (outage.start() != Start.IDLE) {
      fill.run();
      int delivered = outage.start() == Start.CATCHING_UP ? 20 : 1;
      assertThat(
              simulation.runUntil(
                  () -> blocksAt(node).size() >= delivered && blocksAt(node).contains(newest),
                  LIFETIME))
          .isPresent();
      assertThat(blocksAt(node)).hasSizeLessThan(BACKLOG / 2);
    }
    if (outage.isStalled()) {
      Runnable resume =
          peer.discardOutbound(envelope ->
              simulation.decode(envelope).content() instanceof Content.RemoteStateResponse);
      simulation.run(Duration.ofSeconds(10));
      resume.run();
    }

    Runnable recovery = begin(outage.cause(), bystanders);
    if (outage.start() == Start.IDLE) {
      fill.run();
    }
    simulation.run(LIFETIME.multipliedBy(outage.percentOfLifetime()).dividedBy(100));
    recovery.run();
    simulation.run(Duration.ofSeconds(90));

    assertThat(blocksAt(node))
        .containsExactlyInAnyOrderElementsOf(
            LongStream.rangeClosed(first, newest).boxed().toList());
  }

  /** Begins an outage, and returns the action that ends it. */
  private Runnable begin(Cause cause, List<SimulatedNode> bystanders) {
    return switch (cause) {
      case PARTITION -> {
        Networks.isolate(simulation, node);
        yield simulation.network()::rejoinAll;
      }
      case PARTITION_THAT_HEALS_IN_STEPS -> {
        Networks.isolate(simulation, node);
        yield () -> {
          bystanders.forEach(other -> simulation.network().rejoin(node.name(), other.name()));
          simulation.run(Duration.ofMinutes(1));
          simulation.network().rejoinAll();
        };
      }
      case FROZEN_PROCESS -> node.pause();
      case CRYPTO_ADAPTER_DOWN -> {
        isAdapterDown = true;
        yield () -> isAdapterDown = false;
      }
    };
  }

  private SimulatedChannel form(boolean hasLedger) {
    node.wrapCrypto(FailingVerifier::new);
    peer.serveBlocks(CHANNEL, ledger);
    simulation.nodes().forEach(SimulatedNode::start);
    simulation.nodes().stream().skip(1).forEach(other -> simulation.bootstrap(other, peer));
    SimulatedChannel channel =
        SimulatedChannel.form(simulation, simulation.nodes(), Duration.ofMinutes(1));
    node.command(new Command.RequireEveryBlock(CHANNEL, hasLedger));
    return channel;
  }

  /** Adds blocks to the peer's ledger without pushing them. */
  private void store(SimulatedChannel channel, long first, long last) {
    for (long number = first; number <= last; number++) {
      SignedMessage block = channel.block(number);
      ledger.add(number, BlockMessages.payloadOf(block).block());
    }
    peer.command(new Command.UpdateLedgerHeight(CHANNEL, last + 1));
  }

  private final class FailingVerifier extends ForwardingCryptoService {
    FailingVerifier(MessageCryptoService crypto) {
      super(crypto);
    }

    @Override
    public BlockVerdict verifyBlock(ChannelId channel, long number, Bytes block) {
      failIf(isAdapterDown || !isVerifiable.test(number));
      return super.verifyBlock(channel, number, block);
    }

    @Override
    public Bytes sign(Bytes message) {
      if (isAdapterDown) {
        throw new SigningException("the signing service is down", new ConnectException());
      }
      return super.sign(message);
    }

    @Override
    public IdentityVerdict validate(PeerIdentity identity) {
      failIf(isAdapterDown);
      return super.validate(identity);
    }

    @Override
    public boolean verify(ValidatedIdentity author, Bytes signature, Bytes message) {
      failIf(isAdapterDown);
      return super.verify(author, signature, message);
    }

    @Override
    public boolean verifyByChannel(
        ChannelId channel, PeerIdentity author, Bytes signature, Bytes message) {
      failIf(isAdapterDown);
      return super.verifyByChannel(channel, author, signature, message);
    }

    private static void failIf(boolean isDown) {
      if (isDown) {
        throw new AdapterException("the verification service is down");
      }
    }
  }
}
