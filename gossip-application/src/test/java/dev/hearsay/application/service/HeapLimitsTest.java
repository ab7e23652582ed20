// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.NodeSettings;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How settings follow the size of the heap. */
class HeapLimitsTest {

  private static final long MIB = 1L << 20;
  private static final NodeSettings DEFAULTS = NodeSettings.defaults();

  @Test
  void defaultsAreKeptFromOneGibibyteOn() {
    assertThat(new HeapLimits(1024 * MIB).applyTo(DEFAULTS)).isEqualTo(DEFAULTS);
  }

  @Test
  void whatASmallHeapHoldsBackIsAPartOfIt() {
    HeapLimits heap = new HeapLimits(64 * MIB);
    NodeSettings limited = heap.applyTo(DEFAULTS);

    long held =
        heap.storedBlocks()
            + limited.channels().blocks().checks().maxBytes()
            + limited.service().unreadBlocks().bytes()
            + limited.service().unpushed().bytes()
            + limited.connections().links().readAheadBytes();
    assertThat(held).isLessThan(32 * MIB);
    assertThat(
            List.of(
                limited.trust().identities().maxTotalBytes(),
                limited.trust().pull().maxTotalBytes(),
                limited.channels().limits().maxUnknownBytes()))
        .allMatch(bytes -> bytes <= 4 * MIB);
  }

  @Test
  void limitThatIsLowAlreadyIsKept() {
    NodeSettings low = new HeapLimits(16 * MIB).applyTo(DEFAULTS);

    assertThat(new HeapLimits(64 * MIB).applyTo(low)).isEqualTo(low);
  }
}
