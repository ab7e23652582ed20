// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.HeartbeatFlags;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.time.Now;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Executes the application's commands and replies to each exactly once. Owned by the node loop. */
final class CommandHandler {

  private final NodeComponents components;
  private final NodePorts ports;
  private final TrustUpdates trust;

  /** The channels whose first join is running. They count toward the limit in call order. */
  private final Set<ChannelId> reserved = new HashSet<>();

  CommandHandler(NodeComponents components, NodePorts ports, NodeEnvironment environment) {
    this.components = components;
    this.ports = ports;
    this.trust = new TrustUpdates(ports.channels(), ports.tls(), environment.offload());
  }

  void handle(long ticket, Command command, Now now) {
    switch (command) {
      case Command.Immediate immediate -> {
        execute(immediate, now);
        done(ticket);
      }
      case Command.InChannel inChannel -> executeInTurn(ticket, inChannel, now);
      case Command.SubscriberRead read -> {
        components.passThrough.read(read);
        components.subscribers.read(read, now);
      }
      case Command.CountQueued ignored ->
          components.outputs.reply(
              ticket, new Reply.Queued(components.connections.queuedMessages()));
      case Command.InspectSupply(var channel, long number, boolean exists) ->
          components.outputs.reply(
              ticket,
              components
                  .channels
                  .supplyOf(channel, number, exists, now)
                  .<Reply>map(Reply.Supply::new)
                  .orElse(new Reply.UnknownChannel(channel)));
      case Command.WatchLeader(var channel, var leader) ->
          components.leaders.watch(ticket, channel, leader);
      case Command.FetchBlocks fetch -> components.blockFetches.send(ticket, fetch, now);
      case Command.ListResponding(var age) ->
          components.blockFetches.listResponding(ticket, age, now);
    }
  }

  private void executeInTurn(long ticket, Command.InChannel command, Now now) {
    ChannelId channel = command.channel();
    if (components.order.isFull(channel)) {
      components.outputs.reply(
          ticket, new Reply.TooManyWaiting(components.order.waitingIn(channel)));
    } else {
      components.order.runInTurn(
          channel, command.dataBytes(), later -> execute(ticket, command, later), now);
    }
  }

  private void execute(long ticket, Command.InChannel command, Now now) {
    switch (command) {
      case Command.JoinChannel(var config) -> join(ticket, config);
      case Command.LeaveChannel(var channel) -> leave(ticket, channel, now);
      case Command.UpdateLedgerHeight(var channel, long height, var lastHash, long advertised) ->
          doneIf(
              components.channels.updateLedgerHeight(channel, height, lastHash, advertised, now),
              ticket,
              channel);
      case Command.UpdateChaincodes(var channel, var chaincodes) ->
          doneIf(components.channels.updateChaincodes(channel, chaincodes, now), ticket, channel);
      case Command.Gossip gossip -> gossip(ticket, gossip, now);
      case Command.Send(var ignored, var envelope, var lane, var targets) -> {
        components.stop.sentData(now);
        targets.forEach(target -> components.connections.send(target, envelope, lane, now));
        done(ticket);
      }
      case Command.SendByCriteria criteria -> sendByCriteria(ticket, criteria, now);
    }
  }

