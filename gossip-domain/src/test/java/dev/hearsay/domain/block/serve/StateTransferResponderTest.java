// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.block.BlockFixture;
import dev.hearsay.domain.block.BlockFixture.Node;
import dev.hearsay.domain.compression.BlockCompression;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.BlockEncoding;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.message.Content.RemoteStateRequest;
import dev.hearsay.domain.message.Content.RemoteStateResponse;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.testing.NoCompressor;
import dev.hearsay.domain.testing.TestIdentities;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which blocks a node returns to peers that request a range. */
final class StateTransferResponderTest {

  private final BlockFixture fixture = new BlockFixture();
  private final Node owner = fixture.node("owner").started();
  private final Node requester = fixture.node("requester");

  @Test
  void blocksComeFromMemoryAndFromTheLedger() {
    owner.has(2, 3);
    store(0, 1, 3, 4);

    request(requester, 0, 9);

    assertThat(answers()).containsExactly(List.of(0L, 1L, 2L, 3L, 4L));
  }

  @Test
  void responseEndsBeforeTheFirstBlockThatIsAbsent() {
    owner.has(0, 1, 3);

    request(requester, 0, 10);

    assertThat(answers()).containsExactly(List.of(0L, 1L));
  }

  @Test
  void requestsWithoutAnyBlockGetAnEmptyResponse() {
    owner.has(1);

    request(requester, 7, 9);
    request(requester, 1, 0);

    assertThat(answers()).containsExactly(List.of(), List.of());
  }

  @Test
  void responseIsLimitedToTheFirst11Blocks() {
    store(5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16);

    request(requester, 5, -1);

    assertThat(answers())
        .containsExactly(List.of(5L, 6L, 7L, 8L, 9L, 10L, 11L, 12L, 13L, 14L, 15L));
  }

  @Test
  void responseIsNotLargerThanAMessageMayBe() {
    int third = BlockFixture.MAX_MESSAGE_BYTES / 3;
    for (long number = 0; number < 5; number++) {
      owner.ledger.put(number, Bytes.wrap(new byte[third]));
    }
    owner.ledger.put(2L, Bytes.wrap(new byte[BlockFixture.MAX_MESSAGE_BYTES]));

    request(requester, 0, 4);
    request(requester, 2, 4);
    request(requester, 3, 4);

    assertThat(answers()).containsExactly(List.of(0L, 1L), List.of(), List.of(3L, 4L));
  }

  @Test
  void fewRequestsAreReadAtATimeAndOneOfEachPeer() {
    store(0, 1, 2, 3);
    Node other = fixture.node("other");
    Node third = fixture.node("third");
    owner.readDuration = Duration.ofSeconds(1);
    send(requester, 0, 0);
    send(requester, 1, 1);
    send(other, 2, 2);
    send(third, 3, 3);

    fixture.advance(Duration.ofSeconds(1));
    assertThat(answers()).containsExactly(List.of(0L), List.of(2L));

    fixture.advance(Duration.ofSeconds(1));
    assertThat(answers()).containsExactly(List.of(0L), List.of(2L), List.of(1L), List.of(3L));
  }

  @Test
  void requestWaitsUntilThePreviousResponseHasBeenSent() {
    store(0, 1, 2);
    send(requester, 0, 0);
    owner.sending.add(0L);
    request(requester, 1, 1);
    request(fixture.node("other"), 2, 2);
    assertThat(answers()).containsExactly(List.of(0L), List.of(2L));

    owner.sending.clear();
    owner.responder.startReads(fixture.time.now());
    fixture.advance(Duration.ofMillis(5));

    assertThat(answers()).containsExactly(List.of(0L), List.of(2L), List.of(1L));
  }

