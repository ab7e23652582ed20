// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.node;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.channel.ChannelState;
import dev.hearsay.domain.discovery.Discovery;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.HeartbeatFlags;
import dev.hearsay.domain.time.Now;

/**
 * Dispatches the commands that only a channel's state machines send, to stand in for a leader, to
 * fetch old blocks and to count copies. They are not part of the gossip service's API.
 */
final class PeerCommands {
  private final Discovery discovery;
  private final ChannelState channels;
  private final WatchedLeaders leaders;
  private final BlockFetches blockFetches;
  private final CopyQuestions copyQuestions;
  private final OutputBuffer outputs;

  PeerCommands(
      Discovery discovery,
      ChannelState channels,
      WatchedLeaders leaders,
      BlockFetches blockFetches,
      CopyQuestions copyQuestions,
      OutputBuffer outputs) {
    this.discovery = discovery;
    this.channels = channels;
    this.leaders = leaders;
    this.blockFetches = blockFetches;
    this.copyQuestions = copyQuestions;
    this.outputs = outputs;
  }

  void handle(long ticket, Command.OfPeer command, Now now) {
    switch (command) {
      case Command.OrdererDelivers(var channel) -> ordererDelivers(ticket, channel, now);
      case Command.StandBy _ -> standBy(ticket);
      case Command.WatchLeader(var channel, var leader) -> leaders.watch(ticket, channel, leader);
      case Command.InspectSupply block -> outputs.reply(ticket, supplyOf(block, now));
      case Command.FetchBlocks fetch -> blockFetches.send(ticket, fetch, now);
      case Command.AskForCopy question -> copyQuestions.ask(ticket, question, now);
      case Command.ListResponding(var age) -> blockFetches.listResponding(ticket, age, now);
    }
  }

  private void standBy(long ticket) {
    discovery.advertise(HeartbeatFlags.STANDS_BY);
    outputs.done(ticket);
  }

  private void ordererDelivers(long ticket, ChannelId channel, Now now) {
    channels.suppliedLocally(channel, now);
    outputs.done(ticket);
  }

  private Reply supplyOf(Command.InspectSupply block, Now now) {
    return channels
        .supplyOf(block.channel(), block.number(), block.exists(), now)
        .<Reply>map(Reply.Supply::new)
        .orElse(new Reply.UnknownChannel(block.channel()));
  }
}
