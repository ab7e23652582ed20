// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.blocksAt;
import static dev.hearsay.testkit.simulation.Networks.events;
import static dev.hearsay.testkit.simulation.Networks.peersOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Reply;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.event.GossipEvent.ChannelConfigRefused;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.SignedMessage;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Invalid commands for channels. */
class ChannelCommandsTest extends SimulatedChannelFixture {

  private static final ChannelId NOWHERE = ChannelId.of("nowhere");

  @Test
  void commandForAChannelThatWasNotJoinedFailsWithItsName() {
    assertThat(commandsFor(NOWHERE).map(command -> execute(target, command)))
        .hasSize(4)
        .containsOnly(new Reply.UnknownChannel(NOWHERE));
    assertThat(target.view().channel(NOWHERE)).isEmpty();
  }

  @Test
  void commandForAChannelThatWasLeftFailsWithItsName() {
    ChannelId other = ChannelId.of("other");
    execute(target, new Command.JoinChannel(channel.config(other, 1)));
    execute(target, new Command.LeaveChannel(other));

    assertThat(commandsFor(other).map(command -> execute(target, command)))
        .containsOnly(new Reply.UnknownChannel(other));
  }

  @Test
  void blockForAChannelThatWasNotJoinedIsNotSent() {
    observer.record();
    SignedMessage block = blockOf(NOWHERE);

    execute(target, new Command.Gossip(block));
    mallory.send(messages.block(1));

    assertThat(observer.received()).doesNotContain(block.envelope());
    assertThat(blocksAt(target)).containsExactly(1L);
  }

  @Test
  void configurationWithALowerSequenceIsIgnored() {
    execute(target, new Command.JoinChannel(channel.config(5)));

    assertUnusable(channel.config(4), 5);
  }

  @Test
  void configurationWithoutOrganizationsIsIgnored() {
    assertUnusable(new ChannelConfig(CHANNEL, 2, List.of(), List.of()), 1);
  }

  @Test
  void configurationWithoutTheOwnOrganizationIsIgnored() {
    ChannelConfig usual = channel.config(2);

    assertUnusable(new ChannelConfig(CHANNEL, 2, usual.ordererOrgs(), usual.ordererOrgs()), 1);
  }

  @Test
  void channelWithAnIllegalNameIsNotJoined() {
    ChannelId name = ChannelId.of("../etc");

    assertThat(execute(target, new Command.JoinChannel(channel.config(name, 1))))
        .isInstanceOf(Reply.UnusableConfig.class);
    assertThat(target.view().channels()).hasSize(1);
  }

  @Test
  void commandsTakeEffectInTheOrderOfTheCalls() {
    ChannelId other = ChannelId.of("other");
    List<Long> tickets =
        Stream.<Command>of(
                new Command.JoinChannel(channel.config(other, 5)),
                new Command.Gossip(blockOf(other)),
                new Command.JoinChannel(channel.config(other, 4)),
                new Command.LeaveChannel(other),
                new Command.UpdateLedgerHeight(other, 5),
                new Command.JoinChannel(channel.config(other, 4)),
                new Command.UpdateLedgerHeight(other, 5))
            .map(target::command)
            .toList();

    await(() -> target.replies().to(tickets.getLast()).isPresent());

    assertThat(tickets)
        .map(ticket -> target.replies().to(ticket).orElseThrow().getClass().getSimpleName())
        .containsExactly(
            "Done", "Done", "UnusableConfig", "Done", "UnknownChannel", "Done", "Done");
  }

  @Test
  void messagesForManyUnconnectedPeersAreBounded() {
    long unlimited = Long.MAX_VALUE;
    target.command(new Command.LimitMemory(unlimited, unlimited, 10_000, Integer.MAX_VALUE));
    for (int i = 0; i < 10; i++) {
      PeerAddress stranger =
          new PeerAddress(new PkiId(Bytes.utf8("stranger " + i)), Endpoint.of("nowhere", 1 + i));
      target.command(
          new Command.Send(
              CHANNEL, channel.block(i, 10_000).envelope(), Lane.BLOCKS, List.of(stranger)));
    }

    assertThat(execute(target, new Command.CountQueued()))
        .isInstanceOfSatisfying(
            Reply.Queued.class, queued -> assertThat(queued.messages()).hasSize(2));
  }

  private void assertUnusable(ChannelConfig config, long inForce) {
    assertThat(execute(target, new Command.JoinChannel(config)))
        .isInstanceOf(Reply.UnusableConfig.class);
    assertThat(events(target, ChannelConfigRefused.class))
        .extracting(ChannelConfigRefused::sequence)
        .containsExactly(config.sequence());
    assertThat(target.view().channel(CHANNEL).orElseThrow().config().sequence()).isEqualTo(inForce);
    assertThat(peersOf(target)).hasSize(2);
  }

  private Stream<Command> commandsFor(ChannelId name) {
    return Stream.of(
        new Command.LeaveChannel(name),
        new Command.UpdateLedgerHeight(name, 5),
        new Command.UpdateChaincodes(name, List.of()),
        new Command.Gossip(blockOf(name)));
  }

  private SignedMessage blockOf(ChannelId name) {
    return simulation.unsigned(new ScriptedMessages(simulation, name).block(1));
  }
}
