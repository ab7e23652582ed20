// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.block.BlockFixture.Node;
import dev.hearsay.domain.block.BlockFixture.Sent;
import dev.hearsay.domain.block.missing.Arrival;
import dev.hearsay.domain.connection.Transfer;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.DataDigest;
import dev.hearsay.domain.message.Content.DataRequest;
import dev.hearsay.domain.message.Content.DataUpdate;
import dev.hearsay.domain.message.Content.RemoteStateRequest;
import dev.hearsay.domain.message.Content.RemoteStateResponse;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.testing.TestIdentities;
import dev.hearsay.domain.time.Progress;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Whole blocks that take seconds to transfer. */
final class SlowTransfersTest {

  private static final int MIB = 1 << 20;

  private final BlockFixture fixture = new BlockFixture();
  private final Node source = fixture.node("source").started();
  private final Node node = fixture.node("node").knows(source).started();

  private void responsesTake(Duration time) {
    fixture.delay = sent -> carriesBlocks(sent) ? time : Duration.ZERO;
  }

  private static boolean carriesBlocks(Sent sent) {
    return sent.content() instanceof DataUpdate || sent.content() instanceof RemoteStateResponse;
  }

  private void publish(Node owner, SignedMessage block) {
    owner.publish(block);
    long height = ((Content.DataMessage) block.content()).payload().number() + 1;
    node.statedHeights.put(owner, height);
    node.blocks.heightClaimed(height);
  }

  private List<Node> owners(int count, SignedMessage block) {
    List<Node> owners = IntStream.range(0, count).mapToObj(i -> fixture.node("owner" + i)).toList();
    node.known.clear();
    owners.forEach(owner -> {
      node.knows(owner);
      publish(owner, block);
    });
    return owners;
  }

  /** The peers to which requests for blocks were sent, by any way of fetching. */
  private List<String> asked() {
    return fixture.sent.stream()
        .filter(sent ->
            sent.content() instanceof DataRequest || sent.content() instanceof RemoteStateRequest)
        .map(Sent::to)
        .toList();
  }

  private void fetchFirstBlockOf(int bytes, Duration took) {
    responsesTake(took);
    publish(source, fixture.block(0, bytes));
    fixture.advance(took.plusSeconds(1));
    assertThat(node.delivered).containsExactly(0L);
    fixture.sent.clear();
  }

  // ---- late responses

  @Test
  void pulledBlockIsAcceptedLongAfterItsRound() {
    fixture.lost = sent -> sent.content() instanceof RemoteStateRequest;
    responsesTake(Duration.ofSeconds(90));
    publish(source, fixture.block(0, MIB));

    fixture.advance(Duration.ofSeconds(91));

    assertThat(node.delivered).containsExactly(0L);
    assertThat(node.rejections()).doesNotContain(Rejection.UNSOLICITED);
  }

  @Test
  void rangeIsAcceptedLongAfterItsTimeout() {
    fixture.lost = sent -> sent.content() instanceof DataDigest;
    responsesTake(Duration.ofSeconds(90));
    publish(source, fixture.block(0, MIB));

    fixture.advance(Duration.ofSeconds(100));

    assertThat(node.delivered).containsExactly(0L);
    assertThat(node.rejections()).doesNotContain(Rejection.UNSOLICITED);
  }

  @Test
  void lateUpdateCountsOnlyFromThePeerThatWasAskedAndOnlyOnce() {
    fixture.lost = SlowTransfersTest::carriesBlocks;
    publish(source, fixture.block(0));
    fixture.advance(Duration.ofSeconds(3));
    long nonce = fixture.sent(DataRequest.class).getFirst().nonce();
    DataUpdate forged =
        new DataUpdate(nonce, List.of(fixture.forged(0).envelope()), PullType.BLOCK);
    fixture.lost = sent -> true;
    fixture.advance(Duration.ofSeconds(10));

    node.receive(fixture.node("stranger"), forged);
    node.receive(source, forged);
    node.receive(source, forged);
    fixture.advanceMillis(10);

    assertThat(node.rejections())
        .containsExactly(Rejection.UNSOLICITED, Rejection.UNSOLICITED, Rejection.BAD_BLOCK);
  }

  // ---- timeouts

