// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.emitter.EmitterSettings;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.routing.DisseminationStrategy;
import dev.hearsay.domain.routing.OutgoingMessage;
import dev.hearsay.domain.routing.PeerMessage;
import dev.hearsay.domain.routing.PushSettings;
import dev.hearsay.domain.routing.PushingNode;
import dev.hearsay.domain.routing.StrategyProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Contract tests for {@link DisseminationStrategy}: blocks are sent only to eligible members, and
 * the same random numbers lead to the same choice of recipients. The contract does not require that
 * every member receive a block. Use {@code hearsay simulate --strategy} to see whether a block
 * reaches every member and how long that takes. One bug often fails many tests, so the basic rule
 * runs first. Start with the first failure.
 */
@ExtendWith({FailFast.class, DisplayNameInFailure.class})
@TestMethodOrder(OrderAnnotation.class)
public abstract class DisseminationStrategyContract {
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final int MOST_MEMBERS = 12;
  private static final int BLOCKS = 20;

  /** Returns the provider of the strategies under test. */
  protected abstract StrategyProvider strategies();

  /** The node that runs the strategy. Half of its peers are in the prefix tree. */
  private record TestedNode(PushSettings settings) implements PushingNode {
    @Override
    public PkiId self() {
      return peer(0);
    }

    @Override
    public boolean isInTree(ChannelId channel, PkiId peer) {
      return peer.value().at(0) % 2 == 0;
    }

    @Override
    public boolean getsManyCopies(ChannelId channel) {
      return false;
    }
  }

  private DisseminationStrategy create() {
    return strategies().create(new TestedNode(PushSettings.defaults()));
  }

  /**
   * Returns the PKI-ID of the peer with the given number. The PKI-IDs deliberately sort in a
   * different order than the peer numbers.
   */
  private static PkiId peer(int number) {
    byte[] id = new byte[PkiId.LENGTH];
    id[0] = (byte) (number * 101);
    return new PkiId(Bytes.wrap(id));
  }

