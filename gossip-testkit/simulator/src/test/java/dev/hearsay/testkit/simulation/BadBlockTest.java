// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.ORG1;
import static dev.hearsay.testkit.simulation.Networks.blocksAt;
import static dev.hearsay.testkit.simulation.Networks.events;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.event.GossipEvent.BlocksSkipped;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Rejection;
import org.junit.jupiter.api.Test;

/** Invalid blocks are rejected, and valid ones are still delivered. */
class BadBlockTest extends SimulatedChannelFixture {

  @Test
  void blocksOutOfOrderAreDeliveredAsTheyArrive() {
    mallory.send(messages.block(3));
    mallory.send(messages.block(1));
    mallory.send(messages.block(2));

    assertRejected(mallory);
    assertThat(blocksAt(target)).containsExactly(3L, 1L, 2L);
    assertThat(blocksAt(observer)).containsExactlyInAnyOrder(1L, 2L, 3L);
  }

  @Test
  void blockFarAheadIsDeliveredAndThoseBeforeItFollow() {
    mallory.send(messages.block(1_000_000));
    channel.publish(publisher, 1);
    channel.publish(publisher, 2);
    await(() -> blocksAt(target).size() == 3);

    assertRejected(mallory);
    assertThat(blocksAt(target)).startsWith(1_000_000L).contains(1L, 2L);
  }

  @Test
  void invalidBlockFarAheadSkipsNothing() {
    mallory.send(messages.invalidBlock(-1));
    mallory.send(messages.block(1));

    assertRejected(mallory, Rejection.BAD_BLOCK);
    assertThat(events(target, BlocksSkipped.class)).isEmpty();
    assertThat(blocksAt(target)).containsExactly(1L);
  }

  @Test
  void blockBelowTheLedgerHeightIsRejectedAsOld() {
    execute(target, new Command.UpdateLedgerHeight(CHANNEL, 10));

    mallory.send(messages.block(9));
    mallory.send(messages.block(10));

    assertRejected(mallory, Rejection.OLD_BLOCK);
    assertThat(blocksAt(target)).containsExactly(10L);
  }

  @Test
  void copyOfADeliveredBlockIsRejectedEvenIfItIsInvalid() {
    mallory.send(messages.block(1));

    mallory.send(messages.block(1));
    mallory.send(messages.invalidBlock(1));

    assertRejected(mallory, Rejection.KNOWN_BLOCK, Rejection.KNOWN_BLOCK);
    assertThat(blocksAt(target)).containsExactly(1L);
  }

  @Test
  void invalidCopiesOfOnePeerDoNotBlockTheValidOneOfAnother() {
    ScriptedPeer correct = peer("correct", ORG1);
    correct.connect(target);

    for (long number = 1; number <= 10; number++) {
      mallory.sendAtOnce(messages.unsigned(messages.invalidBlock(number)));
      mallory.sendAtOnce(messages.unsigned(messages.block(number, Bytes.EMPTY)));
      mallory.sendAtOnce(messages.unsigned(messages.block(number, Bytes.utf8("nonsense"))));
      correct.send(messages.block(number));

      assertThat(blocksAt(target)).containsOnlyOnce(number);
    }

    assertRejected(correct);
    assertThat(rejections(target, idOf(mallory)))
        .hasSize(30)
        .contains(Rejection.BAD_BLOCK)
        .isSubsetOf(Rejection.BAD_BLOCK, Rejection.OVERLOADED, Rejection.KNOWN_BLOCK);
  }

  @Test
  void blockFromAnOrganizationOutsideTheChannelIsRejected() {
    foreignPeer.send(messages.block(1));
    assertRejected(foreignPeer, Rejection.NOT_IN_CHANNEL);
    assertThat(blocksAt(target)).isEmpty();

    mallory.send(messages.block(1));

    assertThat(blocksAt(target)).containsExactly(1L);
  }
}
