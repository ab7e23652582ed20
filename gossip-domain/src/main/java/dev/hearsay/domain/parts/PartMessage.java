// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.SignedMessage;
import java.util.BitSet;
import java.util.Collections;
import java.util.Set;

/**
 * The messages of the protocol that distributes large blocks in parts. {@link PartCodec} defines
 * their wire format.
 */
sealed interface PartMessage {

  /**
   * A manifest with the source's signature. When sent on its own, it signals that the parts will
   * follow.
   */
  record Announcement(Manifest manifest, SignedMessage signed) implements PartMessage {}

  /**
   * One part of a block. It includes a copy of the announcement, because a part may arrive before
   * the separately sent announcement does.
   *
   * @param proof the proof that the part belongs to the manifest
   * @param isDealt whether the receiver is the relay for this part
   * @param leftOut the members to which the relay should not forward the part
   */
  record Part(
      Announcement announcement,
      int index,
      Bytes bytes,
      Bytes proof,
      boolean isDealt,
      Set<PkiId> leftOut)
      implements PartMessage {

    Part(Announcement announcement, int index, Bytes bytes, Bytes proof, boolean isDealt) {
      this(announcement, index, bytes, proof, isDealt, Collections.emptySet());
    }
  }

  /**
   * A message in which a member tells the source which parts the member still needs.
   *
   * @param missing the indexes of the missing parts, or an empty set to acknowledge the block
   */
  record Status(long number, Bytes root, BitSet missing) implements PartMessage {}

  /**
   * An acknowledgment from a member that has all parts, but no room for the block yet. The member
   * sends a {@link Status} once it has taken the block.
   */
  record Held(long number, Bytes root) implements PartMessage {}
}
