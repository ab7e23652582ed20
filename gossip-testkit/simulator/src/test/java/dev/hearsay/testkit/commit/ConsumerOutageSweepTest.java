// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import static dev.hearsay.testkit.commit.CommittingNetwork.ORG1;
import static dev.hearsay.testkit.commit.CommittingNetwork.ORG2;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.node.Output;
import dev.hearsay.application.node.Reply;
import dev.hearsay.application.service.GapPolicy;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.peer.commit.CommitListener;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.testkit.commit.OrderedChain.Kind;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import dev.hearsay.testkit.simulation.SimulationListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The only peer that has some blocks is away for a while. A consumer loses no block unless it has
 * chosen to, and even then it loses only those blocks, and no configuration.
 */
@Tag("slow")
final class ConsumerOutageSweepTest {
  private static final BlockSettings BLOCKS = NodeSettings.defaults().channels().blocks();
  private static final Duration SHORT = Duration.ofMinutes(1);
  private static final Duration LONG = BLOCKS.store().ttl().plus(SHORT);
  private static final Duration STEP = Duration.ofMillis(500);
  private static final Duration TIME_TO_CATCH_UP = Duration.ofSeconds(45);
  private static final long AFTER_GAP = 21;

  enum Policy {
    WAIT,
    START_AFTER_GAP,
    SKIP
  }

  enum Configuration {
    IN_GAP,
    AFTER_GAP
  }

  /**
   * A run.
   *
   * @param isLateJoiner whether the node starts after the gap, instead of being cut off during it
   * @param isBusy whether the channel keeps getting blocks, which fill the node's subscription
   */
  record Outage(
      Policy policy,
      boolean hasLedger,
      boolean isLateJoiner,
      boolean isBusy,
      Configuration configuration,
      Duration length) {

    /**
     * A ledger that has blocks never skips, and neither does any node in front of a configuration.
     */
    boolean maySkip() {
      return policy != Policy.WAIT
          && configuration != Configuration.IN_GAP
          && (isLateJoiner || !hasLedger);
    }

    /** A node that was in the channel waits for the holder as long as blocks are stored. */
    boolean mustSkip() {
      return maySkip() && (isLateJoiner || length.equals(LONG));
    }
  }

  private final CommittingNetwork network = new CommittingNetwork(/* omitsSecond= */ false);
  private final Simulation simulation = network.simulation;
  private final SimulatedCommitter leader = network.startAtGenesis("leader1", ORG1);
  private final SimulatedCommitter holder = network.startAtGenesis("holder", ORG1);
  private final SimulatedCommitter outsider =
      network.start(network.add("leader2", ORG2, Leadership.NONE));
  private final SimulatedCommitter reader = network.add("reader", ORG1);
  private final List<Long> consumed = new ArrayList<>();
  private final List<BlockRange> skipped = new ArrayList<>();

  private static List<Outage> outages(Duration length, boolean isBusy) {
    List<Outage> all = new ArrayList<>();
    for (Policy policy : Policy.values()) {
      for (Configuration configuration : Configuration.values()) {
        for (boolean hasLedger : new boolean[] {false, true}) {
          all.add(
              new Outage(
                  policy, hasLedger, /* isLateJoiner= */ true, isBusy, configuration, length));
          all.add(
              new Outage(
                  policy, hasLedger, /* isLateJoiner= */ false, isBusy, configuration, length));
        }
      }
    }
    return all;
  }

  static List<Outage> quickOutages() {
    return outages(SHORT, /* isBusy= */ false);
  }

  static Stream<Outage> otherOutages() {
    return Stream.of(
            outages(SHORT, /* isBusy= */ true),
            outages(LONG, /* isBusy= */ false),
            outages(LONG, /* isBusy= */ true))
        .flatMap(List::stream);
  }

  @ParameterizedTest
  @MethodSource("quickOutages")
  void consumerLosesOnlyWhatItHasChosenToLose(Outage outage) {
    long gapStart = openGap(outage);
    run(outage.length(), outage.isBusy());

    assertThat(blocksServedToOtherOrganization()).allMatch(number -> number < height());
    if (outage.mustSkip()) {
      assertThat(height())
          .as("the height before the holder returns")
          .isGreaterThan(network.chain.newest() - 2);
    } else if (!outage.maySkip()) {
      assertThat(height()).isEqualTo(gapStart);
      assertThat(waiting()).startsWith("block " + gapStart + " ");
    }
    if (outage.configuration() == Configuration.IN_GAP) {
      assertThat(waiting()).contains("block 10 is a configuration");
    }

    network.start(holder);
    run(TIME_TO_CATCH_UP, outage.isBusy());
    simulation.run(Duration.ofSeconds(1));

    assertThat(waiting()).isEmpty();
    assertThat(skipped)
        .isIn(
            outage.maySkip()
                ? List.of(List.of(), List.of(new BlockRange(gapStart, AFTER_GAP)))
                : List.of(List.of()));
    assertThat(consumed)
        .isEqualTo(
            LongStream.rangeClosed(1, network.chain.newest())
                .filter(number -> skipped.isEmpty() || number < gapStart || number >= AFTER_GAP)
                .boxed()
                .toList());
  }

