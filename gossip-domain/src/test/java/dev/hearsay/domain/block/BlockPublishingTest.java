// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.block.BlockFixture.Node;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.testing.TestIdentities;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** How blocks of the embedding program are handled. */
class BlockPublishingTest {

  private static final Duration CHECK = Duration.ofMillis(1);

  private final BlockFixture fixture = new BlockFixture();
  private final Node node = fixture.node("node");

  @Test
  void publishedBlockIsOfferedButNotDeliveredToLocalSubscribers() {
    assertThat(node.publish(fixture.block(0))).isEmpty();

    assertThat(node.delivered).isEmpty();
    assertThat(node.forwarded).isEmpty();
    assertThat(node.store.numbers()).containsExactly(0L);
    assertThat(node.height()).isEqualTo(1);
    assertThat(node.events.of(GossipEvent.BlockDelivered.class).getFirst())
        .extracting(GossipEvent.BlockDelivered::route, GossipEvent.BlockDelivered::from)
        .containsExactly(BlockRoute.PUBLISHED, PkiId.NONE);
    node.push(0);
    assertThat(node.rejections()).containsExactly(Rejection.KNOWN_BLOCK);
  }

  @Test
  void copyInVerificationIsNotDeliveredIfTheBlockIsPublishedMeanwhile() {
    node.push(0);
    assertThat(node.publish(fixture.block(0))).isEmpty();
    fixture.advance(CHECK);

    assertThat(node.delivered).isEmpty();
    assertThat(node.rejections()).containsExactly(Rejection.KNOWN_BLOCK);
  }

  @Test
  void blockIsOfferedAgainWhenItIsPublishedAgain() {
    node.publish(fixture.linked(1, "a", "a"));

    assertThat(node.publish(fixture.linked(1, "a", "a"))).isEmpty();
    assertThat(node.store.numbers()).containsExactly(1L);
    assertThat(node.events.of(GossipEvent.BlockDelivered.class)).hasSize(1);
  }

  @Test
  void blockThatIsInTheLedgerAlreadyIsOffered() {
    node.blocks.ledgerHeight(6, Bytes.EMPTY, fixture.time.now());

    assertThat(node.publish(fixture.linked(5, "a", "a"))).isEmpty();
    assertThat(node.store.numbers()).containsExactly(5L);
    assertThat(node.height()).isEqualTo(6);
  }

  @Test
  void blockOfAForkIsNotPublished() {
    node.publish(fixture.linked(1, "a", "a"));

    assertThat(node.publish(fixture.linked(1, "b", "a"))).isPresent();
    assertThat(node.publish(fixture.linked(2, "b", "b"))).isPresent();
    assertThat(node.store.numbers()).containsExactly(1L);
    assertThat(node.height()).isZero();
    assertThat(node.rejections())
        .containsExactly(Rejection.WRONG_PREVIOUS_HASH, Rejection.WRONG_PREVIOUS_HASH);
  }

  @Test
  void onlyBlocksOfTheChannelCanBePublished() {
    SignedMessage foreign = fixture.message(BlockFixture.OTHER, 0, TestIdentities.pki("x").value());
    SignedMessage other = fixture.message(GossipMessage.of(new Content.Empty()));

    assertThatThrownBy(() -> node.publish(foreign))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("trade");
    assertThatThrownBy(() -> node.publish(other)).isInstanceOf(IllegalArgumentException.class);
  }
}