  @Test
  void largeBlockIsRequestedOnceIfItTakesAsLongAsTheOneBefore() {
    fetchFirstBlockOf(4 * MIB, Duration.ofSeconds(8));
    owners(5, fixture.block(1, 4 * MIB));

    fixture.advance(Duration.ofSeconds(20));

    assertThat(node.delivered).containsExactly(0L, 1L);
    assertThat(asked()).hasSize(1);
  }

  @Test
  void anotherPeerIsAskedForALargeBlockWhenTheTimeoutExpires() {
    fetchFirstBlockOf(MIB, Duration.ofMillis(100));
    owners(2, fixture.block(1, MIB));
    fixture.lost = sent -> carriesBlocks(sent) && sent.from().equals(asked().getFirst());

    fixture.advance(Duration.ofSeconds(6));

    assertThat(node.delivered).containsExactly(0L, 1L);
    assertThat(asked()).hasSize(2).doesNotHaveDuplicates();
  }

  @Test
  void oneVeryLatePushDoesNotDelayFetchingForMinutes() {
    SignedMessage late = fixture.block(0, MIB);
    publish(source, late);
    fixture.advance(Duration.ofSeconds(100));
    node.push(late);
    fixture.advanceMillis(10);

    publish(source, fixture.block(1, MIB));
    fixture.advance(Duration.ofSeconds(20));

    assertThat(node.delivered).containsExactly(0L, 1L);
  }

  @Test
  void requestsForAFirstLargeBlockBackOffInsteadOfReachingEveryPeer() {
    // Links preserve the order of messages, so a response holds up all that follow it.
    fixture.delay = sent -> Duration.ofSeconds(asked().contains(sent.from()) ? 60 : 0);
    owners(50, fixture.block(0, MIB));

    fixture.advance(Duration.ofSeconds(59));

    assertThat(asked().stream().distinct()).hasSizeBetween(6, 16);
  }

  @Test
  void lostRequestsForASmallBlockDoNotBackOff() {
    fixture.lost = SlowTransfersTest::carriesBlocks;
    owners(12, fixture.block(0));
    fixture.advance(Duration.ofSeconds(40));

    fixture.lost = sent -> false;
    fixture.advance(Duration.ofMillis(4_100));

    assertThat(node.delivered).containsExactly(0L);
  }

  @Test
  void memberThatLacksALargeBlockSaysSoAndTheNextOneIsAskedRightAway() {
    fetchFirstBlockOf(4 * MIB, Duration.ofSeconds(8));
    responsesTake(Duration.ZERO);
    List<Node> tree = List.of(fixture.node("lacks"), fixture.node("has").has(1));
    tree.forEach(member -> member.tree.add(node));
    node.tree.addAll(tree);

    DataDigest digest = new DataDigest(0, List.of(BlockName.of(1)), PullType.BLOCK);
    tree.forEach(member -> node.receive(member, digest));
    fixture.advanceMillis(300);

    assertThat(asked()).startsWith("lacks", "has");
    assertThat(node.delivered).contains(1L);
  }

  @Test
  void requestThatTheSourceOfPartsIgnoredDoesNotDelayFetchingARejectedBlock() {
    fetchFirstBlockOf(4 * MIB, Duration.ofSeconds(8));
    responsesTake(Duration.ZERO);
    Node dealer = fixture.node("dealer").has(1);
    dealer.tree.add(node);
    node.tree.add(dealer);
    DataDigest digest = new DataDigest(0, List.of(BlockName.of(1)), PullType.BLOCK);
    fixture.lost = sent -> sent.from().equals("dealer");
    node.receive(dealer, digest);
    fixture.advanceMillis(500);
    assertThat(asked()).containsExactly("dealer");

    node.fetcher.assembled(1, TestIdentities.pki("dealer"), fixture.time.now());
    Node other = fixture.node("other").has(1);
    other.tree.add(node);
    node.tree.add(other);
    node.receive(other, digest);
    fixture.advanceMillis(500);

    assertThat(node.delivered).containsExactly(0L, 1L);
  }

  // ---- closed links

  private void disconnect(String peer) {
    node.blocks.disconnected(TestIdentities.pki(peer), fixture.time.now());
  }

