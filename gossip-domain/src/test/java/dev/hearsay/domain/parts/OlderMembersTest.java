// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.parts.PartsFixture.Node;
import org.junit.jupiter.api.Test;

/** A member of an older version accepts parts, but not compressed blocks. */
class OlderMembersTest {
  private final PartsFixture fixture = new PartsFixture();
  private final Node source = upgraded();
  private final Node relay = upgraded();
  private final Node other = upgraded();
  private final Node older = fixture.node();

  private Node upgraded() {
    Node node = fixture.node();
    node.acceptsCompression = true;
    return node;
  }

  @Test
  void compressionStartsWhenTheLastMemberIsUpgraded() {
    source.publish(fixture.block(1));
    fixture.advanceMillis(500);
    assertThat(source.compressionJobs).isZero();

    older.acceptsCompression = true;
    source.publish(fixture.block(2));
    fixture.advanceMillis(500);

    assertThat(source.compressionJobs).isOne();
    assertThat(older.delivered).containsExactly(1L, 2L);
  }

  @Test
  void relayDoesNotForwardCompressedPartsToAMemberThatTheSourceOverlooked() {
    relay.receive(source, fixture.split(source, 1, fixture.block(1)).getFirst());
    fixture.advanceMillis(10);

    assertThat(fixture.sent)
        .filteredOn(PartsFixture.Sent::isPart)
        .extracting(PartsFixture.Sent::to)
        .containsExactly(other);
  }
}
