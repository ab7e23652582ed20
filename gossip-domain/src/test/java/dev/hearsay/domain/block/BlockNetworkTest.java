// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.block.BlockFixture.Node;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.message.SignedMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Each block is delivered once, and memory stays within its limits. */
class BlockNetworkTest {

  private static BlockSettings small(long maxBytes, int remembered) {
    return BlockSettings.defaults()
        .with(settings -> {
          settings.store = new BlockSettings.Store(maxBytes, settings.store.ttl(), 0);
          settings.checks = new BlockSettings.Checks(10_000, 20, 3, 100_000);
          settings.rememberedNumbers = remembered;
        });
  }

  @Test
  void eachBlockIsDeliveredOnceInAnyOrderAndWithAnyDuplicates() {
    for (long seed = 1; seed <= 60; seed++) {
      BlockFixture fixture = new BlockFixture();
      Node node = fixture.node("node", small(2_000, 1_000));
      SplittableRandom random = new SplittableRandom(seed);
      List<SignedMessage> arrivals = copies(fixture, 60, random);
      Collections.shuffle(arrivals, new Random(seed));
      for (SignedMessage arrival : arrivals) {
        node.checkDuration = Duration.ofMillis(1 + random.nextInt(5));
        node.push(arrival);
        fixture.advanceMillis(random.nextInt(3));
        assertThat(node.store.bytes()).isLessThanOrEqualTo(2_000);
      }
      fixture.advanceMillis(10);
      pushWhatIsMissing(fixture, node, 60);

      assertThat(node.delivered).as("seed %s", seed).doesNotHaveDuplicates().hasSize(60);
      assertThat(node.forwarded).hasSize(60);
      assertThat(node.height()).isEqualTo(60);
    }
  }

  /** Some blocks were rejected because too many were being verified. */
  private static void pushWhatIsMissing(BlockFixture fixture, Node node, long count) {
    for (long number = 0; number < count; number++) {
      if (!node.delivered.contains(number)) {
        node.push(number);
        fixture.advanceMillis(10);
      }
    }
  }

  /** One to four copies of each valid block, mixed with forged ones. */
  private static List<SignedMessage> copies(
      BlockFixture fixture, long count, SplittableRandom random) {
    List<SignedMessage> all = new ArrayList<>();
    for (long number = 0; number < count; number++) {
      SignedMessage block = fixture.block(number);
      for (int copy = random.nextInt(4); copy >= 0; copy--) {
        all.add(random.nextBoolean() ? block : fixture.block(number));
      }
      if (random.nextInt(3) == 0) {
        all.add(fixture.forged(number));
      }
    }
    return all;
  }

  @Test
  void pullDeliversWithinASecondWhatLostPushesMissed() {
    BlockFixture fixture = new BlockFixture();
    List<Node> nodes = meshOfEight(fixture);
    SplittableRandom random = new SplittableRandom(42);
    for (long number = 0; number < 200; number++) {
      SignedMessage block = fixture.block(number);
      nodes.getFirst().publish(block);
      nodes.stream().skip(1).filter(n -> random.nextBoolean()).forEach(n -> n.push(block));
      fixture.advanceMillis(5);
    }
    nodes.forEach(node -> node.blocks.heightClaimed(200));
    fixture.advance(Duration.ofSeconds(1));

    for (Node node : nodes.subList(1, 8)) {
      assertThat(node.delivered).as(node.name).doesNotHaveDuplicates().hasSize(200);
      assertThat(node.events.of(GossipEvent.BlocksSkipped.class)).isEmpty();
    }
  }

  @Test
  void blockOfASinglePeerReachesAllPeersByPull() {
    BlockFixture fixture = new BlockFixture();
    List<Node> nodes = meshOfEight(fixture);
    nodes.getFirst().has(0);
    nodes.forEach(node -> node.blocks.heightClaimed(1));
    fixture.advance(Duration.ofSeconds(2));

    assertThat(nodes.subList(1, 8)).allSatisfy(n -> assertThat(n.delivered).containsExactly(0L));
  }

  private static List<Node> meshOfEight(BlockFixture fixture) {
    List<Node> nodes = IntStream.range(0, 8).mapToObj(i -> fixture.node("n" + i)).toList();
    nodes.forEach(node -> nodes.stream().filter(n -> n != node).forEach(node::knows));
    nodes.forEach(Node::started);
    return nodes;
  }
}