  private void assertThatAnotherPeerDeliversOnceTheFirstIsDisconnected() {
    responsesTake(Duration.ZERO);
    fixture.lost =
        fixture.lost.or(sent -> carriesBlocks(sent) && sent.from().equals(asked().getFirst()));
    for (int millis = 0; asked().isEmpty() && millis < 20_000; millis++) {
      fixture.advanceMillis(1);
    }

    disconnect(asked().getFirst());
    fixture.advanceMillis(30);

    assertThat(node.delivered).containsExactly(0L, 1L);
    assertThat(asked()).hasSize(2).doesNotHaveDuplicates();
  }

  @Test
  void pullDoesNotWaitForADisconnectedPeer() {
    fetchFirstBlockOf(4 * MIB, Duration.ofSeconds(8));
    owners(2, fixture.block(1));

    assertThatAnotherPeerDeliversOnceTheFirstIsDisconnected();
  }

  @Test
  void stateTransferDoesNotWaitForADisconnectedPeer() {
    fetchFirstBlockOf(4 * MIB, Duration.ofSeconds(8));
    fixture.lost = sent -> sent.content() instanceof DataDigest;
    owners(2, fixture.block(1));

    assertThatAnotherPeerDeliversOnceTheFirstIsDisconnected();
  }

  @Test
  void lazyPushDoesNotWaitForADisconnectedPeer() {
    fetchFirstBlockOf(4 * MIB, Duration.ofSeconds(8));
    for (Node member : List.of(fixture.node("first").has(1), fixture.node("second").has(1))) {
      member.tree.add(node);
      node.tree.add(member);
      node.receive(member, new DataDigest(0, List.of(BlockName.of(1)), PullType.BLOCK));
    }

    assertThatAnotherPeerDeliversOnceTheFirstIsDisconnected();
  }

  @Test
  void largePushIsNotAwaitedFromADisconnectedPeer() {
    node.pushFrom("leader", fixture.block(0, 4 * MIB));
    publish(source, fixture.block(1, 4 * MIB));
    fixture.advance(Duration.ofSeconds(2));

    disconnect("leader");
    fixture.advanceMillis(300);

    assertThat(node.delivered).containsExactly(0L, 1L);
  }

  @Test
  void pullWhoseResponseClosedTheLinkIsRepeatedWithOneBlock() {
    fetchFirstBlockOf(100, Duration.ZERO);
    fixture.lost = sent -> sent.content() instanceof DataUpdate update && update.data().size() > 1;
    publish(source.has(1, 2), fixture.block(3));
    fixture.advanceMillis(500);

    disconnect("source");
    fixture.advanceMillis(500);

    assertThat(fixture.sent(DataRequest.class))
        .map(request -> request.digests().size())
        .startsWith(3, 1);
  }

  @Test
  void requestsToAPeerThatCannotBeDialedBackOff() {
    fixture.lost =
        sent -> {
          fixture.time.after(Duration.ofMillis(1), now -> disconnect(sent.to()));
          return true;
        };
    publish(source, fixture.block(500));

    fixture.advance(Duration.ofMinutes(1));

    assertThat(asked()).hasSizeBetween(3, 10);
    assertThat(fixture.sent).hasSizeLessThan(60);
  }

  // ---- pushes

  @Test
  void largeBlockIsNotFetchedWhileItsPushMayBeOnItsWay() {
    node.push(fixture.block(0, 4 * MIB));
    SignedMessage block = fixture.block(1, 4 * MIB);
    publish(source, block);

    fixture.advance(Duration.ofSeconds(5));
    node.push(block);
    fixture.advanceMillis(10);

    assertThat(node.delivered).containsExactly(0L, 1L);
    assertThat(asked()).isEmpty();
  }

  @Test
  void waitForLargePushesGrowsWhenTheyArriveAfterTheFetch() {
    for (long number = 0; number < 12; number++) {
      fixture.sent.clear();
      SignedMessage block = fixture.block(number, 4 * MIB);
      publish(source, block);
      fixture.advance(Duration.ofSeconds(20));
      node.push(block);
      fixture.advanceMillis(10);
    }

    assertThat(asked()).as("requests for the last block").isEmpty();
  }

  @Test
  void missedLargeBlockIsFetchedPromptlyWherePushesAreFast() {
    for (long number = 0; number < 30; number++) {
      node.push(fixture.block(number, MIB));
      fixture.advanceMillis(10);
    }
    publish(source, fixture.block(30, MIB));

    fixture.advance(Duration.ofSeconds(1));

    assertThat(node.delivered).contains(30L);
  }

