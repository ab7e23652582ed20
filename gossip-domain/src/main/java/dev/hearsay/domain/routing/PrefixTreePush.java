// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.routing;

import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.emitter.EmitterSettings;
import dev.hearsay.domain.id.BlockId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.port.Randomness;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Sends each block along the {@link PrefixTree}, so that each member receives about one copy.
 *
 * <p>The publisher sends up to ten of these copies itself, which is too slow for a large block. So
 * a large block travels in parts instead (see {@code BlockParts}), and is pushed whole only to the
 * peers that do not accept parts.
 *
 * <p>Peers that do not take part, such as Fabric's, are served by their neighbours: the nodes of
 * the tree and the others stand in one circle, ordered by their PKI-IDs, and each node of the tree
 * also sends the block to the few others that follow it. What they push on begins a new tree, since
 * they do not know for whom the receiver is responsible.
 *
 * <p>Each member that publishes a block begins a tree. If many publish the same ones, a node can
 * see that by the copies that it gets of blocks which it has already. It then pushes a block to as
 * many peers as {@link FabricPush} at most, and an own one to random ones like that. An own block
 * that a peer has pushed to it before is on its way to everybody, and is not pushed again.
 *
 * <p>What the tree misses, because a member is dead or not known yet, nodes ask each other for: see
 * {@code LazyPush}.
 */
public final class PrefixTreePush implements DisseminationStrategy {

  /** The name of this strategy. */
  public static final String NAME = "prefix-tree";

  /** The name of the variant that does not split large blocks. */
  public static final String WHOLE_BLOCKS_NAME = "prefix-tree-whole";

  private static final int MAX_SERVED = 6;

  private static final int MAX_REMEMBERED = 1_024;

  private final PushingNode node;
  private final EmitterSettings batching;
  private final boolean splits;

  /** The last blocks that peers have pushed here. */
  private final Set<BlockId> pushed = BoundedCollections.set(MAX_REMEMBERED);

  /** The strategy of one node. Pushing is off if it is off in the settings of the node. */
  public PrefixTreePush(PushingNode node) {
    this(node, true);
  }

  private PrefixTreePush(PushingNode node, boolean splits) {
    this.node = node;
    this.batching = node.settings().emitter().unbatched();
    this.splits = splits;
  }

  /** The variant that sends large blocks along the tree too. */
  static PrefixTreePush withWholeBlocks(PushingNode node) {
    return new PrefixTreePush(node, false);
  }

  /** Each block goes on at once: what a hop waits, all behind it wait as well. */
  @Override
  public EmitterSettings batching() {
    return batching;
  }

  @Override
  public boolean isPrefixTree() {
    return batching.iterations() > 0 && node.settings().propagatePeerNum() > 0;
  }

  @Override
  public boolean splitsLargeBlocks() {
    return splits && isPrefixTree();
  }

  @Override
  public List<PeerMessage> selectTargets(
      List<OutgoingMessage> blocks, List<NetworkMember> eligible, Randomness randomness) {
    if (!isPrefixTree()) {
      return List.of();
    }
    return blocks.stream()
        .filter(this::admit)
        .flatMap(block -> block.copiesFor(targetsOf(block, eligible, randomness)).stream())
        .toList();
  }

  /** Remembers a relayed block, and refuses a local block that this node has already relayed. */
  private boolean admit(OutgoingMessage message) {
    BlockId block = new BlockId(numberOf(message), message.channel());
    if (message.isOwn()) {
      return !pushed.contains(block);
    }
    pushed.add(block);
    return true;
  }

  private List<NetworkMember> targetsOf(
      OutgoingMessage block, List<NetworkMember> eligible, Randomness randomness) {
    Set<PkiId> getParts = node.recipientsOfParts(block.channel(), numberOf(block));
    List<NetworkMember> inTree = new ArrayList<>();
    List<NetworkMember> others = new ArrayList<>();
    for (NetworkMember member : eligible) {
      PkiId id = member.pkiId();
      boolean takesPart =
          getParts.isEmpty() ? node.isInTree(block.channel(), id) : getParts.contains(id);
      (takesPart ? inTree : others).add(member);
    }
    if (!getParts.isEmpty()) {
      return served(inTree, others);
    }
    boolean isRoot =
        block.isOwn() || others.stream().anyMatch(other -> other.pkiId().equals(block.from()));
    boolean othersPush = node.getsManyCopies(block.channel());
    int few = node.settings().propagatePeerNum();
    if (isRoot && othersPush) {
      return new PeerSelector(eligible, randomness).select(few, member -> true);
    }
    int shared = isRoot ? PrefixTree.ROOT : PrefixTree.sharedDigits(node.self(), block.from());
    List<NetworkMember> targets = new ArrayList<>(served(inTree, others));
    targets.addAll(PrefixTree.nextHops(node.self(), shared, inTree, numberOf(block)));
    return othersPush ? targets.stream().limit(few).toList() : targets;
  }

  /** Those of {@code others} that stand between this node and the next one of the tree. */
  private List<NetworkMember> served(List<NetworkMember> inTree, List<NetworkMember> others) {
    Comparator<NetworkMember> afterSelf =
        Comparator.<NetworkMember, Boolean>comparing(
                member -> member.pkiId().compareTo(node.self()) < 0)
            .thenComparing(NetworkMember::pkiId);
    return inTree.stream()
        .min(afterSelf)
        .map(next -> others.stream().filter(other -> afterSelf.compare(other, next) < 0))
        .orElseGet(others::stream)
        .sorted(afterSelf)
        .limit(MAX_SERVED)
        .toList();
  }

  private static long numberOf(OutgoingMessage block) {
    return block.content() instanceof Content.DataMessage data ? data.payload().number() : 0;
  }
}
