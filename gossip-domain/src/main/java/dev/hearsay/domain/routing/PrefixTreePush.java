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
 * <p>The publisher sends one copy per branch itself: on average, about 6 with 20 members, 10 with
 * 100, and 15 with 1,000. For a large block, that takes too long. Large blocks are therefore sent
 * in parts (see {@code BlockParts}), and are pushed whole only to peers that do not accept parts.
 *
 * <p>Peers outside the tree, such as Fabric peers, receive blocks from neighboring tree nodes. All
 * peers form a ring ordered by PKI-ID, and each tree node also sends the block to the few non-tree
 * peers that directly follow the node on the ring. When a non-tree peer forwards the block to a
 * tree node, that node starts a new tree. This is necessary because the sender does not know which
 * members the node is responsible for.
 *
 * <p>Each member that publishes a block starts its own tree. When a node receives many duplicates,
 * it concludes that many members are publishing the same blocks. The node then pushes each block to
 * at most as many peers as {@link FabricPush} would. As in that strategy, the node also chooses
 * random peers for the blocks that it publishes itself. If this node publishes a block that a peer
 * has already pushed to it, the block is already on its way to all members and is not pushed again.
 *
 * <p>If a block does not reach a node through the tree because a member is dead or not known yet,
 * the node requests the block from its peers (see {@code LazyPush}).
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

  /** The most recent blocks that peers have pushed to this node. */
  private final Set<BlockId> pushed = BoundedCollections.set(MAX_REMEMBERED);

  /**
   * Creates the strategy for one node. If the node's settings disable pushing, nothing is pushed.
   */
  public PrefixTreePush(PushingNode node) {
    this(node, true);
  }

  private PrefixTreePush(PushingNode node, boolean splits) {
    this.node = node;
    this.batching = node.settings().emitter().unbatched();
    this.splits = splits;
  }

  /** Creates the variant that sends all blocks along the tree in one piece, even large ones. */
  static PrefixTreePush withWholeBlocks(PushingNode node) {
    return new PrefixTreePush(node, false);
  }

  /** Disables batching, because a delay at one hop also delays every node downstream. */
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
    List<PeerMessage> copies = new ArrayList<>();
    for (OutgoingMessage block : blocks) {
      if (admit(block)) {
        copies.addAll(block.copiesFor(targetsOf(block, eligible, randomness)));
      }
    }
    return List.copyOf(copies);
  }

  /**
   * Remembers a relayed block, and rejects a locally published block that this node has already
   * relayed.
   */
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
    Set<PkiId> partRecipients = node.recipientsOfParts(block.channel(), numberOf(block));
    List<NetworkMember> inTree = new ArrayList<>();
    List<NetworkMember> others = new ArrayList<>();
    for (NetworkMember member : eligible) {
      PkiId id = member.pkiId();
      boolean takesPart =
          partRecipients.isEmpty()
              ? node.isInTree(block.channel(), id)
              : partRecipients.contains(id);
      (takesPart ? inTree : others).add(member);
    }
    if (!partRecipients.isEmpty()) {
      return served(inTree, others);
    }
    boolean isRoot =
        block.isOwn() || others.stream().anyMatch(other -> other.pkiId().equals(block.from()));
    boolean othersPush = node.getsManyCopies(block.channel());
    int fanOut = node.settings().propagatePeerNum();
    if (isRoot && othersPush) {
      return new PeerSelector(eligible, randomness).select(fanOut, member -> true);
    }
    int shared = isRoot ? PrefixTree.ROOT : PrefixTree.sharedDigits(node.self(), block.from());
    List<NetworkMember> targets = new ArrayList<>(served(inTree, others));
    targets.addAll(PrefixTree.nextHops(node.self(), shared, inTree, numberOf(block)));
    return othersPush ? targets.stream().limit(fanOut).toList() : targets;
  }

  /**
   * Returns the members of {@code others} that lie between this node and the next tree node on the
   * ring of PKI-IDs.
   */
  private List<NetworkMember> served(List<NetworkMember> inTree, List<NetworkMember> others) {
    if (others.isEmpty()) {
      return List.of();
    }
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