  @Test
  void awaitedPushCountsAsArrivingOnlyWhileBytesArrive() {
    node.push(fixture.block(0, 4 * MIB));
    fixture.advanceMillis(10);
    assertThat(node.blocks.arrivalOf(1, true, fixture.time.now())).isEqualTo(Arrival.AWAITED);

    streamFrom(source, 5);
    fixture.advanceMillis(10);

    assertThat(node.blocks.arrivalOf(1, true, fixture.time.now())).isEqualTo(Arrival.ARRIVING);
  }

  @Test
  void pushesAreNotAwaitedForEveryBlockBelowAFalseHeight() {
    fixture.lost = sent -> sent.content() instanceof DataDigest;
    node.push(fixture.block(1, 8 * MIB));
    node.statedHeights.put(source, Long.MAX_VALUE);
    source.has(0);

    node.blocks.heightClaimed(Long.MAX_VALUE);
    fixture.advance(Duration.ofMinutes(1));

    assertThat(node.delivered).containsExactly(1L, 0L);
  }

  // ---- responses

  @Test
  void pullResponseOmitsBlocksThatAreStillBeingSent() {
    source.has(0, 1).sending.add(0L);
    List<Bytes> both = List.of(BlockName.of(0), BlockName.of(1));
    source.receive(node, new Content.GossipHello(7, Bytes.EMPTY, PullType.BLOCK));

    source.receive(node, new DataRequest(7, both, PullType.BLOCK));

    assertThat(fixture.sent(DataUpdate.class).getFirst().data())
        .extracting(block -> (Content.DataMessage) fixture.codec.messageOf(block).content())
        .extracting(data -> data.payload().number())
        .containsExactly(1L);
  }

  @Test
  void rangeEndsBeforeABlockThatIsStillBeingSent() {
    source.has(0, 1, 2).sending.add(1L);

    requestRange(0, 2);

    assertThat(fixture.sent(RemoteStateResponse.class).getFirst().payloads())
        .extracting(Content.Payload::number)
        .containsExactly(0L);
  }

  @Test
  void rangeThatBeginsWithABlockThatIsStillBeingSentGetsNoEmptyResponse() {
    source.has(0, 1).sending.add(0L);

    requestRange(0, 1);

    assertThat(fixture.sent(RemoteStateResponse.class)).isEmpty();
  }

  private void requestRange(long first, long last) {
    Content request = new RemoteStateRequest(first, last);
    GossipMessage message = new GossipMessage(1, BlockFixture.CHANNEL, Tag.CHAN_OR_ORG, request);
    source.receive(node.identity, message, fixture.time.now());
    fixture.advanceMillis(5);
  }

  // ---- messages that make progress

  /** Lets a peer send one large message from now on. */
  private void streamFrom(Node peer, int seconds) {
    Progress progress = new Progress();
    node.transfers.add(new Transfer(peer.identity.pkiId(), progress));
    for (int second = 0; second < seconds; second++) {
      fixture.time.after(Duration.ofSeconds(second), now -> progress.advance(100_000, now));
    }
  }

  @Test
  void blockIsNeitherRequestedAgainNorSkippedWhileItsResponseArrives() {
    responsesTake(Duration.ofMinutes(10));
    publish(source, fixture.block(0));
    node.push(1);
    fixture.advanceMillis(300);
    assertThat(asked()).hasSize(1);

    streamFrom(source, 600);
    fixture.advance(Duration.ofSeconds(601));

    assertThat(asked()).hasSize(1);
    assertThat(node.givenUp).isEmpty();
    assertThat(node.delivered).containsExactly(1L, 0L);
  }

  @Test
  void largeMessageThatWasNotRequestedDelaysFetchingOnlyOnceAndForThreeMinutes() {
    streamFrom(source, 1_000);
    fixture.advanceMillis(1);
    publish(source, fixture.block(0));

    fixture.advance(Duration.ofSeconds(175));
    assertThat(asked()).isEmpty();
    fixture.advance(Duration.ofSeconds(15));
    publish(source, fixture.block(1));
    fixture.advance(Duration.ofSeconds(10));

    assertThat(node.delivered).containsExactly(0L, 1L);
  }
}
