// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.blocksAt;
import static dev.hearsay.testkit.simulation.Networks.heightAt;
import static dev.hearsay.testkit.simulation.Networks.peersOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Interest;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.Rejection;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Messages of one channel have no effect in another channel of the same nodes. */
class TwoChannelsTest extends SimulatedChannelFixture {

  private static final ChannelId OTHER = ChannelId.of("other");

  private final ScriptedMessages otherMessages = new ScriptedMessages(simulation, OTHER);

  @BeforeEach
  void joinOtherChannel() {
    Interest blocks = new Interest(List.of(Content.DataMessage.class), OTHER);
    for (SimulatedNode node : nodes) {
      execute(node, new Command.JoinChannel(channel.config(OTHER, 1)));
      node.command(new Command.Subscribe(2, blocks));
    }
    await(() -> nodes.stream().allMatch(node -> peersOf(node, OTHER).size() == 2));
  }

  @Test
  void eachChannelHasItsOwnBlocks() {
    channel.publish(publisher, 1);
    publishInOtherChannel(1);
    publishInOtherChannel(2);
    await(() -> blocksAt(target, OTHER).size() == 2);
    await(() -> blocksAt(target).size() == 1);

    assertThat(blocksAt(target)).containsExactly(1L);
    assertThat(blocksAt(target, OTHER)).containsExactlyInAnyOrder(1L, 2L);
  }

  @Test
  void blockOfAnotherChannelIsRejected() {
    mallory.send(otherMessages.block(1, messages.signedBlock(1)));
    mallory.send(messages.block(1, otherMessages.signedBlock(1)));
    assertRejected(mallory, Rejection.BAD_BLOCK, Rejection.BAD_BLOCK);

    mallory.send(messages.block(1));
    mallory.send(otherMessages.block(1));

    assertThat(blocksAt(target)).containsExactly(1L);
    assertThat(blocksAt(target, OTHER)).containsExactly(1L);
  }

  @Test
  void channelsHaveSeparateLedgerHeights() {
    execute(target, new Command.UpdateLedgerHeight(CHANNEL, 7));
    execute(target, new Command.UpdateLedgerHeight(OTHER, 9));

    await(() ->
        heightAt(observer, CHANNEL, target.pkiId()) == 7
            && heightAt(observer, OTHER, target.pkiId()) == 9);
    mallory.send(otherMessages.block(8));
    mallory.send(messages.block(8));

    assertRejected(mallory, Rejection.OLD_BLOCK);
    assertThat(blocksAt(target)).containsExactly(8L);
  }

  @Test
  void peerOfOneChannelIsNoPeerOfAnother() {
    becomeMember(mallory);

    mallory.send(otherMessages.hello(1));

    assertRejected(mallory, Rejection.NOT_ELIGIBLE);
    assertThat(peersOf(target)).contains(idOf(mallory));
    assertThat(peersOf(target, OTHER)).doesNotContain(idOf(mallory));
  }

  @Test
  void nonceOfOneChannelIsNotAcceptedInAnother() {
    becomeMember(mallory);
    sendSigned(mallory, otherMessages.stateInfo(idOf(mallory)));
    mallory.send(messages.block(1));

    mallory.send(messages.hello(7));
    mallory.send(otherMessages.request(7, 1, 1));
    assertRejected(mallory, Rejection.UNSOLICITED);
    await(() -> !blocksPerUpdate().isEmpty());
    assertThat(blocksPerUpdate()).as("the request is declined").containsExactly(0);
    mallory.send(messages.request(7, 1, 1));

    assertThat(blocksPerUpdate()).containsExactly(0, 1);
  }

  private List<Integer> blocksPerUpdate() {
    return mallory.received(Content.DataUpdate.class).stream()
        .filter(update -> update.type() == PullType.BLOCK)
        .map(update -> update.data().size())
        .toList();
  }

  @Test
  void leavingOneChannelDoesNotAffectAnother() {
    execute(target, new Command.LeaveChannel(OTHER));
    await(() -> !peersOf(observer, OTHER).contains(target.pkiId()));

    channel.publish(publisher, 1);
    publishInOtherChannel(1);
    await(() -> blocksAt(target).size() == 1);
    await(() -> blocksAt(observer, OTHER).size() == 1);

    assertThat(blocksAt(target, OTHER)).isEmpty();
    assertThat(peersOf(observer)).contains(target.pkiId());
  }

  private void publishInOtherChannel(long number) {
    publisher.command(simulation.gossip(OTHER, number, otherMessages.signedBlock(number)));
  }
}
