// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.block.accept.ChannelBlocks;
import dev.hearsay.domain.connection.Messenger;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content.StateInfo;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.message.TagRules;
import dev.hearsay.domain.msgstore.AddResult;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.MessageCheck;
import dev.hearsay.domain.trust.MessageCheck.Signer;
import dev.hearsay.domain.trust.VerificationResult;
import dev.hearsay.domain.trust.VerifiedMessage;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Checks a channel's incoming StateInfos and adds them to the {@link StateInfoStore} (channels §5.1
 * and §5.2).
 *
 * <p>Cheap checks come first. A StateInfo that is already known, is outdated, or has an unknown
 * author is rejected before its signature is verified. The author must also satisfy the channel's
 * Readers policy. The elements of a snapshot are checked individually, so a bad element does not
 * affect the others.
 */
final class StateInfoAdmission {

  private final ChannelSession session;
  private final ChannelContext node;
  private final Messenger messenger;
  private final MessageCodec codec;
  private final Rejections rejections;
  private final ChannelId channel;
  private final ChannelOrgs orgs;
  private final StateInfoStore store;
  private final LocalStateInfo own;
  private final StateInfoPublisher publisher;
  private final ChannelBlocks blocks;

  StateInfoAdmission(
      ChannelSession session,
      ChannelOrgs orgs,
      StateInfoStore store,
      LocalStateInfo own,
      StateInfoPublisher publisher,
      ChannelBlocks blocks) {
    this.session = session;
    this.node = session.node();
    this.messenger = node.services().messenger();
    this.codec = node.services().codec();
    this.rejections = session.rejections();
    this.channel = session.channel();
    this.orgs = orgs;
    this.store = store;
    this.own = own;
    this.publisher = publisher;
    this.blocks = blocks;
  }

  // ---- arrival

  /** Handles the elements of a snapshot that this node requested (channels §4). */
  void receiveSnapshot(List<Envelope> elements, PkiId from, Now now) {
    int taken = Math.min(elements.size(), node.limits().maxSnapshotElements());
    if (taken < elements.size()) {
      rejections.add(
          Rejection.TOO_MANY_ELEMENTS, from, elements.size() + " elements in a snapshot");
    }
    elements.subList(0, taken).forEach(element -> element(element, from, now));
  }

  private void element(Envelope envelope, PkiId from, Now now) {
    if (store.containsBytes(envelope.key())) {
      return;
    }
    if (isOversized(envelope)) {
      rejectOversized(envelope, from);
      return;
    }
    switch (codec.decode(envelope)) {
      case Decoded.Value<SignedMessage>(SignedMessage message) -> decoded(message, from, now);
      case Decoded.Failed<SignedMessage> failed ->
          rejections.add(Rejection.of(failed.reason()), from, failed.explanation());
    }
  }

  private void decoded(SignedMessage message, PkiId from, Now now) {
    if (!(message.content() instanceof StateInfo info)) {
      rejections.add(Rejection.UNEXPECTED_ELEMENT, from, "not a state info");
    } else if (!TagRules.isLegal(message.message())) {
      rejections.add(
          Rejection.ILLEGAL_TAG,
          from,
          TagRules.describeIllegal("state info of " + info.pkiId(), message.message()));
    } else if (!isOfThisChannel(info)) {
      rejections.add(Rejection.BAD_CHANNEL_MAC, from, "of " + info.pkiId());
    } else if (node.members().lookup(info.pkiId()).isEmpty()) {
      rejections.add(Rejection.UNKNOWN_MEMBER, from, "of " + info.pkiId());
    } else {
      admit(message, info, from, false, now);
    }
  }

  private boolean isOfThisChannel(StateInfo info) {
    Optional<Bytes> known = store.get(info.pkiId()).map(StateInfoEntry::mac);
    return info.channelMac().equals(known.orElseGet(() -> ChannelMac.of(info.pkiId(), channel)));
  }

  // ---- admission

  /** Handles a StateInfo that was pushed by {@code from} and carries this channel's MAC. */
  void receivePushed(SignedMessage message, StateInfo info, PkiId from, Now now) {
    admit(message, info, from, true, now);
  }

  /**
   * Runs the cheap checks on a StateInfo and, if they pass, queues it for verification.
   *
   * @param pushed whether the StateInfo was pushed, in which case it is relayed if it is new
   */
  private void admit(SignedMessage message, StateInfo info, PkiId from, boolean pushed, Now now) {
    if (node.isSelf(info.pkiId())) {
      admitOwn(message, info, from, pushed, now);
    } else if (!store.isNew(info)) {
      rejections.add(Rejection.STALE_STATE_INFO, from, "of " + info.pkiId());
    } else if (!store.hasRoomFor(info.pkiId())) {
      rejections.add(Rejection.CHANNEL_FULL, from, "no room for " + info.pkiId());
    } else if (isOversized(message.envelope())) {
      rejectOversized(message.envelope(), from);
    } else {
      admitNew(message, info, from, pushed, now);
    }
  }

  private void admitNew(
      SignedMessage message, StateInfo info, PkiId from, boolean pushed, Now now) {
    Optional<ValidatedIdentity> author = node.identities().get(info.pkiId(), now);
    if (!rejectIfNotAdmissible(message, info, author, from)) {
      verify(message, author.orElseThrow(), from, pushed, now);
    } else if (author.isEmpty()) {
      node.listener().unknownAuthor(info.pkiId(), now);
    }
  }

