// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;

/**
 * What a source states and signs about a block that it splits.
 *
 * <p>The orderers' signature covers only the whole block, so it cannot authenticate a part. A part
 * that does not match the manifest is the fault of its sender. If all parts match and the block is
 * invalid, that is the fault of the source.
 *
 * @param number the block number, unsigned
 * @param root the root of the {@link MerkleTree} of the parts
 */
record Manifest(long number, PkiId source, Bytes root, Layout layout) {

  /** Whether these bytes are the part at {@code index}. */
  boolean covers(int index, Bytes part, Bytes proof) {
    return index >= 0
        && index < layout.parts()
        && part.length() == layout.lengthOf(index)
        && MerkleTree.proves(root, layout.parts(), index, part, proof);
  }

  /** The block, for a log. */
  String block() {
    return "block " + Long.toUnsignedString(number);
  }
}
