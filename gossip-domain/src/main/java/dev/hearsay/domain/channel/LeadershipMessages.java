// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Content.LeadershipMessage;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.msgstore.MessageRules;
import dev.hearsay.domain.msgstore.MessageStore;
import dev.hearsay.domain.msgstore.MessageStoreSettings;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.MessageCheck;
import dev.hearsay.domain.trust.MessageCheck.Signer;
import dev.hearsay.domain.trust.VerifiedMessage;
import java.util.Optional;

/**
 * The leadership messages that peers in the local organization have sent in one channel (channels
 * §6 and §7).
 *
 * <p>The newest message from each author is stored and passed to subscribers, but never relayed.
 * Stored messages expire, so an older message is rejected as outdated only while the newer one is
 * still stored.
 */
final class LeadershipMessages {

  private final ChannelSession session;
  private final ChannelContext node;
  private final Rejections rejections;
  private final MessageStore<PkiId, SignedMessage> newest;

  LeadershipMessages(ChannelSession session) {
    this.session = session;
    this.node = session.node();
    this.rejections = session.rejections().about("leadership ");
    int authors = node.limits().maxLeaders();
    this.newest =
        new MessageStore<>(
            new MessageStoreSettings(
                authors,
                (long) authors * node.limits().maxStateInfoBytes(),
                node.settings().leadershipMemory()),
            MessageRules.signed(
                message -> contentOf(message).pkiId(), message -> contentOf(message).time()));
  }

  private static LeadershipMessage contentOf(SignedMessage message) {
    if (message.content() instanceof LeadershipMessage leadership) {
      return leadership;
    }
    throw new IllegalArgumentException("not a leadership message: " + message);
  }

  /** Handles a leadership message with a legal tag. */
  void receive(ReceivedMessage message, LeadershipMessage leadership, Now now) {
    ConnectionInfo from = message.from();
    Optional<ValidatedIdentity> author = node.identities().get(leadership.pkiId(), now);
    if (!node.isOwn(from.peer().org())) {
      rejections.add(Rejection.NOT_OWN_ORGANIZATION, from, "of " + from.peer().org());
    } else if (!newest.wouldAccept(message.signed())) {
      rejections.add(Rejection.STALE_LEADERSHIP, from, "of " + leadership.pkiId());
    } else if (author.isEmpty()) {
      rejections.add(Rejection.UNKNOWN_IDENTITY, from, "of " + leadership.pkiId());
      node.listener().unknownAuthor(leadership.pkiId(), now);
    } else if (!node.isOwn(author.get().org())) {
      rejections.add(Rejection.NOT_OWN_ORGANIZATION, from, "by " + author.get().org());
    } else if (isOversized(message)) {
      rejections.add(Rejection.OVERSIZED_MESSAGE, from, "of " + leadership.pkiId());
    } else {
      verify(message, author.get(), now);
    }
  }

  private boolean isOversized(ReceivedMessage message) {
    return message.signed().envelope().weight() > node.limits().maxStateInfoBytes();
  }

  private void verify(ReceivedMessage message, ValidatedIdentity author, Now now) {
    PkiId from = message.from().peer().pkiId();
    session.verifyWhileJoined(
        new MessageCheck(message.signed(), author.pkiId(), new Signer.Known(author)),
        from,
        now,
        rejections.unlessFailed(
            from, "of " + author.pkiId(), (verified, later) -> apply(verified, from, later)));
  }

  private void apply(VerifiedMessage message, PkiId from, Now now) {
    // Only the author and the time are needed later, and the author could pad the bytes.
    SignedMessage kept =
        new SignedMessage(Envelope.unsigned(Bytes.EMPTY), message.signed().message());
    switch (newest.add(kept, now)) {
      case ADDED, REPLACED -> node.listener().delivered(session.channel(), message, from, now);
      case REFUSED ->
          rejections.add(
              Rejection.STALE_LEADERSHIP, from, "a newer message arrived during verification");
      case FULL -> rejections.add(Rejection.CHANNEL_FULL, from, "too many authors");
    }
  }

  /** Removes expired messages. */
  void expire(Now now) {
    newest.expire(now);
  }
}
