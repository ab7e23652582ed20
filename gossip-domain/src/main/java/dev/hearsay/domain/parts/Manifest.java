// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;

/**
 * The description of a split block, signed by the block's source.
 *
 * <p>The orderers' signature covers only the whole block, so it cannot authenticate a part. If a
 * part does not match the manifest, the part's sender is at fault. If all parts match but the block
 * is invalid, the source is at fault.
 *
 * @param number the unsigned block number
 * @param root the root of the {@link MerkleTree} of the parts
 * @param isCompressed whether the parts form a compressed block, which not every member accepts
 */
record Manifest(long number, PkiId source, Bytes root, Layout layout, boolean isCompressed) {

  /** Returns whether the given bytes are the part at {@code index}. */
  boolean covers(int index, Bytes part, Bytes proof) {
    return index >= 0
        && index < layout.parts()
        && part.length() == layout.lengthOf(index)
        && MerkleTree.proves(root, layout.parts(), index, part, proof);
  }

  /** Returns a description of the block for log messages. */
  String block() {
    return "block " + Long.toUnsignedString(number);
  }
}
