// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.block.BlockMemory;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.parts.PartBudgets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How settings follow the size of the heap. */
class HeapLimitsTest {

  private static final long MIB = 1L << 20;
  private static final NodeSettings DEFAULTS = NodeSettings.defaults();

  @Test
  void defaultsAreKeptOnALargeHeap() {
    assertThat(new HeapLimits(8192 * MIB).applyTo(DEFAULTS)).isEqualTo(DEFAULTS);
  }

  /** The factors are the hard limits of the buffers, as multiples of their settings. */
  @ParameterizedTest
  @ValueSource(longs = {64, 128, 256, 1_024, 4_096})
  void sharesAddUpToLessThanTheHeap(long mebibytes) {
    HeapLimits heap = new HeapLimits(mebibytes * MIB);
    NodeSettings limited = heap.applyTo(DEFAULTS);
    BlockSettings.Checks checks = limited.channels().blocks().checks();
    PartBudgets parts = PartBudgets.of(checks.maxBlockBytes(), checks.maxBytes());

    long total =
        heap.storedBlocks()
            + parts.parts().maxBytes()
            + parts.announcements().maxBytes()
            + 2 * BlockMemory.forBlockChecks(checks)
            + 3 * BlockMemory.forMessageChecks(checks)
            + BlockMemory.forOffers(checks)
            + heap.unreadBlocks() * 9 / 8
            + heap.fetchedBlocks()
            + heap.batches()
            + heap.stateInfos()
            + limited.channels().limits().maxUnknownBytes()
            + limited.trust().identities().maxTotalBytes()
            + limited.trust().pull().maxTotalBytes()
            + heap.unsentBlocks()
            + limited.connections().links().readAheadBytes()
            + 2 * heap.privateData();

    assertThat(total).isLessThan(heap.heapBytes());
  }

  @Test
  void limitThatIsLowAlreadyIsKept() {
    NodeSettings low = new HeapLimits(16 * MIB).applyTo(DEFAULTS);

    assertThat(new HeapLimits(64 * MIB).applyTo(low)).isEqualTo(low);
  }
}
