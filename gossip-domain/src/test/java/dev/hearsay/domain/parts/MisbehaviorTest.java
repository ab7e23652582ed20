// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.parts.PartMessage.Announcement;
import dev.hearsay.domain.parts.PartMessage.Part;
import dev.hearsay.domain.parts.PartMessage.Status;
import dev.hearsay.domain.parts.PartsFixture.Node;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A member that breaks the rules is named, and gains little. */
final class MisbehaviorTest {

  private static final int PARTS = 16;

  private final PartsFixture fixture = new PartsFixture();
  private final Node liar = fixture.node();
  private final Node source = fixture.node();
  private final Node b = fixture.node(PartsFixture.MAX_BYTES);
  private final Node c = fixture.node();
  private final Node d = fixture.node();

  private long forwardedBy(Node relay) {
    return fixture.partsSent(sent -> sent.from().equals(relay));
  }

  private static Part with(Part part, int index, Bytes bytes) {
    return new Part(part.announcement(), index, bytes, part.proof(), part.isDealt());
  }

  private static long buffered(Node node) {
    return node.parts.usages().getLast().used();
  }

  private void sendAll(Node from, Node to, List<Part> parts) {
    for (Part part : parts) {
      to.receive(
          from, new Part(part.announcement(), part.index(), part.bytes(), part.proof(), false));
      fixture.advanceMillis(2);
    }
  }

  private void announce(Node from, long number) {
    Manifest manifest =
        new Manifest(
            number, from.self(), Bytes.EMPTY, Layout.of(PartsFixture.BLOCK_BYTES, 4), false);
    b.receive(from, from.signed(fixture.codec.draft(manifest)));
    fixture.advanceMillis(2);
  }

  // ---- relays

  @Test
  void partThatDoesNotMatchTheManifestIsNeitherStoredNorForwarded() {
    List<Part> parts = fixture.split(source, 1, fixture.block(1));
    Part first = parts.getFirst();

    b.receive(liar, with(first, 0, parts.get(1).bytes()));
    b.receive(liar, with(first, 1, first.bytes()));
    b.receive(liar, with(first, -1, first.bytes()));
    b.receive(liar, with(first, PARTS, first.bytes()));
    fixture.advanceMillis(10);

    assertThat(b.blamed(Rejection.BAD_PART)).hasSize(4).containsOnly(liar.id());
    assertThat(buffered(b)).isZero();
    assertThat(forwardedBy(b)).isZero();
  }

  @Test
  void manifestThatItsSourceHasNotSignedIsBlamedOnTheSender() {
    Part part = fixture.split(source, 1, fixture.invalidBlock(1, 100_000)).getFirst();
    Manifest manifest = part.announcement().manifest();
    Announcement forged = new Announcement(manifest, liar.signed(fixture.codec.draft(manifest)));

    b.receive(liar, new Part(forged, 0, part.bytes(), part.proof(), true));
    fixture.advanceMillis(10);

    assertThat(b.blamed(Rejection.BAD_SIGNATURE)).containsExactly(liar.id());
    assertThat(b.parts.isInTransit(1)).isFalse();
    assertThat(buffered(b)).isZero();
  }

  @Test
  void sourceThatIsNotAMemberIsRejected() {
    Part part = fixture.split(d, 1, fixture.block(1)).getFirst();
    fixture.nodes.remove(d);

    b.receive(liar, part);

    assertThat(b.blamed(Rejection.NOT_ELIGIBLE)).containsExactly(liar.id());
  }

  @Test
  void onlyTheSourceCanHaveAPartForwardedAndOnlyOnce() {
    Part part = fixture.split(source, 1, fixture.block(1)).getFirst();

    b.receive(liar, part);
    fixture.advanceMillis(10);
    assertThat(forwardedBy(b)).isZero();
    b.receive(source, part);
    b.receive(source, part);

    assertThat(forwardedBy(b)).isEqualTo(3);
    assertThat(b.blamed(Rejection.KNOWN_BLOCK)).containsExactly(source.id(), source.id());
  }

