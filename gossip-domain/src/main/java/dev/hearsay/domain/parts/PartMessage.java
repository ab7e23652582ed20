// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.SignedMessage;
import java.util.BitSet;

/** The three messages of the protocol. {@link PartCodec} has their wire format. */
sealed interface PartMessage {

  /** A manifest with the source's signature. On its own, it says that the parts will follow. */
  record Announcement(Manifest manifest, SignedMessage signed) implements PartMessage {}

  /**
   * One part. It repeats the announcement, because it may overtake the announcement.
   *
   * @param proof shows that the part belongs to the manifest
   * @param isDealt whether the receiver is the relay for this part
   */
  record Part(Announcement announcement, int index, Bytes bytes, Bytes proof, boolean isDealt)
      implements PartMessage {}

  /**
   * Tells the source which parts a member still needs.
   *
   * @param missing their indexes; empty to acknowledge the block
   */
  record Status(long number, Bytes root, BitSet missing) implements PartMessage {}
}
