// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.blocksAt;
import static dev.hearsay.testkit.simulation.Networks.peersOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Interest;
import dev.hearsay.application.node.Reply;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.SignedMessage;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A stopped node sends nothing more, neither to its embedder nor to peers. */
class StoppedNodeTest extends SimulatedChannelFixture {

  @AfterEach
  @Override
  void channelStillDeliversBlocks() {
    channel.publish(publisher, lastBlock);
    await(() -> blocksAt(observer).contains(lastBlock));
    assertThat(blocksAt(target)).doesNotContain(lastBlock);
  }

  @Test
  void stopIsReplied() {
    assertThat(execute(target, new Command.Stop())).isEqualTo(new Reply.Done());

    simulation.run(Duration.ofSeconds(1));

    assertThat(target.view().stopped()).isTrue();
    assertThat(mallory.isConnected()).isFalse();
  }

  @Test
  void commandsAfterAStopAreNotReplied() {
    execute(target, new Command.Stop());

    List<Long> tickets = commands().map(target::command).toList();
    simulation.run(Duration.ofSeconds(30));

    assertThat(tickets).allMatch(ticket -> target.replies().to(ticket).isEmpty());
  }

  @Test
  void stoppedNodeSendsNothingToPeers() {
    execute(target, new Command.Stop());
    simulation.run(Duration.ofSeconds(1));
    int before = target.events().size();

    commands().forEach(target::command);
    ScriptedPeer late = peer("late", Networks.ORG1);
    late.connect(target);
    late.send(messages.block(1));
    simulation.run(Duration.ofSeconds(30));

    assertThat(target.events()).hasSize(before);
    assertThat(late.received()).isEmpty();
    assertThat(peersOf(observer)).doesNotContain(target.pkiId());
  }

  private Stream<Command> commands() {
    SignedMessage block = channel.block(1);
    return Stream.of(
        new Command.JoinChannel(channel.config(2)),
        new Command.LeaveChannel(CHANNEL),
        new Command.UpdateLedgerHeight(CHANNEL, 5),
        new Command.UpdateChaincodes(CHANNEL, List.of()),
        new Command.Gossip(block),
        new Command.UpdateMetadata(Bytes.EMPTY),
        new Command.Suspect(List.of()),
        new Command.Subscribe(9, Interest.EVERYTHING),
        new Command.SubscribePassThrough(10, Interest.EVERYTHING),
        new Command.Unsubscribe(9),
        new Command.Stop());
  }
}
