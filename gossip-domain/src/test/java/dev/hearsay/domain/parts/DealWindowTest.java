// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.domain.parts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.parts.PartMessage.Announcement;
import dev.hearsay.domain.parts.PartMessage.Status;
import dev.hearsay.domain.parts.PartsFixture.Node;
import dev.hearsay.domain.testing.NoCompressor;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The limits of the window of a source with two members, only one of which acknowledges blocks. */
final class DealWindowTest {

  private static final int SMALL = Layout.MIN_PART_BYTES;

  private final PartsFixture fixture = new PartsFixture();
  private final Node source = fixture.node();
  private final List<Node> members = List.of(fixture.node(), fixture.node());
  private final PartServices services =
      new PartServices(
          PartsFixture.CHANNEL, source, fixture.codec, NoCompressor.queue(), source, source.events);
  private DealWindow window = new DealWindow(services, Long.MAX_VALUE);

  /** Starts dealing a block, and returns its root hash. */
  private Bytes start(long number, int size) {
    SignedMessage block = fixture.block(number, size);
    Bytes whole = block.envelope().payload();
    Announcement announcement = fixture.split(source, number, block).getFirst().announcement();
    MerkleTree tree = new MerkleTree(announcement.manifest().layout().split(whole));
    window.start(
        new Deal.Prepared(announcement, whole, tree), source.members(), fixture.time.now());
    return tree.root();
  }

  private void acknowledge(long number, Bytes root) {
    window.receive(
        new Status(number, root, new BitSet()),
        members.getFirst().self(),
        /* isBlockWaiting= */ false,
        fixture.time.now());
    window.advance(fixture.time.now());
  }

  @Test
  void atMost128BlocksAreInFlightAndAsManyAreKeptForRepairs() {
    LongStream.range(0, 128).forEach(number -> start(number, SMALL));
    assertThat(window.hasRoomFor(SMALL, fixture.time.now())).isFalse();

    acknowledge(128, start(128, SMALL));
    start(129, SMALL);

    assertThat(window.bytes()).isEqualTo((128L + 1) * SMALL);
    assertThat(source.events.of(GossipEvent.BlockPushed.class)).hasSize(130);
  }

  @Test
  void keptBlocksFitInAMembersBufferUnlessThereIsOnlyOne() {
    window = new DealWindow(services, 2L * SMALL);
    LongStream.range(0, 3).forEach(number -> acknowledge(number, start(number, SMALL)));
    assertThat(window.bytes()).isEqualTo(2L * SMALL);

    acknowledge(3, start(3, 3 * SMALL));

    assertThat(window.dropOldest(/* inFlight= */ false)).isTrue();
    assertThat(window.isEmpty()).isTrue();
  }

  @Test
  void unacknowledgedBlockIsKeptForAWhileAfterItLeavesTheWindow() {
    start(1, SMALL);
    acknowledge(1, Bytes.utf8("the root of another block"));
    assertThat(window.isInFlight(1)).isTrue();

    fixture.time.pause(Duration.ofSeconds(10));
    window.advance(fixture.time.now());
    assertThat(window.bytes()).isEqualTo(SMALL);
    fixture.time.pause(Duration.ofSeconds(10));
    window.advance(fixture.time.now());

    assertThat(window.isEmpty()).isTrue();
  }
}