  @Test
  void excessRequestIsDroppedBecauseAnEmptyResponseWouldDenyHavingTheBlock() {
    store(0);
    owner.readDuration = Duration.ofSeconds(1);
    for (int i = 0; i <= StateTransferResponder.MAX_WAITING_PER_PEER + 1; i++) {
      send(requester, 0, 0);
    }

    assertThat(answers()).isEmpty();
    assertThat(owner.rejections()).containsExactly(Rejection.OVERLOADED);

    fixture.advance(Duration.ofMinutes(1));
    assertThat(answers()).hasSize(StateTransferResponder.MAX_WAITING_PER_PEER + 1);
  }

  @Test
  void responsesHaveOneBlockWhileMuchIsUnsent() {
    store(0, 1, 2, 3);

    owner.unsentBytes = StateTransferResponder.MAX_UNSENT_BYTES + 1;
    request(requester, 1, 3);
    owner.unsentBytes = StateTransferResponder.MAX_UNSENT_BYTES;
    request(requester, 2, 3);

    assertThat(answers()).containsExactly(List.of(1L), List.of(2L, 3L));
  }

  @Test
  void hungLedgerDoesNotDelayOtherChannels() {
    store(0, 1);
    hangReadsOf(BlockFixture.OTHER);
    for (int i = 0; i < StateTransferResponder.MAX_WAITING_PER_PEER; i++) {
      hangRead(requester, BlockFixture.OTHER);
    }

    request(requester, 1, 1);

    assertThat(answers()).containsExactly(List.of(1L));
  }

  @Test
  void numberOfHungReadsIsLimited() {
    store(0, 1);
    hangReadsOf(BlockFixture.OTHER);
    hangReadsOf(ChannelId.of("third"));

    request(requester, 1, 1);
    assertThat(answers()).isEmpty();

    fixture.advance(Duration.ofHours(1));
    assertThat(answers()).contains(List.of(1L));
  }

  @Test
  void incompressibleLedgerBlockIsEncodedOnceForAPull() {
    owner.ledger.put(0L, Bytes.wrap(new byte[BlockCompression.MIN_BYTES]));
    var from = TestIdentities.connectionTo(requester.identity);
    var format = new RangeReader.Format(1, /* isPull= */ true, NoCompressor.FORMAT);
    var request =
        new RangeReader.Request(from, BlockFixture.CHANNEL, format, List.of(0L), Map.of());

    owner.responder.answer(
        from, BlockFixture.CHANNEL, fixture.time.now(), () -> Optional.of(request));
    fixture.advanceMillis(5);

    assertThat(fixture.sent(Content.DataUpdate.class).getFirst().data()).hasSize(1);
    assertThat(fixture.codec.decodings()).as("each encoding of a block is decoded once").isOne();
  }

  private void hangReadsOf(ChannelId channel) {
    hangRead(requester, channel);
    hangRead(fixture.node("other"), channel);
    fixture.advance(StateTransferResponder.UNTIL_STALLED);
  }

  private void hangRead(Node peer, ChannelId channel) {
    var from = TestIdentities.connectionTo(peer.identity);
    var format = new RangeReader.Format(1, /* isPull= */ false, BlockEncoding.NONE);
    var request = new RangeReader.Request(from, channel, format, List.of(0L), Map.of());
    owner.readDuration = Duration.ofHours(1);
    owner.responder.answer(from, channel, fixture.time.now(), () -> Optional.of(request));
    owner.readDuration = Duration.ofMillis(1);
  }

  private void store(long... numbers) {
    for (long number : numbers) {
      owner.ledger.put(number, Bytes.utf8("block " + number));
    }
  }

  private void request(Node from, long first, long last) {
    send(from, first, last);
    fixture.advance(Duration.ofMillis(5));
  }

  private void send(Node from, long first, long last) {
    owner.receive(
        from.identity,
        new GossipMessage(
            1, BlockFixture.CHANNEL, Tag.CHAN_OR_ORG, new RemoteStateRequest(first, last)),
        fixture.time.now());
  }

  private List<List<Long>> answers() {
    return fixture.sent(RemoteStateResponse.class).stream()
        .map(response -> response.payloads().stream().map(Payload::number).toList())
        .toList();
  }
}