  @Tag("nightly")
  @ParameterizedTest
  @MethodSource("otherOutages")
  void rulesHoldOnBusyChannelsAndInLongOutages(Outage outage) {
    consumerLosesOnlyWhatItHasChosenToLose(outage);
  }

  @Test
  void gapOnABusyChannelCausesNoSecondGap() {
    consumerLosesOnlyWhatItHasChosenToLose(
        new Outage(
            Policy.SKIP,
            /* hasLedger= */ false,
            /* isLateJoiner= */ false,
            /* isBusy= */ true,
            Configuration.AFTER_GAP,
            LONG));
  }

  /**
   * Leaves the reader behind blocks that only the stopped holder has, and returns their first
   * number.
   */
  private long openGap(Outage outage) {
    subscribe(outage);
    network.order(4, 10);
    if (!outage.isLateJoiner()) {
      network.start(reader);
      network.await(() -> height() == 5);
      Stream.of("leader1", "holder", "leader2")
          .forEach(other -> simulation.network().separate("reader", other));
    }
    network.order(5, 10);
    network.order(
        outage.configuration() == Configuration.IN_GAP
            ? Kind.GUEST_ORGANIZATION
            : Kind.TRANSACTIONS);
    network.order(10, 10);
    network.awaitHeight(holder);
    holder.node().kill();
    network.awaitHeight(outsider);

    // Like peers that joined from a snapshot, the others can only serve the later blocks.
    for (SimulatedCommitter peer : List.of(leader, outsider)) {
      peer.node().kill();
      network.start(peer);
      network.serve(peer, number -> peer.disk().read(number).filter(block -> number >= AFTER_GAP));
    }
    if (outage.isLateJoiner()) {
      network.start(reader);
    }
    simulation.network().rejoinAll();
    network.order(2, 10);
    network.order(
        outage.configuration() == Configuration.AFTER_GAP
            ? Kind.GUEST_ORGANIZATION
            : Kind.TRANSACTIONS,
        Kind.TRANSACTIONS);
    return outage.isLateJoiner() ? 1 : 5;
  }

  private void subscribe(Outage outage) {
    if (!outage.hasLedger()) {
      reader.removeLedger();
    }
    reader.consume(
        new CommitListener.Ignoring() {
          @Override
          public void skipped(ChannelId channel, BlockRange blocks) {
            skipped.add(blocks);
          }

          @Override
          public void committing(ChannelId channel, long number, Bytes block) {
            consumed.add(number);
          }
        },
        switch (outage.policy()) {
          case WAIT -> GapPolicy.waitForEveryBlock();
          case START_AFTER_GAP -> GapPolicy.startAt(AFTER_GAP);
          case SKIP -> GapPolicy.skip(range -> {});
        });
  }

  private void run(Duration length, boolean isBusy) {
    for (long step = length.dividedBy(STEP); step > 0; step--) {
      network.order(isBusy ? 1 : 0, 10);
      simulation.run(STEP);
    }
  }

  private List<Long> blocksServedToOtherOrganization() {
    CompletableFuture<List<Content.Payload>> answer = new CompletableFuture<>();
    long ticket =
        outsider
            .node()
            .command(
                new Command.FetchBlocks(
                    network.chain.channel(),
                    new PeerAddress(reader.node().pkiId(), Simulation.externalEndpoint("reader")),
                    new Content.RemoteStateRequest(AFTER_GAP, AFTER_GAP + 2)));
    simulation.listen(
        new SimulationListener() {
          @Override
          public void told(SimulatedNode node, Output output) {
            if (node.equals(outsider.node())
                && output instanceof Output.Replied(long replied, Reply.Fetched fetched)
                && replied == ticket) {
              answer.complete(fetched.blocks());
            }
          }
        });
    network.await(answer::isDone);
    return answer.join().stream().map(Content.Payload::number).toList();
  }

  private long height() {
    return reader.committer().orElseThrow().height();
  }

  private String waiting() {
    return reader.channel().orElseThrow().snapshot().waiting();
  }
}
