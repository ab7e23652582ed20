// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.domain.block.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.block.BlockFixture;
import dev.hearsay.domain.block.BlockFixture.Node;
import org.junit.jupiter.api.Test;

/** Tests when a node takes new blocks from another organization instead of waiting for a push. */
final class LocalSourceTest {

  private final BlockFixture fixture = new BlockFixture();
  private final Node leader = fixture.node("leader");
  private final Node foreign = fixture.node("foreign");
  private final Node node = fixture.node("node").started();

  LocalSourceTest() {
    node.foreign.add(foreign);
    node.commit(1);
  }

  private void push(long number) {
    node.fetcher.onPushFrom(leader.identity.pkiId());
    node.push(number);
    fixture.advanceMillis(100);
  }

  private void commitInOtherOrg(long number) {
    foreign.has(number);
    node.statedHeights.put(foreign, number + 1);
    node.blocks.heightClaimedByOtherOrg(number + 1, fixture.time.now());
    fixture.advanceMillis(100);
  }

  @Test
  void nodeWaitsWhileItsSourceIsConnected() {
    push(1);
    commitInOtherOrg(2);

    assertThat(node.delivered).containsExactly(1L);
  }

  @Test
  void nodeWaitsForAPeerToWhichItNeverHadALink() {
    node.connected = false;
    push(1);
    commitInOtherOrg(2);

    assertThat(node.delivered).containsExactly(1L);
  }

  @Test
  void nodeAsksAnotherOrganizationFromTheLossOfItsSourceUntilTheNextPush() {
    push(1);
    node.connected = false;
    commitInOtherOrg(2);
    node.connected = true;
    commitInOtherOrg(3);
    push(4);
    commitInOtherOrg(5);

    assertThat(node.delivered).containsExactly(1L, 2L, 3L, 4L);
  }
}
