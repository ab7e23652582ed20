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
 * The tree along which a block reaches every member in one copy, although nobody ever builds it:
 * the PKI-IDs of sender and receiver say to whom the receiver hands the block on.
 *
 * <p>Read a PKI-ID as a row of digits from 0 to 3. Whoever has a block for all members sends it to
 * one member of each <em>branch</em>: those with another first digit than its own, those with the
 * same first and another second digit, and so on. Each receiver then does the same, but only for
 * its own branch, which is all members that share more digits with it than the sender does.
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
 * <p>Branches never overlap and get smaller with each step. So a block cannot go round in circles,
 * and reaches nobody twice, whatever each node knows about the others. A member that is unknown to
 * the one node whose branch it is in misses the block, and nobody else does. It asks for it: see
 * {@code LazyPush}.
 */
@InternalApi
public final class PrefixTree {

  /** Responsible for all members: what a node is that publishes a block. */
  public static final int ROOT = -1;

  private static final int DIGIT_BITS = 2;
  private static final int DIGITS_PER_BYTE = Byte.SIZE / DIGIT_BITS;

  private PrefixTree() {}

  /** The members that share exactly {@code shared} digits with a node, and have {@code next}. */
  private record Branch(int shared, int next) {}

  /**
   * Those to whom {@code self} hands a block on: one member of each branch, large branches first,
   * since it takes longest until all of them have it.
   *
   * @param shared how many digits {@code self} shares with the peer that pushed the block; {@link
   *     #ROOT} if it published the block itself
   * @param members in an order that is the same in every run; {@code self} may be among them
   * @param block the number of the block: another one takes other ways, so that the work is shared,
   *     and a broken member does not always cut off the same ones
   */
  public static <M extends Reachable> List<M> nextHops(
      PkiId self, int shared, List<M> members, long block) {
    Map<Branch, List<M>> branches = new LinkedHashMap<>();
    for (M member : members) {
      int common = sharedDigits(self, member.pkiId());
      if (common > shared && !member.pkiId().equals(self)) {
        Branch branch = new Branch(common, digit(member.pkiId(), common));
        branches.computeIfAbsent(branch, ignored -> new ArrayList<>()).add(member);
      }
    }
    return branches.entrySet().stream()
        .sorted(Comparator.comparingInt(branch -> -branch.getValue().size()))
        .map(branch -> pick(branch.getValue(), block, branch.getKey().shared()))
        .toList();
  }

  private static <M> M pick(List<M> branch, long block, int level) {
    return branch.get(
        (int) Long.remainderUnsigned(BlockNumbers.scatter(block + level), branch.size()));
  }

  /** How many digits two PKI-IDs have in common before the first that differs. */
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
