// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.block.BlockFixture.Node;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.DataRequest;
import dev.hearsay.domain.message.Content.DataUpdate;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.TagRules;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that has missed a few large blocks gets one copy of each, from all peers in parallel. */
class LateNodeTest {
  private final BlockFixture fixture = new BlockFixture();

  @Test
  void blockFromALateResponseIsNotRequestedAgainDuringItsVerification() {
    Node late = fixture.node("late").knows(fixture.node("owner").has(0)).started();
    late.checkDuration = Duration.ofSeconds(3);
    fixture.delay = sent -> Duration.ofSeconds(sent.content() instanceof DataUpdate ? 3 : 0);

    fixture.advance(Duration.ofSeconds(20));

    assertThat(late.delivered).containsExactly(0L);
    assertThat(fixture.sent(DataRequest.class)).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b", "c", "d", "e"})
  void blocksAreSpreadEvenlyOverTheirOwners(String name) {
    fixture
        .node(name)
        .knows(fixture.node("first").has(0, 1), fixture.node("second").has(0, 1))
        .started();

    fixture.advance(Duration.ofSeconds(5));

    assertThat(fixture.sent(DataRequest.class))
        .extracting(request -> request.digests().size())
        .containsExactly(1, 1);
  }

  @Test
  void blocksInMemoryArePulledWhileALedgerReadHangs() {
    fixture.peersAcceptCompression = true;
    Node owner = fixture.node("owner");
    owner.publish(fixture.block(0, 30_000));
    owner.readDuration = Duration.ofHours(1);
    Node late = fixture.node("late").knows(owner).started();
    Content range = new Content.RemoteStateRequest(5, 5);
    owner.receive(
        late.identity,
        new GossipMessage(1, BlockFixture.CHANNEL, TagRules.tagFor(range), range),
        fixture.time.now());

    fixture.advance(Duration.ofSeconds(5));

    assertThat(late.delivered).containsExactly(0L);
  }
}
