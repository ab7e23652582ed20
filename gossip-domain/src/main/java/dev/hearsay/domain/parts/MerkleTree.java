// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Sha256;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;

/**
 * A hash tree over the parts of a block. Its root commits to all parts, and a proof of a few hashes
 * shows that one part belongs to the root.
 *
 * <pre>
 *          root            The proof for part 2 is h3, then h01.
 *        /      \
 *     h01        h23
 *    /   \      /   \
 *   h0   h1    h2   h3
 * </pre>
 *
 * <p>A node without a sibling moves up unchanged. Leaves and inner nodes have different prefixes,
 * as in RFC 6962, so that one cannot pass for the other.
 */
final class MerkleTree {

  static final int HASH_BYTES = 32;

  private static final byte LEAF = 0;
  private static final byte INNER = 1;

  /** The levels of the tree, from the leaves to the root. */
  private final List<List<Bytes>> levels = new ArrayList<>();

  MerkleTree(List<Bytes> parts) {
    levels.add(parts.stream().map(part -> hash(LEAF, part)).toList());
    while (levels.getLast().size() > 1) {
      levels.add(parentsOf(levels.getLast()));
    }
  }

  private static List<Bytes> parentsOf(List<Bytes> level) {
    List<Bytes> parents = new ArrayList<>();
    for (int left = 0; left < level.size(); left += 2) {
      boolean hasSibling = left + 1 < level.size();
      parents.add(hasSibling ? hash(INNER, level.get(left), level.get(left + 1)) : level.get(left));
    }
    return parents;
  }

  Bytes root() {
    return levels.getLast().getFirst();
  }

  /** Returns the concatenated sibling hashes on the path from a part to the root. */
  Bytes proofOf(int index) {
    List<Bytes> siblings = new ArrayList<>();
    for (int height = 0; height < levels.size(); height++) {
      int sibling = (index >> height) ^ 1;
      if (sibling < levels.get(height).size()) {
        siblings.add(levels.get(height).get(sibling));
      }
    }
    return Bytes.concat(siblings);
  }

  /**
   * Returns whether the proof shows that {@code part} is at position {@code index} in a tree with
   * the given root and {@code count} parts.
   */
  static boolean proves(Bytes root, int count, int index, Bytes part, Bytes proof) {
    Bytes hash = hash(LEAF, part);
    int used = 0;
    for (int at = index, width = count; width > 1; at /= 2, width = (width + 1) / 2) {
      if ((at ^ 1) < width) {
        if (used + HASH_BYTES > proof.length()) {
          return false;
        }
        Bytes sibling = proof.slice(used, HASH_BYTES);
        used += HASH_BYTES;
        hash = at % 2 == 0 ? hash(INNER, hash, sibling) : hash(INNER, sibling, hash);
      }
    }
    return used == proof.length() && hash.equals(root);
  }

  private static Bytes hash(byte prefix, Bytes... inputs) {
    MessageDigest digest = Sha256.digest();
    digest.update(new byte[] {prefix});
    for (Bytes input : inputs) {
      digest.update(input.<ByteBuffer>read(ByteBuffer::wrap)); // A read-only one would be copied.
    }
    return Bytes.wrap(digest.digest());
  }
}
