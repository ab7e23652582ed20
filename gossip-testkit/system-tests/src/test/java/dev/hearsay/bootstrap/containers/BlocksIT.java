// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.containers;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Shares its network with {@link RecoveryIT}. */
@WithEngine
@Order(Integer.MAX_VALUE)
@Tag("slow")
final class BlocksIT extends SharedNetwork {
  @Test
  void blocksReachAllNodes() {
    NETWORK.publish(3);
    NETWORK.awaitBlocks();

    assertThat(NETWORK.node("peer2.org2").blocks()).contains(1L, 2L, 3L);
  }
}
