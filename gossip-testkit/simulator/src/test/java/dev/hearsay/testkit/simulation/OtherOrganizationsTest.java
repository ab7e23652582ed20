// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.testkit.memory.LinkCondition;
import dev.hearsay.testkit.memory.Passage;
import java.time.Duration;
import java.util.List;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An organization without a source gets blocks quickly, and one with a source fetches nothing. */
@Tag("slow")
final class OtherOrganizationsTest {

  private static final int SMALL = 1_000;

  private static SuppliersAndReaders network(long seed, int readers) {
    return new SuppliersAndReaders(seed, /* supplierCount= */ 2, readers, NodeSettings.defaults());
  }

  private static NodeSettings storingFor(Duration lifetime) {
    NodeSettings defaults = NodeSettings.defaults();
    BlockSettings.Store store = defaults.channels().blocks().store();
    BlockSettings blocks =
        defaults
            .channels()
            .blocks()
            .with(values ->
                values.store =
                    new BlockSettings.Store(store.maxBytes(), lifetime, store.maxBlockCount()));
    return defaults.with(defaults.channels().with(values -> values.blocks = blocks));
  }

  @ParameterizedTest
  @CsvSource({"PT0.2S, PT400S", "PT1S, PT400S", "PT3S, PT400S", "PT1S, PT24H"})
  void organizationWithoutASourceGetsBlocksWithinASecond(Duration interval, Duration lifetime) {
    SuppliersAndReaders network = new SuppliersAndReaders(1, 2, 2, storingFor(lifetime));
    network.append((int) Duration.ofMinutes(1).dividedBy(interval), SMALL, interval);
    network.finish();

    assertThat(network.delaysFrom(1).getLast()).isLessThan(ofSeconds(10));
    assertThat(network.medianDelayFrom(1)).isLessThan(ofSeconds(1));
  }

  @ParameterizedTest
  @CsvSource({"true, 0", "false, 0", "true, 30", "false, 30"})
  void organizationWithASourceThatIsASecondLateFetchesNothing(boolean isGossiped, int outage) {
    SuppliersAndReaders network = network(1, 2);
    IntConsumer source =
        isGossiped
            ? number -> network.push(network.readers.getFirst(), number)
            : number -> network.readers.forEach(reader -> network.deliver(reader, number));
    append(network, 5, ofSeconds(1), source);
    network.append(outage, SMALL, ofSeconds(1));
    network.finish();
    assertThat(network.crossingsFrom(1).contains(1)).isEqualTo(outage > 0);

    int first = network.height();
    append(network, 30, ofSeconds(1), source);

    // The fetcher can be ahead of the source once more.
    assertThat(network.crossingsFrom(outage > 0 ? first + 1 : first)).containsOnly(0);
  }

  /** The followers of such a leader wait up to 8 s, so now and then, they overtake it anyway. */
  @ParameterizedTest
  @CsvSource({"1, 3, PT0.2S, 10", "2, 3, PT1S, 30", "3, 6, PT0.2S, 30", "4, 6, PT1S, 10"})
  void organizationReturnsToALeaderWithoutBlockGossip(
      long seed, int readers, Duration lag, int outage) {
    SuppliersAndReaders network = network(seed, readers);
    IntConsumer leader = number -> network.deliver(network.readers.getFirst(), number);
    append(network, 10, lag, leader);
    network.append(outage, SMALL, ofSeconds(1));

    int first = network.height();
    append(network, 60, lag, leader);
    network.finish();

    assertThat(network.crossingsFrom(first).stream().mapToInt(copies -> copies).sum())
        .isLessThan(20);
  }

  /** A Fabric peer answers no notice, but its height is sometimes the first to arrive. */
  @ParameterizedTest
  @CsvSource({"1, 3", "2, 6"})
  void organizationReturnsToALeaderThatOnlyReportsItsHeight(long seed, int readers) {
    SuppliersAndReaders network = network(seed, readers);
    network.append(20, SMALL, ofSeconds(1));

    int first = network.height();
    append(network, 60, ofMillis(50), number -> network.commit(network.readers.getFirst(), number));
    network.finish();

    assertThat(network.crossingsFrom(first + 20)).containsOnly(0);
  }

  /** Appends a block per second, which reaches the local source after the given lag. */
  private static void append(
      SuppliersAndReaders network, int count, Duration lag, IntConsumer source) {
    for (int block = 0; block < count; block++) {
      int number = network.append(SMALL);
      network.simulation.run(lag);
      source.accept(number);
      network.simulation.run(ofSeconds(1).minus(lag));
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 1000000, 5", "2, 2000000, 6"})
  void oneSupplierWithASlowUplinkDelaysNoBlockForLong(long seed, int size, int intervalSeconds) {
    SuppliersAndReaders network = new SuppliersAndReaders(seed, 3, 4, NodeSettings.defaults());
    network.append(10, SMALL, ofSeconds(1));
    network.simulation.limitUplink(network.suppliers.get(1), /* bytesPerSecond= */ 60_000);

    int first = network.height();
    network.append(15, size, ofSeconds(intervalSeconds));
    network.finish();

    assertThat(network.delaysFrom(first).getLast()).isLessThan(ofSeconds(9));
    assertThat(network.crossingsFrom(first)).contains(2).allMatch(copies -> copies <= 2);
  }

  enum Failure {
    KILLED,
    FROZEN,
    /** Its requests reach the suppliers, but it gets no response. */
    DEAF
  }

  @ParameterizedTest
  @CsvSource({
    "1, 2, KILLED, 1000, PT1S",
    "2, 6, KILLED, 200000, PT1S",
    "3, 2, FROZEN, 200000, PT8.5S",
    "4, 6, FROZEN, 1000, PT8.5S",
    "5, 3, DEAF, 1000, PT8.5S",
    "6, 6, DEAF, 200000, PT8.5S"
  })
  void failedFetcherIsReplacedOnce(
      long seed, int readers, Failure failure, int size, Duration longestDelay) {
    SuppliersAndReaders network = network(seed, readers);
    network.append(20, size, ofSeconds(1));
    SimulatedNode fetcher = network.fetcher();
    switch (failure) {
      case KILLED -> fetcher.kill();
      case FROZEN -> fetcher.pause();
      case DEAF -> network.suppliers.forEach(supplier -> loseAll(network, supplier, fetcher));
    }
    network.readers.remove(fetcher);

    int first = network.height();
    network.append(30, size, ofSeconds(1));
    network.finish();

    assertThat(network.delaysFrom(first).getLast()).isLessThan(longestDelay);
    assertThat(network.delaysFrom(first + 10).getLast()).isLessThan(ofSeconds(1));
  }

  private static void loseAll(SuppliersAndReaders network, SimulatedNode from, SimulatedNode to) {
    LinkCondition lossy =
        new LinkCondition() {
          @Override
          public List<Passage> pass(Passage passage) {
            return List.of();
          }
        };
    network.simulation.network().impose(from.name(), to.name(), lossy, () -> {});
  }

  @ParameterizedTest
  @CsvSource({"1, 4", "2, 8"})
  void oneNodeReplacesAKilledLeaderAtOnce(long seed, int readers) {
    SuppliersAndReaders network = network(seed, readers);
    SimulatedNode leader = network.readers.removeFirst();
    append(network, 10, Duration.ZERO, number -> network.push(leader, number));
    leader.kill();

    int first = network.height();
    network.append(20, SMALL, ofSeconds(1));
    network.finish();

    assertThat(network.delaysFrom(first).getLast()).isLessThan(ofSeconds(2));
    assertThat(network.crossingsFrom(first + 2)).containsOnly(1);
  }
}