  private static List<NetworkMember> members(int count) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(number ->
            new NetworkMember(
                peer(number),
                Endpoint.NONE,
                Endpoint.of("peer" + number, 7051),
                Bytes.EMPTY,
                Envelope.unsigned(Bytes.EMPTY)))
        .toList();
  }

  private static OutgoingMessage block(long number, PkiId from) {
    Bytes block = Bytes.utf8("block " + number);
    Content content = new Content.DataMessage(new Content.Payload(number, block, List.of()));
    return new OutgoingMessage(
        new SignedMessage(
            Envelope.unsigned(block), new GossipMessage(0, CHANNEL, Tag.CHAN_AND_ORG, content)),
        from);
  }

  /** Returns blocks that come from this node and from each of its peers. */
  private static List<OutgoingMessage> blocks(int members) {
    return IntStream.range(0, BLOCKS)
        .mapToObj(number -> {
          int sender = number % (members + 1);
          return block(number, sender == 0 ? PkiId.NONE : peer(sender));
        })
        .toList();
  }

  @Test
  @Order(1)
  @DisplayName("a block goes only to eligible members, once each, and never back to its sender")
  void blocksGoToEligibleMembersOnceAndNotBackToTheirSender() {
    for (int count = 1; count <= MOST_MEMBERS; count++) {
      List<NetworkMember> members = members(count);
      DisseminationStrategy strategy = create();
      for (OutgoingMessage block : blocks(count)) {
        assertValidCopies(strategy, block, members);
      }
    }
  }

  private static void assertValidCopies(
      DisseminationStrategy strategy, OutgoingMessage block, List<NetworkMember> members) {
    List<PeerMessage> copies = new ArrayList<>();
    Randomness randomness = new SeededNumbers(members.size());
    assertThatCode(() -> copies.addAll(strategy.selectTargets(List.of(block), members, randomness)))
        .as("selectTargets with %s eligible members", members.size())
        .doesNotThrowAnyException();

    assertThat(copies)
        .withFailMessage("a copy differs from the block")
        .allMatch(copy -> copy.message().equals(block.signed()));
    String among = ", with " + members.size() + " eligible members";
    assertThat(copies.stream().map(PeerMessage::target))
        .withFailMessage("a recipient is not eligible" + among)
        .isSubsetOf(members)
        .withFailMessage("a member receives the block twice" + among)
        .doesNotHaveDuplicates()
        .withFailMessage("the block goes back to its sender" + among)
        .noneMatch(target -> target.pkiId().equals(block.from()));
  }

  @Test
  @DisplayName("a member that is no longer eligible receives no blocks")
  void formerMembersReceiveNothing() {
    DisseminationStrategy strategy = create();
    List<NetworkMember> members = members(MOST_MEMBERS);

    for (int left = 0; left < MOST_MEMBERS; left++) {
      assertValidCopies(strategy, block(left, PkiId.NONE), members.subList(left, MOST_MEMBERS));
    }
  }

  @Test
  @DisplayName("the sender of a block does not have to be eligible")
  void senderMayBeUnknown() {
    DisseminationStrategy strategy = create();

    assertValidCopies(strategy, block(1, peer(MOST_MEMBERS)), members(MOST_MEMBERS));
    assertValidCopies(strategy, block(2, peer(MOST_MEMBERS + 1)), members(MOST_MEMBERS));
  }

  @Test
  @DisplayName("block numbers are unsigned")
  void blockNumbersAreUnsigned() {
    DisseminationStrategy strategy = create();

    for (long number : new long[] {1, (1L << 31) + 1, Long.MAX_VALUE, Long.MIN_VALUE + 1, -2}) {
      assertValidCopies(strategy, block(number, PkiId.NONE), members(MOST_MEMBERS));
    }
  }

  @Test
  @DisplayName("an organization may have hundreds of members")
  void largeOrganizationIsSupported() {
    assertValidCopies(create(), block(1, peer(1)), members(MOST_MEMBERS));
    assertValidCopies(create(), block(1, peer(1)), members(250));
  }

  @Test
  @DisplayName("only a strategy that is part of the prefix tree splits large blocks")
  void splittingRequiresThePrefixTree() {
    DisseminationStrategy strategy = create();

    assertThat(strategy.splitsLargeBlocks() && !strategy.isPrefixTree())
        .as("splitsLargeBlocks() && !isPrefixTree()")
        .isFalse();
  }

  @Test
  @DisplayName("each block of a batch goes to a member once, and never back to its sender")
  void batchCanMixBlocksFromManyPeers() {
    List<OutgoingMessage> batch = blocks(MOST_MEMBERS);

    List<PeerMessage> copies =
        create().selectTargets(batch, members(MOST_MEMBERS), new SeededNumbers(1));

    assertThat(copies.stream().map(PeerMessage::target)).isSubsetOf(members(MOST_MEMBERS));
    assertThat(copies)
        .doesNotHaveDuplicates()
        .allMatch(copy ->
            batch.stream()
                .anyMatch(block ->
                    block.signed().equals(copy.message())
                        && !block.from().equals(copy.target().pkiId())));
  }

  @Test
  @DisplayName("nothing is sent if no member is eligible")
  void nothingIsSentWithoutEligibleMembers() {
    assertThat(create().selectTargets(blocks(0), List.of(), new SeededNumbers(1))).isEmpty();
  }

  /**
   * A strategy must be deterministic, because a simulation is reproduced from its seed and a
   * recording is replayed with the recorded random numbers.
   */
  @Test
  @DisplayName("the same random numbers select the same recipients")
  void sameRandomNumbersSelectTheSameRecipients() {
    DisseminationStrategy one = create();
    DisseminationStrategy another = create();
    Randomness numbers = new SeededNumbers(7);
    Randomness sameNumbers = new SeededNumbers(7);
    for (OutgoingMessage block : blocks(MOST_MEMBERS)) {
      assertThat(receivers(one, block, numbers))
          .as("recipients of a block, selected twice with the same random numbers")
          .isEqualTo(receivers(another, block, sameNumbers));
    }
  }

  private static List<String> receivers(
      DisseminationStrategy strategy, OutgoingMessage block, Randomness randomness) {
    return strategy.selectTargets(List.of(block), members(MOST_MEMBERS), randomness).stream()
        .map(copy -> copy.target().internalEndpoint().toString())
        .toList();
  }

  /** Setting {@code peer.gossip.propagateIterations: 0} must turn push off. */
  @Test
  @DisplayName("nothing is pushed if the settings disable push")
  void nothingIsPushedIfTheSettingsDisablePush() {
    PushSettings usual = PushSettings.defaults();
    EmitterSettings emitter = usual.emitter();
    EmitterSettings off =
        EmitterSettings.of(0, emitter.burstSize(), emitter.latency(), emitter.maxPending());
    PushingNode node =
        new TestedNode(new PushSettings(usual.strategy(), usual.propagatePeerNum(), off));

    assertThat(strategies().create(node).batching().iterations()).isZero();
  }

  private record SeededNumbers(SplittableRandom numbers) implements Randomness {
    SeededNumbers(long seed) {
      this(new SplittableRandom(seed));
    }

    @Override
    public long nextLong() {
      return numbers.nextLong();
    }

    @Override
    public int nextInt(int bound) {
      return numbers.nextInt(bound);
    }

    @Override
    public Randomness fork(String label) {
      return new SeededNumbers(numbers.nextLong() ^ label.hashCode());
    }
  }
}