  @Test
  void memberThatKeepsAskingGetsOneExtraCopyAtMost() {
    fixture.lost = sent -> sent.to().equals(liar);
    source.publish(fixture.block(1));
    fixture.advanceMillis(1_000);
    Announcement announced = (Announcement) fixture.sent.getFirst().message();
    BitSet everything = new BitSet();
    everything.set(0, 2 * PARTS);
    fixture.sent.clear();

    for (int i = 0; i < 10; i++) {
      source.receive(
          liar, fixture.codec.encode(new Status(1, announced.manifest().root(), everything)));
      fixture.advanceMillis(100);
    }

    assertThat(fixture.partsSent(sent -> true)).isEqualTo(PARTS);
  }

  @Test
  void partsThatWaitForASignatureCheckAreLimited() {
    Part part = fixture.split(source, 1, fixture.block(1)).getFirst();

    IntStream.range(0, 5_000).forEach(i -> b.receive(liar, part));
    b.receive(c, part);

    assertThat(buffered(b)).isLessThanOrEqualTo(PartsFixture.MAX_BYTES);
    assertThat(b.blamed(Rejection.OVERLOADED))
        .hasSizeGreaterThan(5_000 - PartsFixture.MAX_BYTES / PartBudgets.OVERHEAD_BYTES)
        .containsOnly(liar.id());
  }

  @Test
  void replayedManifestNeitherDelaysFetchingNorCountsAgainstItsSource() {
    sendAll(liar, b, fixture.split(source, 1, fixture.block(1)).subList(0, 1));
    assertThat(b.parts.isInTransit(1)).isFalse();
    fixture.advanceMillis(5_000);

    sendAll(source, b, fixture.split(source, 2, fixture.block(2)).subList(0, 1));

    assertThat(b.parts.isInTransit(2)).isTrue();
    assertThat(b.events.rejections()).isEmpty();
  }

  // ---- sources

  @Test
  void sourceThatKeepsSendingDelaysFetchingByTwentySecondsAtMost() {
    List<Part> parts = fixture.split(liar, 1, fixture.invalidBlock(1, PartsFixture.MAX_BYTES));
    List<Boolean> inTransit = new ArrayList<>();

    for (Part part : parts.subList(0, 42)) {
      sendAll(liar, b, List.of(part));
      fixture.advanceMillis(498);
      inTransit.add(b.parts.isInTransit(1));
    }

    assertThat(inTransit.subList(0, 39)).containsOnly(true);
    assertThat(inTransit.getLast()).isFalse();
    assertThat(b.blamed(Rejection.INCOMPLETE_BLOCK)).isEmpty();
  }

  @Test
  void sourceWhoseRelayedBlocksNeverCompleteIsBanned() {
    fixture.lost = sent -> true;
    for (long number = 1; number <= 3; number++) {
      fixture.sent.clear();
      b.receive(
          liar, fixture.split(liar, number, fixture.invalidBlock(number, 100_000)).getFirst());
      fixture.advanceMillis(10);
      assertThat(forwardedBy(b)).isEqualTo(number < 3 ? 3 : 0);
      b.has(number);
      fixture.advanceMillis(31_000);
    }
  }

  @Test
  void sourceCannotMakeOneRelayForwardTheWholeBlockToALargeOrganization() {
    IntStream.range(0, 12).forEach(i -> fixture.node());
    List<Part> parts = fixture.split(liar, 1, fixture.invalidBlock(1, 1_600_000));
    fixture.lost = sent -> true;

    parts.forEach(part -> b.receive(liar, part));
    fixture.advanceMillis(10);

    assertThat(forwardedBy(b)).as("four shares").isEqualTo(15L * parts.size() / 4);
    assertThat(b.blamed(Rejection.OVERLOADED)).containsOnly(liar.id());
  }

  @Test
  void nobodyRelaysForASourceOfAnInvalidBlockUntilItSendsAValidOne() {
    sendAll(liar, b, fixture.split(liar, 1, fixture.invalidBlock(1, 100_000)));
    List<Part> valid = fixture.split(liar, 2, fixture.block(2));

    b.receive(liar, valid.getFirst());
    fixture.advanceMillis(10);
    assertThat(forwardedBy(b)).isZero();
    assertThat(b.parts.isInTransit(2)).isFalse();

    sendAll(liar, b, valid);
    b.receive(liar, fixture.split(liar, 3, fixture.block(3)).getFirst());
    fixture.advanceMillis(10);

    assertThat(b.delivered).containsExactly(2L);
    assertThat(forwardedBy(b)).isEqualTo(3);
  }

