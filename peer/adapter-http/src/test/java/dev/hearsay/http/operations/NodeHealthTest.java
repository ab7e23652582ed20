// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.service.GossipService;
import dev.hearsay.fixtures.StubbedNode;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class NodeHealthTest {

  @Test
  void nodeThatDoesNotRespondInTimeHasAProblemUntilItDoes() {
    CompletableFuture<Void> response = new CompletableFuture<>();
    Optional<GossipService> node = Optional.of(StubbedNode.responding(response));
    NodeHealth health = new NodeHealth(() -> node, Optional::empty, Duration.ofMillis(10));

    assertThat(health.problem()).contains("the node has not responded within 10 ms");

    response.complete(null);

    assertThat(health.problem()).isEmpty();
  }

  @Test
  void nodeThatRespondsButCannotSignHasAProblem() {
    Optional<GossipService> node =
        Optional.of(StubbedNode.responding(CompletableFuture.completedStage(null)));
    NodeHealth health = new NodeHealth(() -> node, () -> Optional.of("no key"), Duration.ZERO);

    assertThat(health.problem()).contains("no key");
  }
}
