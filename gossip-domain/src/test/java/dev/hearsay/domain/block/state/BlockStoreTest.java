// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.block.BlockFixture;
import dev.hearsay.domain.block.BlockName;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.msgstore.MemoryBudget;
import dev.hearsay.domain.pull.LoweredPullLimits;
import dev.hearsay.domain.pull.PullLimits;
import dev.hearsay.domain.testing.TestRandomness;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A store that holds blocks 10 to 19 and offers at most four of them at a time. */
final class BlockStoreTest {

  private static final PullLimits LIMITS = LoweredPullLimits.with(it -> it.maxDigests = 4);
  private static final BlockSettings SETTINGS =
      BlockSettings.defaults()
          .withPull(BlockSettings.defaults().pull().with(it -> it.limits = LIMITS));

  private final BlockFixture fixture = new BlockFixture();
  private final MemoryBudget budget = new MemoryBudget(Long.MAX_VALUE);
  private final BlockStore store = new BlockStore(SETTINGS, new TestRandomness(7), budget);

  BlockStoreTest() {
    for (long number = 10; number < 20; number++) {
      store.add(number, fixture.block(number).envelope(), fixture.time.now());
    }
  }

  @Test
  void limitedOffersStartWithTheNewestBlocksAndCoverAllInTime() {
    Set<Bytes> offered = new HashSet<>();
    for (int i = 0; i < 100; i++) {
      List<Bytes> names = store.namesFrom(10);
      assertThat(names).hasSize(4).doesNotHaveDuplicates();
      assertThat(names).startsWith(BlockName.of(19), BlockName.of(18));
      offered.addAll(names);
    }
    assertThat(offered).hasSize(10);
    assertThat(store.namesFrom(16)).hasSize(4).startsWith(BlockName.of(16));
  }

  @Test
  void removedAndExpiredBlocksAreReleasedFromTheBudget() {
    store.remove(new BlockRange(10, 15));
    assertThat(store.contains(19)).isTrue();
    assertThat(budget.bytes()).isPositive().isEqualTo(store.bytes());

    fixture.advance(Duration.ofDays(1));
    store.expire(fixture.time.now());
    assertThat(budget.bytes()).isZero();
  }

  @Test
  void committedBlocksLeaveTheHeapButTheLastHundredAreStillOffered() {
    for (long number = 20; number < 200; number++) {
      store.add(number, fixture.block(number, 100_000).envelope(), fixture.time.now());
    }

    store.ledgerHolds(150);

    assertThat(store.get(149)).isEmpty();
    assertThat(store.get(150)).isPresent();
    assertThat(store.sizeOf(49)).isGreaterThan(100_000);
    assertThat(store.contains(48)).isFalse();

    store.ledgerHolds(200);

    assertThat(store.get(199)).isPresent();
    assertThat(budget.bytes()).isLessThan(1 << 20);
  }
}