  private void execute(Command.Immediate command, Now now) {
    switch (command) {
      case Command.Connect(var seed) -> components.discovery.connect(seed, now);
      case Command.Contact(var peer) -> components.discovery.contact(peer, now);
      case Command.UpdateMetadata(var metadata) ->
          components.discovery.updateMetadata(metadata, now);
      case Command.Suspect(var cleared) -> revalidateIdentitiesExcept(new HashSet<>(cleared), now);
      case Command.LimitStoredBlocks(long maxBytes) ->
          components.channels.limitStoredBlocks(maxBytes, now);
      case Command.LimitMemory(
              long stateInfoBytes,
              long unreadBytes,
              long unsentBytes,
              int responseBytes) -> {
        components.blockFetches.limitResponses(responseBytes);
        components.connections.limitQueuedBlocks(unsentBytes);
        components.channels.limitStateInfos(stateInfoBytes, now);
        components.subscribers.limit(unreadBytes, now);
      }
      case Command.RequireEveryBlock(ChannelId channel, boolean required) ->
          components.channels.requireEveryBlock(channel, required);
      case Command.ListInServiceDiscovery(boolean listed) ->
          components.channels.listInServiceDiscovery(listed, now);
      case Command.StandBy ignored -> components.discovery.advertise(HeartbeatFlags.STANDS_BY);
      case Command.Respond(var to, var envelope, var lane) -> {
        components.stop.sentData(now);
        components.connections.respond(to, envelope, lane, now);
      }
      case Command.Acknowledge(var message, String error) -> {
        components.stop.sentData(now);
        components.connections.acknowledge(message, error, now);
      }
      case Command.Decline(var message) -> components.negativeAnswers.declined(message, now);
      case Command.Subscribe(long subscription, var interest) ->
          subscribe(subscription, interest, now);
      case Command.SubscribePassThrough(long subscription, var interest) ->
          components.passThrough.add(subscription, interest);
      case Command.Unsubscribe(long subscription) -> {
        components.passThrough.remove(subscription);
        components.subscribers.remove(subscription, now);
      }
      case Command.Stop(var timeout) -> components.stop.begin(timeout, now);
    }
  }

  /**
   * Registers a subscriber immediately, so that it misses no message during a configuration update.
   * If its channel is still being joined, the past blocks depend on the commands that are waiting.
   */
  private void subscribe(long subscription, Interest interest, Now now) {
    ChannelId channel = interest.channel();
    components.subscribers.add(subscription, interest, now);
    Consumer<Now> reportPast =
        later -> components.subscribers.skip(subscription, components.channels.pastBlocks(channel));
    if (isJoined(channel)) {
      reportPast.accept(now);
    } else {
      components.order.runInTurn(channel, 0, reportPast, now);
    }
  }

  private void done(long ticket) {
    components.outputs.reply(ticket, new Reply.Done());
  }

  private void doneIf(boolean isJoined, long ticket, ChannelId channel) {
    components.outputs.reply(
        ticket, isJoined ? new Reply.Done() : new Reply.UnknownChannel(channel));
  }

  // ---- Joining a channel: validate, update the crypto and transport adapters, then apply

  private void join(long ticket, ChannelConfig config) {
    Optional<String> error = components.channels.validate(config, reserved.size());
    if (error.isPresent()) {
      rejectConfig(ticket, config, error.get());
    } else {
      if (!isJoined(config.channel())) {
        reserved.add(config.channel());
      }
      components.order.pause(config.channel());
      trust.accept(ticket, config);
    }
  }

  /**
   * Applies a configuration to its channel after the crypto and transport adapters have accepted
   * the configuration. All identities are revalidated, because the set of trusted identities may
   * have changed.
   */
  void configAccepted(long ticket, ChannelConfig config, Now now) {
    revalidateIdentitiesExcept(List.of(), now);
    Optional<String> error = components.channels.validate(config);
    if (error.isEmpty()) {
      components.channels.configure(config, now);
      updateAdmission(config.channel(), now);
      done(ticket);
    } else {
      rejectConfig(ticket, config, error.get());
      endTrustUnlessJoined(config.channel(), now);
    }
    endJoin(config.channel(), now);
  }

  /** Ends a join whose configuration the crypto or transport adapter has rejected. */
  void configRefused(long ticket, ChannelConfig config, String detail, Now now) {
    rejectConfig(ticket, config, detail);
    endJoin(config.channel(), now);
  }

  private void endJoin(ChannelId channel, Now now) {
    trust.completed();
    reserved.remove(channel);
    components.order.resume(channel, now);
  }

