// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.blocksAt;
import static dev.hearsay.testkit.simulation.SimulatedChannel.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.AdapterException;
import dev.hearsay.domain.port.BlockMessages;
import dev.hearsay.domain.port.ForwardingCryptoService;
import dev.hearsay.domain.port.MessageCryptoService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** However {@code verifyBlock} fails, the application gets every block that a live peer has. */
@Tag("slow")
class VerifierOutageSweepTest {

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

  private final Simulation simulation = Networks.empty(1);
  private final SimulatedNode peer = simulation.add("peer", Networks.ORG1);
  private final SimulatedNode node = simulation.add("node", Networks.ORG1);
  private final SimulatedLedger ledger = new SimulatedLedger();
  private LongPredicate isVerifiable = number -> true;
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

  private SimulatedChannel form(boolean hasLedger) {
    node.wrapCrypto(FailingVerifier::new);
    peer.serveBlocks(CHANNEL, ledger);
    peer.start();
    node.start();
    simulation.bootstrap(node, peer);
    SimulatedChannel channel =
        SimulatedChannel.form(simulation, List.of(peer, node), Duration.ofMinutes(1));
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
      if (!isVerifiable.test(number)) {
        throw new AdapterException("the verification service is down");
      }
      return super.verifyBlock(channel, number, block);
    }
  }
}