  /**
   * Rejects a StateInfo if its author is unknown, is not in the channel, or belongs to an
   * organization that has used up its share of the store, or if it would be evicted immediately.
   * Called both before and after verification, because the identities, the organizations, and the
   * store may change in between.
   *
   * @param author the author's identity, or empty if it is unknown
   * @return whether the StateInfo was rejected
   */
  private boolean rejectIfNotAdmissible(
      SignedMessage message, StateInfo info, Optional<ValidatedIdentity> author, PkiId from) {
    if (author.isEmpty()) {
      rejections.add(Rejection.UNKNOWN_IDENTITY, from, "of " + info.pkiId());
    } else if (!orgs.contains(author.get().org())) {
      rejections.add(Rejection.NOT_IN_CHANNEL, from, "state info of " + author.get().org());
    } else if (!store.hasRoomFor(info.pkiId(), author.get().org(), message.weight())) {
      rejections.add(Rejection.CHANNEL_FULL, from, "too many entries for " + author.get().org());
    } else if (!store.hasMemoryFor(info, author.get().org(), message.weight())) {
      store.rejectForMemory(info.pkiId()); // Snapshots offer it again, in case room appears.
    } else {
      return false;
    }
    return true;
  }

  /**
   * Handles a received StateInfo that carries this node's PKI-ID. If it is newer than the local
   * StateInfo, it normally comes from a previous session. However, if another live node has the
   * same identity, that node's StateInfo takes precedence.
   */
  private void admitOwn(
      SignedMessage message, StateInfo info, PkiId from, boolean pushed, Now now) {
    if (own.isOutdatedBy(info.time()) && !node.members().isSelfOutdated()) {
      verify(message, node.self().identity(), from, pushed, now);
    } else {
      rejections.add(Rejection.STALE_STATE_INFO, from, "this node's own state info");
    }
  }

  private boolean isOversized(Envelope envelope) {
    return envelope.weight() > node.limits().maxStateInfoBytes();
  }

  private void rejectOversized(Envelope envelope, PkiId from) {
    rejections.add(
        Rejection.OVERSIZED_MESSAGE, from, "state info of " + envelope.weight() + " bytes");
  }

  // ---- verification

  private void verify(
      SignedMessage message, ValidatedIdentity author, PkiId from, boolean pushed, Now now) {
    BiConsumer<VerificationResult<VerifiedMessage>, Now> onResult =
        rejections.unlessFailed(
            from,
            "state info of " + author.pkiId(),
            (verified, later) -> apply(verified, from, pushed, later));
    session.verify(
        new MessageCheck(message, author.pkiId(), new Signer.Reader(author, channel)),
        from,
        now,
        onResult.andThen((result, later) -> keepHeightIfUnverified(message, result)));
  }

  private void keepHeightIfUnverified(
      SignedMessage message, VerificationResult<VerifiedMessage> result) {
    if (result instanceof VerificationResult.Failed<VerifiedMessage> failed
        && failed.reason() == Rejection.CRYPTO_ADAPTER_FAILED) {
      store.keepUnverifiedHeight(StateInfoEntry.stateInfoOf(message));
    }
  }

  // ---- applying the result

  private void apply(VerifiedMessage message, PkiId from, boolean pushed, Now now) {
    StateInfo info = StateInfoEntry.stateInfoOf(message.signed());
    if (node.isSelf(info.pkiId())) {
      rejections.add(Rejection.OWN_PKI_ID, from, "newer than this node's own state info");
      if (own.raiseIncarnation(info.time(), now)) {
        publisher.publish(now);
      }
    } else if (!rejectIfNotAdmissible(
        message.signed(), info, node.identities().get(info.pkiId(), now), from)) {
      store(message, info, from, pushed, now);
    }
  }

  private void store(VerifiedMessage message, StateInfo info, PkiId from, boolean pushed, Now now) {
    StateInfoEntry entry = StateInfoEntry.of(message.signed(), info, message.author().org());
    AddResult outcome = store.add(entry, now);
    switch (outcome) {
      case ADDED, REPLACED -> onStored(entry, message, from, pushed, now);
      case REFUSED ->
          rejections.add(Rejection.STALE_STATE_INFO, from, "superseded during verification");
      case FULL -> rejections.add(Rejection.CHANNEL_FULL, from, "no room for " + info.pkiId());
    }
  }

  private void onStored(
      StateInfoEntry entry, VerifiedMessage message, PkiId from, boolean pushed, Now now) {
    if (claimsBlocks(entry)) {
      long height = entry.properties().ledgerHeight();
      publisher.heightClaimed(entry.author(), height);
      blocks.heightClaimed(height);
    } else if (!node.isOwn(entry.org()) && !entry.properties().leftChannel()) {
      onHeightOfOtherOrg(entry.author(), entry.properties().ledgerHeight(), now);
    }
    if (pushed) {
      messenger.gossip(entry.message(), from, now);
      node.listener().delivered(channel, message, from, now);
    }
  }

  /**
   * Nodes in the tree share the work of publishing a new height early across organizations, because
   * a small organization cannot share it. Only the local height stands in for this node's own
   * publication, so a false claim suppresses nothing. In turn, a greater height makes this node ask
   * its own organization, but only for the next block.
   */
  private void onHeightOfOtherOrg(PkiId author, long height, Now now) {
    blocks.heightClaimedByOtherOrg(height, now);
    if (!node.inTree() || !BlockNumbers.isBelow(1, height)) {
      return;
    }
    if (height == own.ledgerHeight()) {
      publisher.heightClaimed(author, height);
    } else if (BlockNumbers.isBelow(own.ledgerHeight(), height)) {
      blocks.heightClaimed(own.ledgerHeight() + 1);
    }
  }

  /**
   * Returns whether a peer in the local organization claims to have blocks. A height of 1 does not
   * count as a claim, because every peer publishes that height right after joining.
   */
  private boolean claimsBlocks(StateInfoEntry entry) {
    return node.isOwn(entry.org())
        && !entry.properties().leftChannel()
        && BlockNumbers.isBelow(1, entry.properties().ledgerHeight());
  }
}
