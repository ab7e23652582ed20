// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.VerificationResult;
import dev.hearsay.domain.trust.VerifiedMessage;
import java.util.List;
import java.util.function.BiConsumer;

/** The members of a channel that exchange parts, and their keys. The channel implements it. */
public interface PartPeers {

  /**
   * The outer nonce in the heartbeats of a node that accepts parts. Fabric peers and older nodes
   * send 0, ignore the value, and relay the message unchanged.
   */
  long HEARTBEAT_NONCE = 1;

  /** For a node that sends and accepts only whole blocks. */
  PartPeers NONE =
      new PartPeers() {
        @Override
        public PkiId self() {
          return PkiId.NONE;
        }

        @Override
        public List<Reachable> members() {
          return List.of();
        }

        @Override
        public long heightClaimedBy(PkiId member) {
          return 0;
        }

        @Override
        public void sign(
            GossipMessage draft,
            BiConsumer<SignedMessage, Now> onSigned,
            BiConsumer<String, Now> onFailed) {
          throw new IllegalStateException("no member accepts parts");
        }

        @Override
        public void verify(
            SignedMessage message,
            PkiId author,
            PkiId from,
            Now now,
            BiConsumer<VerificationResult<VerifiedMessage>, Now> callback) {
          throw new IllegalStateException("no member sends parts");
        }
      };

  /** This node. */
  PkiId self();

  /**
   * The live members of this node's organization that accept parts, in a reproducible order. Empty
   * if this node does not accept parts.
   */
  List<Reachable> members();

  /** The ledger height that a member claims, unsigned. */
  long heightClaimedBy(PkiId member);

  /** Signs a message of this node. {@code onFailed} gets one line for a log. */
  void sign(
      GossipMessage draft,
      BiConsumer<SignedMessage, Now> onSigned,
      BiConsumer<String, Now> onFailed);

  /** Verifies that {@code author} signed a message that {@code from} sent. */
  void verify(
      SignedMessage message,
      PkiId author,
      PkiId from,
      Now now,
      BiConsumer<VerificationResult<VerifiedMessage>, Now> callback);
}
