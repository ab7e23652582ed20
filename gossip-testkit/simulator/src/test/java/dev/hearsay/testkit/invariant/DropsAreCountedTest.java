// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import static dev.hearsay.testkit.invariant.InvariantFixture.BLOCK;

import dev.hearsay.application.node.Input;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.port.LinkInfo;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Which drops are reported, and which rejections explain them. */
class DropsAreCountedTest {

  private final InvariantFixture fixture = new InvariantFixture();
  private final DropsAreCounted invariant = new DropsAreCounted(fixture.reporter());

  @Test
  void dropWithoutARejectionIsAViolation() {
    GossipEvent dropped =
        new GossipEvent.Dropped(GossipEvent.Queue.BLOCK_LANE, Rejection.LANE_FULL);

    reject(Rejection.LANE_FULL);
    invariant.emitted(fixture.node, dropped);
    invariant.stepped(fixture.node, new Input.Writable(LinkId.inbound(1)));
    fixture.assertNoViolation();

    invariant.emitted(fixture.node, dropped);
    invariant.stepped(fixture.node, new Input.Writable(LinkId.inbound(1)));
    fixture.assertOneViolation(invariant);
  }

  @Test
  void blockThatIsNeitherDeliveredNorRejectedIsAViolation() {
    reject(Rejection.KNOWN_BLOCK);
    receiveBlockAndRest();
    fixture.assertNoViolation();

    reject(Rejection.LINK_ENDED);
    receiveBlockAndRest();
    fixture.assertNoViolation();

    reject(Rejection.TLS_HANDSHAKE_FAILED);
    receiveBlockAndRest();
    fixture.assertOneViolation(invariant);
  }

  /** A corrupted block has a reason for which other messages are rejected as a whole. */
  @ParameterizedTest
  @EnumSource(names = {"UNEXPECTED_ELEMENT", "ILLEGAL_TAG"})
  void rejectionOfOneBlockDoesNotExplainTheLossOfOthersInItsUpdate(Rejection reason) {
    Envelope block = fixture.envelope(InvariantFixture.ofChannel(InvariantFixture.block(1, BLOCK)));

    reject(reason);
    invariant.stepped(fixture.node, fixture.arrival(update(block, block)));
    fixture.assertNoViolation();

    invariant.checkAtRest();
    fixture.assertOneViolation(invariant);
  }

  @Test
  void updateWithAnIllegalTagIsRejectedWithAllItsBlocks() {
    Envelope block = fixture.envelope(InvariantFixture.ofChannel(InvariantFixture.block(1, BLOCK)));
    GossipMessage update =
        new GossipMessage(0, InvariantFixture.CHANNEL, Tag.EMPTY, update(block, block).content());

    reject(Rejection.ILLEGAL_TAG);
    invariant.stepped(fixture.node, fixture.arrival(update));
    invariant.checkAtRest();

    fixture.assertNoViolation();
  }

  private static GossipMessage update(Envelope... blocks) {
    return InvariantFixture.ofChannel(new Content.DataUpdate(1, List.of(blocks), PullType.BLOCK));
  }

  @Test
  void blockThatIsTheFirstMessageOnALinkIsNotExpected() {
    invariant.stepped(
        fixture.node,
        new Input.LinkUp(LinkId.inbound(1), new LinkInfo(true, Bytes.EMPTY, Bytes.EMPTY, "two:1")));
    receiveBlockAndRest();
    fixture.assertNoViolation();

    receiveBlockAndRest();
    fixture.assertOneViolation(invariant);
  }

  private void reject(Rejection reason) {
    invariant.emitted(fixture.node, new GossipEvent.Rejected(reason, "neighbor", ""));
  }

  private void receiveBlockAndRest() {
    GossipMessage block = InvariantFixture.ofChannel(InvariantFixture.block(1, BLOCK));
    invariant.stepped(fixture.node, fixture.arrival(block));
    invariant.checkAtRest();
  }
}
