// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import dev.hearsay.domain.connection.Clearance;
import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.VerificationResult;
import dev.hearsay.domain.trust.VerifiedMessage;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Provides access to the channel members that exchange parts, and to their keys. Implemented by the
 * channel.
 */
public interface PartPeers {

  /** Returns this node's PKI-ID. */
  PkiId self();

  /**
   * Returns the live members of the local organization that accept parts, in a deterministic order.
   * The list is empty if this node does not accept parts.
   */
  List<Reachable> members();

  /** Returns whether all {@link #members} accept parts of more than 64 KiB. */
  boolean acceptLargeParts();

  /** Returns whether all {@link #members} understand held blocks and members that are left out. */
  boolean acceptFlowControl();

  /** Returns whether a member accepts compressed blocks. */
  boolean acceptsCompression(PkiId member);

  /** Returns which blocks the peers must not get because of a configuration update. */
  default Clearance clearance() {
    return Clearance.ALL;
  }

  /** Returns the unsigned ledger height that a member claims. */
  long heightClaimedBy(PkiId member);

  /**
   * Signs an outgoing message. If signing fails, {@code onFailed} receives a one-line log message.
   */
  void sign(
      GossipMessage draft,
      BiConsumer<SignedMessage, Now> onSigned,
      BiConsumer<String, Now> onFailed);

  /** Verifies that a message received from {@code from} was signed by {@code author}. */
  void verify(
      SignedMessage message,
      PkiId author,
      PkiId from,
      Now now,
      BiConsumer<VerificationResult<VerifiedMessage>, Now> callback);
}
