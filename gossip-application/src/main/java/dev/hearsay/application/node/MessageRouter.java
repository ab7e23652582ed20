// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.block.serve.BlockDigests;
import dev.hearsay.domain.compression.BlockCompression;
import dev.hearsay.domain.connection.ConnectionListener;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.event.GossipEvent.PurgeCause;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.TagRules;
import dev.hearsay.domain.time.Now;
import java.util.List;

/**
 * Routes each message from an authenticated peer to the component that handles its content, and
 * each connection event to the affected components.
 */
final class MessageRouter implements ConnectionListener {

  private final NodeComponents components;
  private final Rejections rejections;

  MessageRouter(NodeComponents components, Rejections rejections) {
    this.components = components;
    this.rejections = rejections;
  }

  @Override
  public void received(ReceivedMessage message, Now now) {
    TopicMessage.read(message)
        .ifPresentOrElse(inTopic -> routeInTopic(inTopic, now), () -> route(message, now));
  }

  private void routeInTopic(TopicMessage.Received received, Now now) {
    if (received.message().data().length() > TopicMessage.MAX_BYTES) {
      components.topicReceiver.reject(
          received, Rejection.OVERSIZED_MESSAGE, "it is too large", now);
    } else if (received.message().kind() == TopicMessage.Kind.ANSWER) {
      components.topicSender.answered(received, now);
    } else {
      components.topicReceiver.receive(received, now);
    }
  }

  private void route(ReceivedMessage message, Now now) {
    // As in Fabric, pass-through subscribers receive messages before the tag is checked.
    List<Interest> subscribers =
        isExtendedRange(message) ? List.of() : components.passThrough.offer(message);
    components.negativeAnswers.offered(message, subscribers.size());
    if (!TagRules.isLegal(message.signed().message())) {
      String detail = TagRules.describeIllegal(kindOf(message), message.signed().message());
      rejections.add(Rejection.ILLEGAL_TAG, message.from(), detail);
      return;
    }
    ChannelId channel = message.signed().message().channel();
    if (!channel.isNone() && !channel.isWellFormed()) {
      reject(Rejection.BAD_CHANNEL_NAME, message);
      return;
    }
    switch (message.content()) {
      case Content.AliveMessage _ -> components.discovery.receive(message, now);
      case Content.MembershipRequest _ -> components.discovery.receive(message, now);
      case Content.MembershipResponse _ -> components.discovery.receive(message, now);
      case Content.Pull pull when pull.type() == PullType.IDENTITY ->
          components.certStore.receive(message, now);
      case Content.Pull _ -> components.channels.receive(message, now);
      case Content.DataMessage _ -> components.channels.receive(message, now);
      case Content.StateInfo _ -> components.channels.receive(message, now);
      case Content.StateInfoSnapshot _ -> {
        if (!components.copyQuestions.receive(message)) {
          components.channels.receive(message, now);
        }
      }
      case Content.StateInfoPullRequest _ -> components.channels.receive(message, now);
      case Content.LeadershipMessage _ -> components.channels.receive(message, now);
      case Content.RemoteStateRequest _ -> receiveStateTransfer(subscribers, message, now);
      case Content.RemoteStateResponse response -> {
        if (!components.blockFetches.receive(message, response)
            && !components.copyQuestions.receive(message)) {
          receiveStateTransfer(subscribers, message, now);
        }
      }
      case Content.PrivateDataMessage _ ->
          components.negativeAnswers.receivePrivateData(message, now);
      case Content.RemotePrivateDataRequest _ ->
          components.negativeAnswers.receivePrivateData(message, now);
      case Content.RemotePrivateDataResponse _ ->
          components.negativeAnswers.receivePrivateData(message, now);
      case Content.PeerIdentityMessage _ -> reject(Rejection.UNEXPECTED_ELEMENT, message);
      // The connection layer handles these itself.
      case Content.ConnEstablish _ -> {}
      case Content.Acknowledgement _ -> {}
      case Content.Empty _ -> {}
    }
  }

  /** Only nodes exchange digests and compressed blocks, which an application could not read. */
  private static boolean isExtendedRange(ReceivedMessage message) {
    boolean isDigest = BlockDigests.isMarkedBy(message.signed().message().nonce());
    return switch (message.content()) {
      case Content.RemoteStateRequest _ -> isDigest;
      case Content.RemoteStateResponse(var blocks) ->
          isDigest || blocks.stream().anyMatch(BlockCompression::isCompressed);
      default -> false;
    };
  }

  /**
   * Lets the node handle a state transfer message, unless a subscription has taken over such
   * messages by naming their type.
   */
  private void receiveStateTransfer(List<Interest> subscribers, ReceivedMessage message, Now now) {
    Class<? extends Content> type = message.content().getClass();
    if (subscribers.stream().noneMatch(interest -> interest.contents().contains(type))) {
      components.channels.receive(message, now);
    }
  }

  /** Counts a message that the node does not accept. */
  void reject(Rejection reason, ReceivedMessage message) {
    rejections.add(
        reason, message.from(), kindOf(message) + " with tag " + message.signed().message().tag());
  }

  private static String kindOf(ReceivedMessage message) {
    return message.content().getClass().getSimpleName();
  }

  @Override
  public void proved(ValidatedIdentity identity, Now now) {
    components.copyQuestions.linksChanged(identity.pkiId());
    components.identities.put(identity, now);
  }

  @Override
  public void disconnected(PkiId peer, Now now) {
    components.blockFetches.disconnected(peer);
    components.copyQuestions.linksChanged(peer);
    components.channels.disconnected(peer, now);
  }

  @Override
  public void sentOversized(PkiId peer) {
    components.channels.sentOversized(peer);
  }

  @Override
  public void presumedDead(PkiId peer, Now now) {
    components.discovery.presumedDead(peer, now);
  }

  @Override
  public void identitySwitched(PkiId expected, ValidatedIdentity actual, Now now) {
    components.identities.purge(expected, PurgeCause.SWITCHED, now);
    components.discovery.purge(expected, now);
  }

  @Override
  public void probed(Endpoint endpoint, boolean answered, Now now) {
    components.discovery.probed(endpoint, answered, now);
  }

  @Override
  public void identified(Endpoint endpoint, ValidatedIdentity identity, Now now) {
    components.discovery.identified(endpoint, identity, now);
  }

  @Override
  public void identifyFailed(Endpoint endpoint, Rejection reason, String detail, Now now) {
    components.discovery.identifyFailed(endpoint, reason, detail, now);
  }

  @Override
  public void acknowledged(long token, PkiId peer, String error, Now now) {
    components.acknowledgedSends.acknowledged(token, error);
    components.topicSender.acknowledged(token, error, now);
  }
}
