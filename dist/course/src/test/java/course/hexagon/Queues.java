// SPDX-License-Identifier: Apache-2.0
package course.hexagon;

import static org.assertj.core.api.Assertions.assertThat;

import detector.adapter.QueueNetwork;
import detector.domain.Network;
import java.util.List;
import java.util.Optional;

/** Tests {@link QueueNetwork} directly, because the student's tests might not use it at all. */
final class Queues {

  private Queues() {}

  static void assertDeliver() {
    QueueNetwork queues = new QueueNetwork();
    Network b = queues.join("b");
    Network c = queues.join("c");
    Ports.send(queues.join("a"), "b");

    assertThat(List.of(Ports.receive(c), Ports.receive(b), Ports.receive(b)))
        .withFailMessage("QueueNetwork must deliver a heartbeat once, and only to its recipient")
        .containsExactly(Optional.empty(), Optional.of("a"), Optional.empty());
  }
}
