// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.lazypush;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.block.BlockAdmission;
import dev.hearsay.domain.block.BlockFixture;
import dev.hearsay.domain.block.BlockFixture.Node;
import dev.hearsay.domain.block.BlockFixture.Sent;
import dev.hearsay.domain.block.BlockName;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content.DataDigest;
import dev.hearsay.domain.message.Content.DataMessage;
import dev.hearsay.domain.message.Content.DataRequest;
import dev.hearsay.domain.message.Content.DataUpdate;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * What nodes of the prefix tree tell and ask each other. The latency is 10 ms, a verification takes
 * 1 ms, and a node that has seen no push yet waits 50 ms for one.
 */
class LazyPushTest {

  private final BlockFixture fixture = new BlockFixture();
  private final Node a = fixture.node("a");
  private final Node b = fixture.node("b");
  private final Node c = fixture.node("c");

  private static void inOneTree(Node... nodes) {
    for (Node node : nodes) {
      List<Node> others = new ArrayList<>(List.of(nodes));
      others.remove(node);
      node.tree.addAll(others);
    }
  }

  private static DataDigest digest(long... numbers) {
    List<Bytes> names = LongStream.of(numbers).mapToObj(BlockName::of).toList();
    return new DataDigest(0, names, PullType.BLOCK);
  }

  private List<String> askedPeers() {
    return fixture.sent.stream()
        .filter(message -> message.content() instanceof DataRequest)
        .map(Sent::to)
        .toList();
  }

  // ---- telling

  @Test
  void newBlockIsToldToThreeOthersThatStandEvenlySpaced() {
    Node[] others = new Node[9];
    Arrays.setAll(others, place -> fixture.node("other" + place));
    a.tree.addAll(List.of(others));

    a.has(0);

    List<Integer> places =
        fixture.sent.stream()
            .map(message -> Integer.parseInt(message.to().substring("other".length())))
            .sorted()
            .toList();
    assertThat(fixture.sent(DataDigest.class)).hasSize(3).containsOnly(digest(0));
    assertThat(places.get(1) - places.get(0)).isEqualTo(3);
    assertThat(places.get(2) - places.get(1)).isEqualTo(3);
  }

  @Test
  void blocksThatFollowTheFirstAreNamedWhenNoneCameFor50Milliseconds() {
    a.tree.add(b);

    a.has(0, 1, 2);
    assertThat(fixture.sent(DataDigest.class)).containsExactly(digest(0));
    fixture.advanceMillis(49);
    assertThat(fixture.sent(DataDigest.class)).hasSize(1);
    fixture.advanceMillis(1);

    assertThat(fixture.sent(DataDigest.class)).containsExactly(digest(0), digest(2, 1, 0));
  }

  @Test
  void noDigestsAreSentWhileBlocksKeepComing() {
    a.tree.add(b);

    for (long number = 0; number < 100; number++) {
      a.has(number);
      fixture.advanceMillis(20);
    }
    assertThat(fixture.sent(DataDigest.class)).containsExactly(digest(0));
    fixture.advanceMillis(50);

    assertThat(fixture.sent(DataDigest.class))
        .containsExactly(
            digest(0), digest(LongStream.range(0, 16).map(place -> 99 - place).toArray()));
  }

  @Test
  void nodeOutsideOfTheTreeTellsNobody() {
    a.known.add(b);

    a.has(0);
    fixture.advanceMillis(1_000);

    assertThat(fixture.sent).isEmpty();
  }

  // ---- asking

  @Test
  void blockThatNoPushBringsIsAskedForAfterTheTimeout() {
    inOneTree(a, b);

    a.has(0);
    fixture.advanceMillis(10 + 49);
    assertThat(fixture.sent(DataRequest.class)).isEmpty();
    fixture.advanceMillis(1 + 10 + 10 + 1);

    assertThat(fixture.sent(DataRequest.class)).hasSize(1);
    assertThat(b.routes()).containsExactly(BlockRoute.PULLED);
    assertThat(b.rejections()).isEmpty();
    assertThat(a.rejections()).isEmpty();
  }

