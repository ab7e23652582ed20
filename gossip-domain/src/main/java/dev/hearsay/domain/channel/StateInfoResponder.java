// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.discovery.DisclosurePolicy;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.Sha256;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Content.StateInfoSnapshot;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.message.TagRules;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.time.RateLimiter;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Answers requests for one channel's StateInfos (channels §4). Each response is a snapshot of the
 * stored StateInfos.
 *
 * <p>All organizations other than the local one are allowed to see the same StateInfos, so only two
 * snapshots are needed: one for the local organization and one for the rest. Each snapshot is
 * encoded once and cached until a StateInfo or a member changes. If the store is too large for one
 * snapshot, the newest entries are sent.
 *
 * <p>A request may carry a fingerprint of the StateInfos that its sender knows. If that fingerprint
 * matches the local one, an empty snapshot is sent. Responses are rate-limited per peer.
 */
final class StateInfoResponder {

  private static final int ANSWERS_PER_INTERVAL = 4;
  private static final int BURST = 4;

  private final ChannelContext node;
  private final Rejections rejections;
  private final ChannelId channel;
  private final StateInfoStore store;
  private final RateLimiter<PkiId> rateLimiter;
  private final DisclosurePolicy policy;
  private final Snapshot forOwnOrg = new Snapshot();
  private final Snapshot forOtherOrgs = new Snapshot();
  private final SignedMessage emptySnapshot;
  private long storeVersion;
  private long membersVersion;

  StateInfoResponder(ChannelContext node, ChannelId channel, StateInfoStore store) {
    this.node = node;
    this.rejections = node.services().rejections().about(channel + ": ");
    this.channel = channel;
    this.store = store;
    this.rateLimiter =
        RateLimiter.every(
            node.settings().requestStateInfoInterval().dividedBy(ANSWERS_PER_INTERVAL),
            BURST,
            ChannelLimits.MAX_REQUESTS);
    this.policy = new DisclosurePolicy(node.self().org());
    this.emptySnapshot = encode(List.of());
  }

  /** The StateInfos that an organization's peers are allowed to see, computed lazily. */
  private final class Snapshot {
    private @Nullable SignedMessage message;
    private @Nullable Long fingerprint;

    void invalidate() {
      message = null;
      fingerprint = null;
    }

    SignedMessage message(OrgId receiver) {
      if (message == null) {
        message = encode(newest(receiver));
      }
      return message;
    }

    long fingerprint(OrgId receiver) {
      if (fingerprint == null) {
        fingerprint =
            fingerprintOf(
                store.newestFirst().stream().filter(entry -> isFor(receiver, entry)).toList());
      }
      return fingerprint;
    }
  }

  private boolean isFor(OrgId receiver, StateInfoEntry entry) {
    return policy.mayListStateInfo(
        receiver, entry.org(), () -> node.members().hasExternalEndpoint(entry.author()));
  }

  /**
   * Answers a request, using the connection on which the request arrived.
   *
   * @param knownStateInfos the fingerprint in the request, or 0 if there was none
   */
  void answer(ConnectionInfo requester, long knownStateInfos, Now now) {
    PkiId peer = requester.peer().pkiId();
    if (!rateLimiter.tryTake(peer, now)) {
      rejections.add(Rejection.OVERLOADED, peer, "too many StateInfo requests");
      return;
    }
    OrgId org = requester.peer().org();
    Snapshot snapshot = snapshotFor(org);
    boolean knowsAll = knownStateInfos != 0 && knownStateInfos == snapshot.fingerprint(org);
    node.services()
        .messenger()
        .respond(requester, knowsAll ? emptySnapshot : snapshot.message(org), now);
  }

  /**
   * Returns the fingerprint of the StateInfos that this node may share with a peer in {@code org}.
   * The fingerprint is included in outgoing requests and is never 0.
   */
  long fingerprintFor(OrgId org) {
    return snapshotFor(org).fingerprint(org);
  }

  private Snapshot snapshotFor(OrgId org) {
    if (storeVersion != store.version()) {
      storeVersion = store.version();
      forOwnOrg.invalidate();
      forOtherOrgs.invalidate();
    }
    if (membersVersion != node.members().version()) {
      membersVersion = node.members().version();
      forOtherOrgs.invalidate();
    }
    return node.isOwn(org) ? forOwnOrg : forOtherOrgs;
  }

  private List<Envelope> newest(OrgId receiver) {
    List<Envelope> elements = new ArrayList<>();
    long bytes = 0;
    for (StateInfoEntry entry : store.newestFirst()) {
      if (isFor(receiver, entry)) {
        bytes += entry.envelope().weight();
        if (bytes > node.limits().maxSnapshotBytes()
            || elements.size() == node.limits().maxSnapshotElements()) {
          break;
        }
        elements.add(entry.envelope());
      }
    }
    return elements;
  }

  private SignedMessage encode(List<Envelope> elements) {
    StateInfoSnapshot content = new StateInfoSnapshot(elements);
    GossipMessage message = new GossipMessage(0, channel, TagRules.tagFor(content), content);
    return new SignedMessage(Envelope.unsigned(node.services().codec().encode(message)), message);
  }

  /**
   * Computes a SHA-256 hash over the author and timestamp of each StateInfo, ordered by author.
   * Only the first eight bytes are returned, because the result must fit in a request's nonce.
   */
  static long fingerprintOf(List<StateInfoEntry> entries) {
    MessageDigest digest = Sha256.digest();
    ByteBuffer buffer = ByteBuffer.allocate(2 * Long.BYTES);
    entries.stream()
        .sorted(Comparator.comparing(StateInfoEntry::author))
        .forEach(entry -> {
          PeerTime time = entry.info().time();
          digest.update(entry.author().value().asByteBuffer());
          digest.update(buffer.clear().putLong(time.incarnation()).putLong(time.sequence()).flip());
        });
    long first = ByteBuffer.wrap(digest.digest()).getLong();
    return first == 0 ? 1 : first;
  }
}
