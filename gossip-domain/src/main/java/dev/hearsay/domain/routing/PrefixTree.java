// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.routing;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.PkiId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * An implicit tree along which every member receives exactly one copy of a block. No node ever
 * builds the tree. Instead, the PKI-IDs of the sender and the receiver determine where the receiver
 * forwards the block.
 *
 * <p>Think of a PKI-ID as a sequence of base-4 digits. A node that publishes a block sends it to
 * one member of each <em>branch</em>. The branches are the groups of members that differ from the
 * node in the first digit, the groups that share the first digit but differ in the second, and so
 * on. Each receiver then does the same within its own branch, which consists of all members that
 * share a longer prefix with the receiver than the sender does.
 *
 * <pre>
 *   0123 publishes ─┬─ 1xxx → 1302 ─ ...
 *                   ├─ 2xxx → 2301 ─┬─ 20xx → 2011
 *                   │               ├─ 21xx → 2130 ── 211x → 2113
 *                   │               └─ 230x → 2303
 *                   ├─ 3xxx → 3010 ─ ...
 *                   ├─ 00xx → 0032
 *                   └─ 010x → 0102
 * </pre>
 *
 * <p>Branches never overlap, and they shrink with each hop. A block therefore cannot loop or reach
 * a member twice, even if nodes have different views of the membership. If the node responsible for
 * a branch does not know one of its members, only that member misses the block. The member then
 * requests it (see {@code LazyPush}).
 */
@InternalApi
public final class PrefixTree {

  /**
   * The value to use as the number of shared digits when a node publishes a block itself. This
   * value makes the node responsible for all members.
   */
  public static final int ROOT = -1;

  private static final int DIGIT_BITS = 2;
  private static final int DIGITS_PER_BYTE = Byte.SIZE / DIGIT_BITS;

  private PrefixTree() {}

  /**
   * The members whose PKI-IDs share exactly {@code shared} leading digits with a node's PKI-ID and
   * have {@code next} as the following digit.
   */
  private record Branch(int shared, int next) {}

  /**
   * Returns the members to which {@code self} forwards a block, one from each branch. Large
   * branches come first, because they take the longest to cover.
   *
   * @param shared the number of leading digits that {@code self} shares with the peer that pushed
   *     the block, or {@link #ROOT} if {@code self} published the block
   * @param members the members in a deterministic order; may include {@code self}
   * @param block the block number. Different blocks take different paths, which spreads the load
   *     and keeps a faulty member from always cutting off the same peers
   */
  public static <M extends Reachable> List<M> nextHops(
      PkiId self, int shared, List<M> members, long block) {
    Map<Branch, List<M>> branches = new LinkedHashMap<>();
    for (M member : members) {
      int common = sharedDigits(self, member.pkiId());
      if (common > shared && !member.pkiId().equals(self)) {
        Branch branch = new Branch(common, digit(member.pkiId(), common));
        branches.computeIfAbsent(branch, _ -> new ArrayList<>()).add(member);
      }
    }
    List<Map.Entry<Branch, List<M>>> largestFirst = new ArrayList<>(branches.entrySet());
    largestFirst.sort(Comparator.comparingInt(branch -> -branch.getValue().size()));
    List<M> hops = new ArrayList<>();
    largestFirst.forEach(
        branch -> hops.add(pick(branch.getValue(), block, branch.getKey().shared())));
    return hops;
  }

  private static <M> M pick(List<M> branch, long block, int level) {
    return branch.get(
        (int) Long.remainderUnsigned(BlockNumbers.scatter(block + level), branch.size()));
  }

  /** Returns the number of leading digits that two PKI-IDs have in common. */
  public static int sharedDigits(PkiId one, PkiId other) {
    int length = Math.min(one.value().length(), other.value().length());
    for (int index = 0; index < length; index++) {
      int difference = (one.value().at(index) ^ other.value().at(index)) & 0xff;
      if (difference != 0) {
        int equalBits = Integer.numberOfLeadingZeros(difference) - (Integer.SIZE - Byte.SIZE);
        return index * DIGITS_PER_BYTE + equalBits / DIGIT_BITS;
      }
    }
    return length * DIGITS_PER_BYTE;
  }

  private static int digit(PkiId id, int place) {
    int shift = Byte.SIZE - DIGIT_BITS * (place % DIGITS_PER_BYTE + 1);
    return id.value().at(place / DIGITS_PER_BYTE) >> shift & 0b11;
  }
}