  @Test
  void blockThatIsPushedInTimeIsNotAskedFor() {
    inOneTree(a, b);
    SignedMessage block = fixture.block(0);
    a.publish(block);
    fixture.advanceMillis(20);

    b.pushFrom("a", block);
    fixture.advanceMillis(1_000);

    assertThat(fixture.sent(DataRequest.class)).isEmpty();
    assertThat(b.routes()).containsExactly(BlockRoute.PUSHED);
  }

  @Test
  void nodeWhosePushesComeBeforeAnyDigestSoonAsksAfterFiveMilliseconds() {
    b.tree.add(a);
    for (long number = 0; number < 20; number++) {
      b.push(number);
      fixture.advanceMillis(1);
    }

    b.receive(a, digest(20));
    fixture.advanceMillis(5);

    assertThat(askedPeers()).containsExactly("a");
  }

  @Test
  void nextOwnerIsAskedIfTheFirstIsSilent() {
    inOneTree(a, b, c);
    SignedMessage block = fixture.block(0);
    fixture.lost = message -> message.from().equals("a") && message.content() instanceof DataUpdate;

    a.publish(block);
    fixture.advanceMillis(1);
    b.publish(block);
    fixture.advanceMillis(9 + 50 + 99);
    assertThat(askedPeers()).containsExactly("a");
    fixture.advanceMillis(1 + 20 + 1);

    assertThat(askedPeers()).containsExactly("a", "b");
    assertThat(c.delivered).containsExactly(0L);
  }

  @Test
  void onlyOwnerIsAskedTwiceAtMost() {
    inOneTree(a, c);
    fixture.lost =
        message ->
            message.content() instanceof DataUpdate || message.content() instanceof DataMessage;

    a.publish(fixture.block(0));
    fixture.advanceMillis(2_000);

    assertThat(askedPeers()).containsExactly("a", "a");
  }

  @Test
  void blockBelowAVerifiedOneIsAskedForAlthoughNobodyNamedIt() {
    b.tree.add(a);
    a.tree.add(b);
    fixture.lost = message -> message.content() instanceof DataDigest;
    a.has(0);

    b.push(1);
    fixture.advanceMillis(1 + 50 + 20 + 1);

    assertThat(b.delivered).containsExactly(1L, 0L);
  }

  @Test
  void subscriberThatWaitsForTheLowestBlocksGetsOneAfterTheOther() {
    inOneTree(a, b);
    fixture.lost = message -> message.content() instanceof DataDigest;
    a.has(LongStream.range(0, 200).toArray());
    b.push(LongStream.range(100, 200).toArray());
    fixture.advanceMillis(1);
    b.blocks.setAdmission(BlockAdmission.MISSING, fixture.time.now());

    b.push(0);
    fixture.advanceMillis(1 + 99 * (10 + 10 + 1));

    assertThat(b.delivered).hasSize(200);
  }

  @Test
  void nextOwnerIsAskedAtOnceIfABlockIsInvalid() {
    inOneTree(a, b, c);
    fixture.lost = message -> message.content() instanceof DataDigest;
    a.publish(fixture.forged(0));
    b.has(0);
    c.receive(a, digest(0));
    c.receive(b, digest(0));

    fixture.advanceMillis(50 + 20 + 1 + 20 + 1);

    assertThat(askedPeers()).containsExactly("a", "b");
    assertThat(c.delivered).containsExactly(0L);
  }

  @Test
  void atMostFourBlocksAreAskedForAtATime() {
    b.tree.add(a);

    b.receive(a, digest(9, 8, 7, 6, 5, 4, 3, 2, 1, 0));
    fixture.advanceMillis(50);

    assertThat(fixture.sent(DataRequest.class))
        .containsExactly(
            new DataRequest(
                0, LongStream.range(0, 4).mapToObj(BlockName::of).toList(), PullType.BLOCK));
  }

