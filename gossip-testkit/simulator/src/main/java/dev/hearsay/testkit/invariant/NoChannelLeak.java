// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import dev.hearsay.domain.channel.ChannelMac;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.testkit.simulation.SentMessage;
import dev.hearsay.testkit.simulation.Simulation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that no channel message reaches a node that is not allowed to have it. Pushed blocks,
 * pulled blocks and leadership messages may go only to channel members in the sender's
 * organization. State transfer messages may go to channel members in any organization. StateInfo
 * messages and requests may go to channel members in any organization, and to all peers in the
 * sender's organization. So may state transfer requests, because a node that the channel does not
 * admit cannot tell which peers are members. An empty private data response does not reveal
 * anything that was not in the request, so it may go to any peer.
 */
final class NoChannelLeak extends Invariant {

  private final Simulation simulation;
  private final ExpectedState expected;

  /**
   * The channel for each MAC. A StateInfo identifies its channel by a MAC, which is a hash of the
   * author's PKI-ID and the channel name.
   */
  private final Map<Bytes, ChannelId> channelsByMac = new HashMap<>();

  NoChannelLeak(Simulation simulation, ExpectedState expected, ViolationReporter reporter) {
    super("no message leaves its channel", reporter);
    this.simulation = simulation;
    this.expected = expected;
  }

  @Override
  public void sent(SentMessage sent) {
    ChannelId channel = sent.message().message().channel();
    switch (sent.content()) {
      case Content.AliveMessage _ -> {}
      case Content.StateInfo state -> checkMac(sent, state.pkiId(), state.channelMac());
      case Content.StateInfoSnapshot snapshot -> checkStateInfos(sent, snapshot.elements());
      case Content.StateInfoPullRequest request ->
          checkMac(sent, sent.sender().pkiId(), request.channelMac());
      case Content.RemoteStateRequest _ when sent.isWithinOrg() -> {}
      case Content.RemoteStateRequest _ -> checkReceiver(sent, channel, false);
      case Content.RemoteStateResponse _ -> checkReceiver(sent, channel, false);
      case Content.RemotePrivateDataResponse response when response.elements().isEmpty() -> {}
      case Content _ when !channel.isNone() -> checkReceiver(sent, channel, true);
      case Content _ -> {}
    }
  }

  private void checkReceiver(SentMessage sent, ChannelId channel, boolean onlyWithinOrg) {
    if (!expected.isMember(channel, sent.receiver()) || (onlyWithinOrg && !sent.isWithinOrg())) {
      report(sent, "a " + sent.content().getClass().getSimpleName() + " of " + channel);
    }
  }

  private void checkStateInfos(SentMessage sent, List<Envelope> elements) {
    if (sent.isWithinOrg()) {
      return;
    }
    for (Envelope element : elements) {
      if (simulation.decode(element).content() instanceof Content.StateInfo state) {
        checkMac(sent, state.pkiId(), state.channelMac());
      }
    }
  }

  private void checkMac(SentMessage sent, PkiId author, Bytes mac) {
    if (!sent.isWithinOrg()) {
      channelOf(author, mac)
          .filter(channel -> !expected.isMember(channel, sent.receiver()))
          .ifPresent(channel -> report(sent, "StateInfo of " + channel));
    }
  }

  /** Returns the channel that a MAC refers to, or empty if it matches no existing channel. */
  private Optional<ChannelId> channelOf(PkiId author, Bytes mac) {
    if (!channelsByMac.containsKey(mac)) {
      expected
          .channels()
          .forEach(channel -> channelsByMac.put(ChannelMac.of(author, channel), channel));
    }
    return Optional.ofNullable(channelsByMac.get(mac));
  }
}