  @Test
  void partsThatFormAnotherBlockThanAnnouncedAreBlamedOnTheSource() {
    sendAll(c, b, fixture.split(liar, 2, fixture.block(1)));

    assertThat(b.blamed(Rejection.BAD_BLOCK)).containsExactly(liar.id());
    assertThat(b.delivered).isEmpty();
    assertThat(b.abandoned).isOne();
    assertThat(buffered(b)).isZero();
    announce(liar, 3);
    assertThat(b.parts.isInTransit(3)).as("no longer relied on").isFalse();
  }

  @Test
  void secondManifestForTheSameBlockIsRejected() {
    sendAll(liar, b, fixture.split(liar, 1, fixture.block(1)).subList(0, 1));
    sendAll(liar, b, fixture.split(liar, 1, fixture.block(1)).subList(1, 2));

    assertThat(b.blamed(Rejection.BAD_PART)).containsExactly(liar.id());
    assertThat(buffered(b)).isEqualTo(PartsFixture.BLOCK_BYTES / PARTS);
  }

  @Test
  void incompleteBlocksOfOneSourceNeitherFillMemoryNorCrowdOutAnotherSource() {
    List<Part> honest = fixture.split(source, 1, fixture.block(1));
    sendAll(source, b, honest.subList(0, 8));

    for (long number = 10; number < 16; number++) {
      List<Part> parts = fixture.split(liar, number, fixture.invalidBlock(number, 1_000_000));
      sendAll(liar, b, parts.subList(1, parts.size()));
      assertThat(buffered(b)).isLessThanOrEqualTo(PartsFixture.MAX_BYTES);
    }
    sendAll(source, b, honest.subList(8, PARTS));

    assertThat(b.delivered).containsExactly(1L);
    assertThat(b.blamed(Rejection.OVERLOADED)).isNotEmpty().containsOnly(liar.id());
    assertThat(b.abandoned).isPositive();
    assertThat(b.parts.isInTransit(10)).as("no longer relied on").isFalse();
  }

  @Test
  void announcementsOfOneSourceAreLimited() {
    Manifest any = fixture.split(liar, 1, fixture.block(1)).getFirst().announcement().manifest();

    for (long number = 0; number < 520; number++) {
      Manifest manifest = new Manifest(number, any.source(), any.root(), any.layout(), false);
      b.receive(liar, liar.signed(fixture.codec.draft(manifest)));
    }
    fixture.advanceMillis(5);

    assertThat(b.blamed(Rejection.OVERLOADED)).hasSize(8).containsOnly(liar.id());
  }

  @Test
  void repeatedAnnouncementsOfTheLast256FinishedBlocksAreNotAcknowledgedAgain() {
    LongStream.rangeClosed(0, 256).forEach(b::has);
    LongStream.rangeClosed(0, 256).forEach(number -> announce(liar, number));
    fixture.sent.clear();

    announce(liar, 1);
    assertThat(fixture.sent).isEmpty();
    announce(liar, 0);
    assertThat(fixture.sent).hasSize(1);
  }

  @Test
  void sourceThatYieldsToAnotherSourceIsNotBlamed() {
    announce(source, 1);
    fixture.advanceMillis(2_000);
    announce(liar, 1);
    fixture.advanceMillis(5_000);

    assertThat(b.blamed(Rejection.INCOMPLETE_BLOCK)).containsExactly(liar.id());
  }

  @Test
  void partThatIsDealtAfterItsBlockIsCompleteIsStillForwarded() {
    List<Part> parts = fixture.split(source, 1, fixture.block(1));
    sendAll(source, b, parts);

    b.receive(source, parts.getFirst());

    assertThat(forwardedBy(b)).isEqualTo(3);
  }

