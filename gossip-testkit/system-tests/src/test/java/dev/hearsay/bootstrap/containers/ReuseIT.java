// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.hearsay.testkit.containers.HearsayContainer;
import dev.hearsay.testkit.containers.HearsayNetwork;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Networks that outlast a run. The build sets the variable that permits it. */
@WithEngine
@Timeout(900)
@Tag("nightly")
final class ReuseIT {

  /** So that what a killed run of this test has left is not continued. */
  private static final String RUN = UUID.randomUUID().toString();

  /** As each run of a test describes it. */
  private static HearsayNetwork network() {
    return new HearsayNetwork()
        .withOrganization("Org1MSP", 2)
        .withEachNode(node -> node.withEnv("RUN", RUN))
        .withReuse(true);
  }

  private static List<String> containers(HearsayNetwork network) {
    return network.nodes().stream().map(HearsayContainer::getContainerId).toList();
  }

  @Test
  void nextRunContinuesUnlessAContainerHasChanged() {
    HearsayNetwork first = network();
    HearsayNetwork second = network();
    HearsayNetwork changed =
        network().withNode("peer1.org1", node -> node.withEnv("HEARSAY_LOG_LEVEL", "INFO"));
    Path genesisBlock;
    try (first;
        second;
        changed) {
      first.start();
      first.publish(1);
      assertThatIllegalStateException().isThrownBy(() -> first.revoke("peer1.org1"));
      first.isolate("peer0.org1");
      first.node("peer1.org1").kill();
      List<String> before = containers(first);

      second.start();
      second.publish(1);
      second.awaitBlocks();
      assertThat(containers(second)).isEqualTo(before);
      assertThat(second.node("peer1.org1").blocks()).containsExactly(1L, 2L);

      changed.start();
      changed.publish(1);
      changed.awaitBlocks();
      assertThat(containers(changed)).doesNotContainAnyElementsOf(before);
      assertThat(changed.node("peer0.org1").blocks()).containsExactly(1L);
      genesisBlock = changed.getGenesisBlock();
    }
    assertThat(genesisBlock).doesNotExist();
  }
}