  private void rejectConfig(long ticket, ChannelConfig config, String detail) {
    ports
        .metrics()
        .on(new GossipEvent.ChannelConfigRefused(config.channel(), config.sequence(), detail));
    components.outputs.reply(ticket, new Reply.UnusableConfig(config.channel(), detail));
  }

  // ---- Leaving a channel

  private void leave(long ticket, ChannelId channel, Now now) {
    if (isJoined(channel)) {
      components.departures.begin(ticket, channel, now);
    } else {
      doneIf(false, ticket, channel);
    }
  }

  /**
   * Stops trusting the organizations of a channel, unless the node is in the channel or a running
   * join succeeds. Called once the peers have had time to notice that the node has left.
   */
  void endTrustUnlessJoined(ChannelId channel, Now now) {
    components.order.runNext(
        channel,
        later -> {
          if (!isJoined(channel)) {
            components.order.pause(channel);
            trust.forget(channel);
          }
        },
        now);
  }

  /** Revalidates all identities, because a channel's organizations are no longer trusted. */
  void trustEnded(ChannelId channel, Now now) {
    trust.completed();
    revalidateIdentitiesExcept(List.of(), now);
    components.order.resume(channel, now);
  }

  private boolean isJoined(ChannelId channel) {
    return components.channels.view(channel).filter(view -> !view.left()).isPresent();
  }

  /**
   * Revalidates all known identities except those in {@code cleared}, and repeats pending
   * verifications.
   */
  private void revalidateIdentitiesExcept(Collection<PkiId> cleared, Now now) {
    components.verifications.invalidatePending();
    components.blockVerifications.invalidatePending();
    components.connections.invalidatePendingHandshakes();
    components
        .identities
        .identitiesToRevalidate(known -> !cleared.contains(known.pkiId()), now)
        .forEach(components.revalidations::request);
  }

  // ---- Sending messages to a channel

  /** The candidates were selected on the caller's thread, and may have left the channel since. */
  private void sendByCriteria(long ticket, Command.SendByCriteria command, Now now) {
    components.stop.sentData(now);
    ChannelId channel = command.among();
    if (channel.isNone()) {
      components.acknowledgedSends.begin(ticket, command, peer -> true, now);
    } else if (isJoined(channel)) {
      Set<PkiId> peers = new HashSet<>();
      components
          .channels
          .view(channel)
          .orElseThrow()
          .peers()
          .forEach(peer -> peers.add(peer.member().pkiId()));
      components.acknowledgedSends.begin(ticket, command, peers::contains, now);
    } else {
      doneIf(false, ticket, channel);
    }
  }

  /**
   * Pushes a message. If the message is a block, it is also stored so that other peers can pull it.
   * A block that does not belong to the chain is rejected.
   */
  private void gossip(long ticket, Command.Gossip command, Now now) {
    SignedMessage message = command.message();
    ChannelId channel = command.channel();
    if (!isJoined(channel)) {
      doneIf(false, ticket, channel);
    } else if (components.backpressure.admits(ticket)) {
      if (message.content() instanceof Content.DataMessage(Content.Payload block)) {
        Optional<String> problem =
            components.channels.publishBlock(channel, message, command.link(), now);
        if (problem.isPresent()) {
          components.outputs.reply(
              ticket, new Reply.ForkedBlock(channel, block.number(), problem.get()));
          return;
        }
      }
      components.stop.gossiped(message.content(), now);
      components.push.add(message, PkiId.NONE, now);
      components.backpressure.published(channel, ticket);
      if (command.acceptedTicket() != 0) {
        done(command.acceptedTicket());
      }
    }
  }

  /** Updates which blocks the channels accept after a subscriber has fallen behind or caught up. */
  void admissionChanged(Now now) {
    components.channels.views().forEach(view -> updateAdmission(view.channel(), now));
  }

  private void updateAdmission(ChannelId channel, Now now) {
    components.channels.blockAdmission(channel, components.subscribers.admission(channel), now);
  }
}