  @Test
  void trickleOfPartsDoesNotKeepABlockInTransit() {
    for (Part part : fixture.split(liar, 1, fixture.block(1)).subList(0, 6)) {
      b.receive(liar, part);
      fixture.advanceMillis(700);
    }

    assertThat(b.blamed(Rejection.INCOMPLETE_BLOCK)).containsExactly(liar.id());
    assertThat(b.parts.isInTransit(1)).isFalse();
  }

  @Test
  void falseAnnouncementsDelayThePublisherOnlyOnce() {
    source.receive(
        liar, fixture.split(liar, 1, fixture.block(1)).getFirst().announcement().signed());
    fixture.advanceMillis(5);
    source.publish(fixture.block(1));
    fixture.advanceMillis(3_000);
    assertThat(b.delivered).containsExactly(1L);

    source.receive(
        liar, fixture.split(liar, 2, fixture.block(2)).getFirst().announcement().signed());
    fixture.advanceMillis(5);
    source.publish(fixture.block(2));
    fixture.advanceMillis(200);

    assertThat(b.delivered).containsExactly(1L, 2L);
  }

  @Test
  void invalidBlockOfAnotherSourceDoesNotKeepThePublisherFromDealing() {
    List<Part> garbage = fixture.split(liar, 1, fixture.invalidBlock(1, PartsFixture.BLOCK_BYTES));
    sendAll(liar, source, garbage.subList(0, 1));
    source.publish(fixture.block(1));

    sendAll(liar, source, garbage.subList(1, PARTS));
    fixture.advanceMillis(250);

    assertThat(b.delivered).containsExactly(1L);
  }

  @Test
  void blockThatIsTooLargeIsNotAwaited() {
    Layout tooLarge = Layout.of(PartsFixture.MAX_BYTES + 1, 4);
    Manifest manifest = new Manifest(1, liar.self(), Bytes.EMPTY, tooLarge, false);

    b.receive(liar, liar.signed(fixture.codec.draft(manifest)));
    fixture.advanceMillis(10);

    assertThat(b.parts.isInTransit(1)).isFalse();
    assertThat(fixture.time.pending()).isZero();
  }

  // ---- malformed messages

  @Test
  void malformedMessagesAreRejectedByName() {
    Part part = fixture.split(liar, 1, fixture.block(1)).getFirst();
    Manifest manifest = part.announcement().manifest();
    List<Envelope> fields = ((Content.DataUpdate) fixture.codec.encode(part).content()).data();
    PartCodec otherChannel = new PartCodec(ChannelId.of("other"), fixture.messages, 1);
    List<GossipMessage> malformed =
        List.of(
            message(1, new Content.DataDigest(1, List.of(), PullType.BLOCK)),
            message(
                1, new Content.DataDigest(1, Collections.nCopies(3, Bytes.EMPTY), PullType.BLOCK)),
            message(2, new Content.GossipHello(1, Bytes.EMPTY, PullType.BLOCK)),
            message(2, new Content.DataUpdate(0, fields.subList(0, 1), PullType.BLOCK)),
            message(2, new Content.DataUpdate(0, fields.reversed(), PullType.BLOCK)),
            message(3, new Content.DataUpdate(1L << 32, fields, PullType.BLOCK)),
            message(4, new Content.DataRequest(1, List.of(Bytes.EMPTY), PullType.BLOCK)),
            message(
                4, new Content.DataRequest(1, List.of(Bytes.EMPTY, part.bytes()), PullType.BLOCK)),
            message(5, new Content.DataRequest(1, List.of(), PullType.BLOCK)),
            otherChannel.draft(manifest),
            fixture.codec.draft(
                new Manifest(1, liar.self(), manifest.root(), new Layout(1, 0, 0), false)));

    malformed.forEach(message -> b.receive(liar, liar.signed(message)));

    assertThat(b.blamed(Rejection.BAD_PART)).hasSameSizeAs(malformed).containsOnly(liar.id());
    assertThat(fixture.time.pending()).isZero();
  }

  private static GossipMessage message(long kind, Content content) {
    return new GossipMessage(kind, PartsFixture.CHANNEL, Tag.CHAN_AND_ORG, content);
  }
}
