// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import static dev.hearsay.domain.channel.StateInfoEntry.stateInfoOf;

import dev.hearsay.domain.connection.Messenger;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content.StateInfo;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.msgstore.FairShares;
import dev.hearsay.domain.msgstore.MessageRules;
import dev.hearsay.domain.msgstore.MessageStore;
import dev.hearsay.domain.msgstore.MessageStoreSettings;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.MessageCheck;
import dev.hearsay.domain.trust.MessageCheck.Signer;
import dev.hearsay.domain.trust.VerifiedMessage;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Handles StateInfos for channels that this node has not joined (channels §10). The StateInfos are
 * relayed within the local organization so that they reach the members of those channels.
 *
 * <p>These StateInfos are accepted only from peers in the local organization. The signature is
 * verified, but the author's right to read the channel is not, because this node does not know the
 * channel's configuration. The StateInfos are kept in a store that is limited in entry count and
 * total size. Its capacity is shared fairly among authors. Old entries expire.
 */
final class UnjoinedChannels {

  private record Key(PkiId author, Bytes mac) {}

  private final ChannelContext node;
  private final Messenger messenger;
  private final Rejections rejections;
  private final MessageStoreSettings bounds;
  private final FairShares<PkiId> shares;
  private final MessageStore<Key, SignedMessage> newest;

  UnjoinedChannels(ChannelContext node) {
    this.node = node;
    this.messenger = node.services().messenger();
    this.rejections = node.services().rejections().about("state info of an unknown channel, ");
    this.bounds =
        new MessageStoreSettings(
            node.limits().maxUnknownStateInfos(),
            node.limits().maxUnknownBytes(),
            node.settings().unknownChannelMemory());
    this.shares =
        new FairShares<>(node.limits().maxUnknownStateInfos(), node.limits().maxUnknownBytes());
    this.newest =
        new MessageStore<>(
            bounds,
            MessageRules.signed(UnjoinedChannels::keyOf, message -> stateInfoOf(message).time()),
            this::onRemoved);
  }

  /** Called when a StateInfo is replaced or expires. */
  private void onRemoved(SignedMessage message) {
    shares.remove(keyOf(message).author(), message.weight());
  }

  private static Key keyOf(SignedMessage message) {
    StateInfo info = stateInfoOf(message);
    return new Key(info.pkiId(), info.channelMac());
  }

  ResourceUsage usage() {
    return new ResourceUsage("state infos of unknown channels", newest.size(), bounds.maxEntries());
  }

  /**
   * Handles a StateInfo whose MAC does not match any joined channel.
   *
   * @param callback called with the message once it is verified
   */
  void receive(
      ReceivedMessage message, StateInfo info, Now now, BiConsumer<VerifiedMessage, Now> callback) {
    PkiId from = message.from().peer().pkiId();
    Optional<ValidatedIdentity> author = node.identities().get(info.pkiId(), now);
    if (info.channelMac().length() != ChannelMac.LENGTH) {
      rejections.add(Rejection.BAD_CHANNEL_MAC, from, info.channelMac().length() + " bytes");
    } else if (!info.pkiId().isWellFormed()) {
      rejections.add(Rejection.BAD_PKI_ID_LENGTH, from, info.pkiId().value().length() + " bytes");
    } else if (author.isEmpty()) {
      rejections.add(Rejection.UNKNOWN_IDENTITY, from, "of " + info.pkiId());
      node.listener().unknownAuthor(info.pkiId(), now);
    } else if (!node.isOwn(message.from().peer().org())) {
      rejections.add(Rejection.UNKNOWN_CHANNEL, from, "by " + message.from().peer().org());
    } else if (node.isSelf(info.pkiId())) {
      rejections.add(Rejection.OWN_PKI_ID, from, "for a channel that this node has not joined");
    } else if (!newest.wouldAccept(message.signed())) {
      rejections.add(Rejection.STALE_STATE_INFO, from, "of " + info.pkiId());
    } else if (message.signed().envelope().weight() > node.limits().maxStateInfoBytes()) {
      rejections.add(Rejection.OVERSIZED_MESSAGE, from, "of " + info.pkiId());
    } else if (!isWithinShare(message.signed())) {
      rejectOverShare(message.signed(), from);
    } else {
      MessageCheck check =
          new MessageCheck(message.signed(), author.get().pkiId(), new Signer.Known(author.get()));
      node.verifications()
          .verify(check, from, now, rejections.unlessFailed(from, "of " + info.pkiId(), callback));
    }
  }

  /**
   * Returns whether adding this StateInfo would leave enough room in the store for other authors.
   * The check is repeated after verification.
   */
  private boolean isWithinShare(SignedMessage message) {
    Key key = keyOf(message);
    Optional<SignedMessage> former = newest.get(key);
    int formerWeight = former.map(SignedMessage::weight).orElse(0);
    return shares.permits(
        key.author(), former.isPresent() ? 0 : 1, message.weight() - formerWeight);
  }

  private void rejectOverShare(SignedMessage message, PkiId from) {
    rejections.add(Rejection.CHANNEL_FULL, from, "too many entries for " + keyOf(message).author());
  }

  /** Stores and relays a verified StateInfo, unless a newer one has arrived in the meantime. */
  void take(VerifiedMessage message, PkiId from, Now now) {
    StateInfo info = stateInfoOf(message.signed());
    StateInfoEntry entry = StateInfoEntry.of(message.signed(), info, message.author().org());
    if (!isWithinShare(entry.message())) {
      rejectOverShare(entry.message(), from);
      return;
    }
    switch (newest.add(entry.message(), now)) {
      case ADDED, REPLACED -> {
        shares.add(info.pkiId(), entry.message().weight());
        messenger.gossip(entry.message(), from, now);
      }
      case REFUSED ->
          rejections.add(
              Rejection.STALE_STATE_INFO, from, "a newer message arrived during verification");
      case FULL -> rejections.add(Rejection.CHANNEL_FULL, from, "no room for " + info.pkiId());
    }
  }

  /** Returns the interval at which {@link #expire} must be called. */
  Duration scanInterval() {
    return bounds.scanInterval();
  }

  /** Removes expired StateInfos. */
  void expire(Now now) {
    newest.expire(now);
  }
}
