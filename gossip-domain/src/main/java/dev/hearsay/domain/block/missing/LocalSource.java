// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.domain.block.missing;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.domain.block.BlockPeers;
import dev.hearsay.domain.block.state.BlockContext;
import dev.hearsay.domain.connection.Messenger;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The rule for requesting blocks from other organizations: <b>an organization needs one source of
 * blocks</b>. While it has none, one of its nodes is the <i>fetcher</i>, which requests each block
 * as soon as another organization announces it.
 *
 * <ul>
 *   <li>A node becomes the fetcher if it has had to get its next block from another organization,
 *       or if the link to the peer that supplied it has closed. It remains the fetcher if that peer
 *       reconnects, because a restarted leader needs time to catch up. See {@code
 *       RecoveryScenario.KILLED_STATIC_LEADER}.
 *   <li>The fetcher sends its local peers a <i>notice</i> for each block that it waits for, and
 *       repeats the notice while the response makes progress. The peers leave those blocks to the
 *       fetcher, because on a slow link, their own copies would make everyone wait longer.
 *   <li>The fetcher resigns as soon as a block reaches the organization in another way. A peer with
 *       its own source answers a notice, because the fetcher may always be faster than that source.
 * </ul>
 *
 * <p>{@code OtherOrganizationsTest} shows each part of the rule.
 */
public final class LocalSource {

  /** How long a notice holds. It exceeds the time until a range request is first checked. */
  private static final Duration NOTICE_LIFETIME = Duration.ofSeconds(4);

  private static final Duration NOTICE_INTERVAL = Duration.ofSeconds(1);

  private enum Role {
    /** The node expects blocks from its own organization. */
    WAITING,
    /** The node has requested its next block. If that fails, it is no use as the fetcher. */
    REQUESTING,
    /** The node is the fetcher. */
    FETCHING
  }

  /** A notice that a node is waiting for a block from another organization. */
  private record Notice(PkiId author, long number, long nanos) {}

  private final BlockContext context;
  private final Messenger messenger;
  private Role role = Role.WAITING;

  /** The peer whose closed link makes this node the fetcher. */
  private PkiId supplier = PkiId.NONE;

  private @Nullable Notice sent;
  private @Nullable Notice heard;
  private boolean isAnswered;

  /** The nonce of the request for which the sent notice was repeated. No retry gets that credit. */
  private @Nullable Long repeatedFor;

  private @Nullable Long heldUpNanos;

  /** The first block that is left to the fetcher, and its value after the next sweep. */
  private long leftFrom;

  private long nextLeftFrom;

  public LocalSource(BlockContext context) {
    this.context = context;
    this.messenger = context.services().messenger();
  }

  // ---- signs of a source

  /** Records a push. A block in parts can come from a peer to which this node has no link. */
  public void suppliedBy(PkiId peer) {
    role = Role.WAITING;
    supplier = messenger.isConnected(peer) ? peer : PkiId.NONE;
  }

  /** Records that this node is a source itself, and answers the latest notice. */
  public void suppliedLocally(Now now) {
    suppliedBy(PkiId.NONE);
    if (heard != null && !isAnswered) {
      isAnswered = true;
      context.extension().answerNotice(heard.author(), now);
    }
  }

  /** Records that the ledger got blocks without gossip, which may only have been stored before. */
  public void ledgerOvertook() {
    role = Role.WAITING;
  }

  /** Records that a requested block was the first copy to arrive. */
  public void fetchedFrom(PkiId peer) {
    if (role == Role.FETCHING && isLocal(peer)) {
      role = Role.WAITING;
    }
  }

  private boolean isLocal(PkiId peer) {
    return BlockPeers.idsOf(context.peers().ofOwnOrg()).contains(peer);
  }

  // ---- as the fetcher

  /** Checks the link to the supplier, and returns whether this node is the fetcher. */
  public boolean checkMissing() {
    if (!supplier.isNone() && !messenger.isConnected(supplier)) {
      supplier = PkiId.NONE;
      role = Role.FETCHING;
    }
    return role == Role.FETCHING;
  }

  /** Called while a request for the next block is outstanding. A skipped block needs no notice. */
  public void awaiting(long next, PkiId peer, long nonce, Now now) {
    if (context.delivered().isPast(next) || isLeftToFetcher(next, now) || isLocal(peer)) {
      return;
    }
    if (sent == null || sent.number() != next) {
      role = Role.REQUESTING;
      repeatedFor = null;
      sendNotice(next, now);
    } else if ((repeatedFor == null || repeatedFor == nonce)
        && now.hasPassed(NOTICE_INTERVAL, sent.nanos())
        && hasProgressed(peer, sent.nanos())) {
      repeatedFor = nonce;
      sendNotice(next, now);
    }
  }

  private boolean hasProgressed(PkiId peer, long sinceNanos) {
    return messenger.transfers().stream()
        .anyMatch(each -> each.peer().equals(peer) && each.progress().provenNanos() > sinceNanos);
  }

  private void sendNotice(long number, Now now) {
    sent = new Notice(PkiId.NONE, number, now.elapsedNanos());
    if (heldUpNanos == null || now.hasPassed(NOTICE_LIFETIME, heldUpNanos)) {
      context.extension().sendNotice(number, now);
    }
  }

  /** Records that a peer has returned the blocks of a range. */
  public void servedBy(PkiId peer) {
    if (role == Role.REQUESTING && !isLocal(peer)) {
      role = Role.FETCHING;
    }
  }

  /**
   * Records that this node has had to interrupt fetching. It sends no notices for a while, or its
   * slow subscriber would set the pace for the whole organization.
   */
  public void heldUp(Now now) {
    heldUpNanos = now.elapsedNanos();
  }

  // ---- as a peer of the fetcher

  /**
   * Handles a notice, unless its author is behind this node. Only the author's successor in the
   * tree takes over when the link to the author closes.
   *
   * @param winsTie whether the author remains the fetcher if both nodes wait for the same block
   */
  public void noticed(PkiId author, long number, boolean winsTie, Now now) {
    if (isBelow(number, context.delivered().height())
        || (sent != null && sent.number() == number && !winsTie)) {
      return;
    }
    if (!isLeftToFetcher(number, now)) {
      leftFrom = number;
      nextLeftFrom = number;
    }
    heard = new Notice(author, number, now.elapsedNanos());
    isAnswered = false;
    boolean isSuccessor =
        context.peers().inTree().reversed().stream()
            .limit(1)
            .anyMatch(predecessor -> predecessor.pkiId().equals(author));
    suppliedBy(isSuccessor ? author : PkiId.NONE);
  }

  /** Releases the blocks that the fetcher has had for a whole sweep, but has failed to pass on. */
  public void sweep() {
    leftFrom = nextLeftFrom;
    nextLeftFrom = heard == null ? 0 : heard.number();
  }

  /** Returns whether this node must not request the block from another organization. */
  public boolean isLeftToFetcher(long number, Now now) {
    return heard != null
        && !isBelow(number, leftFrom)
        && !now.hasPassed(NOTICE_LIFETIME, heard.nanos())
        && messenger.isConnected(heard.author());
  }
}