  @Test
  void namesOfBlocksThatDoNotExistCostOneQuestionToWhoeverNamedThem() {
    inOneTree(a, b, c);

    c.receive(a, digest(7));
    fixture.advanceMillis(10_000);

    assertThat(askedPeers()).containsExactly("a");
  }

  @Test
  void blocksFarAboveTheOwnHeightAreNotAskedFor() {
    b.tree.add(a);

    b.receive(a, digest(1_024, -1));
    fixture.advanceMillis(1_000);

    assertThat(fixture.sent).isEmpty();
  }

  // ---- handing on

  @Test
  void pulledBlockIsHandedOnOnceWhenItIsPushedAsWell() {
    inOneTree(a, b);
    SignedMessage block = fixture.block(0);
    a.publish(block);
    fixture.advanceMillis(100);
    assertThat(b.routes()).containsExactly(BlockRoute.PULLED);
    assertThat(b.forwarded).isEmpty();

    b.push(fixture.block(0));
    assertThat(b.forwarded).as("other bytes, which nobody has verified").isEmpty();
    b.push(block);
    b.push(block);

    assertThat(b.forwarded).containsExactly(0L);
  }

  @Test
  void blockThatIsPushedWhileItsPulledCopyIsVerifiedIsHandedOn() {
    inOneTree(a, b);
    b.checkDuration = Duration.ofMillis(5);
    SignedMessage block = fixture.block(0);
    a.publish(block);
    fixture.advanceMillis(10 + 50 + 20 + 1);

    b.push(block);
    fixture.advanceMillis(10);

    assertThat(b.routes()).containsExactly(BlockRoute.PULLED);
    assertThat(b.forwarded).containsExactly(0L);
  }

  // ---- misbehaviour

  @Test
  void messagesOfPeersOutsideOfTheTreeAreRejected() {
    b.tree.add(a);

    b.receive(c, digest(0));
    b.receive(c, new DataRequest(0, List.of(BlockName.of(0)), PullType.BLOCK));

    assertThat(b.rejections()).containsExactly(Rejection.UNSOLICITED, Rejection.UNSOLICITED);
  }

  @Test
  void blocksThatWereNotAskedForAreRejected() {
    inOneTree(a, b);
    SignedMessage asked = fixture.block(0);
    SignedMessage other = fixture.block(1);
    DataUpdate both =
        new DataUpdate(0, List.of(other.envelope(), asked.envelope()), PullType.BLOCK);

    b.receive(a, both);
    assertThat(b.rejections())
        .containsExactly(Rejection.UNEXPECTED_ELEMENT, Rejection.UNEXPECTED_ELEMENT);
    b.receive(a, digest(0));
    fixture.advanceMillis(50);
    b.receive(a, both);
    fixture.advanceMillis(1);

    assertThat(b.rejections()).hasSize(3).containsOnly(Rejection.UNEXPECTED_ELEMENT);
    assertThat(b.delivered).containsExactly(0L);
  }

  @Test
  void answerThatIsOvertakenByAPushIsCountedAsAKnownBlock() {
    inOneTree(a, b);
    SignedMessage block = fixture.block(0);
    a.publish(block);
    fixture.advanceMillis(10 + 50 + 10);

    b.pushFrom("a", block);
    fixture.advanceMillis(10);

    assertThat(b.rejections()).containsExactly(Rejection.KNOWN_BLOCK);
    assertThat(b.delivered).containsExactly(0L);
  }

  @Test
  void digestWithTooManyOrMalformedNamesIsRejected() {
    b.tree.add(a);

    b.receive(a, digest(LongStream.range(0, 17).toArray()));
    b.receive(a, new DataDigest(0, List.of(Bytes.utf8("one")), PullType.BLOCK));

    assertThat(b.rejections())
        .containsExactly(Rejection.TOO_MANY_ELEMENTS, Rejection.UNEXPECTED_ELEMENT);
  }
}
