// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.domain.parts;

import static dev.hearsay.domain.parts.PartsFixture.MAX_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.parts.PartMessage.Part;
import dev.hearsay.domain.parts.PartsFixture.Node;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The memory for parts, announcements and deals that twelve channels of one node share. */
final class PartBudgetsTest {

  private final PartBudgets budgets = PartBudgets.of(MAX_BYTES, MAX_BYTES / 2);
  private final List<Channel> channels = Stream.generate(Channel::new).limit(12).toList();
  private final Channel quiet = new Channel();

  private final class Channel {
    private final PartsFixture fixture = new PartsFixture();
    private final Node liar = fixture.node();
    private final Node source = fixture.node();
    private final Node node = fixture.node(budgets);

    void send(Node from, List<Part> parts) {
      for (Part part : parts) {
        node.receive(
            from, new Part(part.announcement(), part.index(), part.bytes(), part.proof(), false));
        fixture.advanceMillis(2);
        assertWithinBudgets();
      }
    }

    List<Part> partsOf(Node from, int size) {
      return fixture.split(from, 1, fixture.block(1, size));
    }

    void sendIncompleteBlock(int size) {
      List<Part> parts = partsOf(liar, size);
      send(liar, parts.subList(1, parts.size()));
    }

    void announce(int count) {
      Layout layout = Layout.of(MAX_BYTES, 2);
      for (long number = 0; number < count; number++) {
        Manifest manifest = new Manifest(number, liar.self(), Bytes.EMPTY, layout, false);
        node.receive(liar, liar.signed(fixture.codec.draft(manifest)));
      }
      fixture.advanceMillis(2);
    }
  }

  private void assertWithinBudgets() {
    assertThat(List.of(budgets.parts(), budgets.announcements()))
        .allMatch(budget -> budget.bytes() <= budget.maxBytes());
  }

  private Stream<String> blamed() {
    return channels.stream().flatMap(each -> each.node.blamed(Rejection.OVERLOADED).stream());
  }

  @Test
  void largestBlockArrivesWhileAMemberFillsOtherChannelsWithSmallerOnes() {
    List<Part> honest = quiet.partsOf(quiet.source, MAX_BYTES);

    quiet.send(quiet.source, honest.subList(1, honest.size()));
    channels.forEach(channel -> channel.sendIncompleteBlock(MAX_BYTES / 4));
    quiet.send(quiet.source, honest.subList(0, 1));

    assertThat(quiet.node.delivered).containsExactly(1L);
    assertThat(blamed()).isNotEmpty().containsOnly(quiet.liar.id());
  }

  @Test
  void announcementsInManyChannelsDoNotDisplaceAnotherSource() {
    quiet.send(quiet.source, quiet.partsOf(quiet.source, MAX_BYTES).subList(0, 1));

    channels.forEach(channel -> channel.announce(100));

    assertWithinBudgets();
    assertThat(quiet.node.parts.isInTransit(1)).isTrue();
    assertThat(blamed()).isNotEmpty().containsOnly(quiet.liar.id());
    assertThat(channels).anyMatch(channel -> channel.node.abandoned > 0);
  }

  @Test
  void finishedBlocksCountAndAreForgottenSilently() {
    for (Channel channel : channels) {
      LongStream.range(0, 100).forEach(channel.node::has);
      channel.announce(100);
    }

    assertThat(budgets.announcements().bytes())
        .isBetween(budgets.announcements().maxBytes() / 2, budgets.announcements().maxBytes());
    assertThat(blamed()).isEmpty();
  }

  @Test
  void partsThatWaitForASignatureCheckInManyChannelsShareTheBudget() {
    for (Channel channel : channels) {
      Part part = channel.partsOf(channel.liar, Layout.MIN_PART_BYTES).getFirst();
      Collections.nCopies(1_000, part).forEach(copy -> channel.node.receive(channel.liar, copy));
    }

    assertWithinBudgets();
    assertThat(blamed()).isNotEmpty();
  }

  @Test
  void busyPublisherGivesWayToAQuietOne() {
    Channel busy = channels.getFirst();
    LongStream.rangeClosed(1, 2)
        .forEach(number -> busy.node.publish(busy.fixture.block(number, MAX_BYTES)));

    quiet.node.publish(quiet.fixture.block(1, MAX_BYTES));
    quiet.fixture.advanceMillis(1_000);

    assertThat(quiet.source.delivered).containsExactly(1L);
    assertThat(busy.node.blamed(Rejection.LANE_FULL)).hasSize(1);
    assertThat(busy.node.parts.isSending(busy.source.self(), 1)).isTrue();
  }

  @Test
  void blocksInFlightInManyChannelsShareTheBudget() {
    for (Channel channel : channels) {
      channel.node.room = 0;
      channel.node.publish(channel.fixture.block(1, MAX_BYTES / 2));
      channel.fixture.advanceMillis(200);
    }

    assertThat(channels)
        .filteredOn(each -> each.node.parts.isSending(each.source.self(), 1))
        .hasSize(4);
    assertThat(channels).flatMap(each -> each.node.blamed(Rejection.LANE_FULL)).hasSize(8);
  }

  @Test
  void leavingAChannelReleasesItsShare() {
    quiet.sendIncompleteBlock(MAX_BYTES / 4);
    quiet.node.receive(quiet.source, quiet.partsOf(quiet.source, MAX_BYTES / 4).getFirst());
    quiet.node.publish(quiet.fixture.block(2));

    quiet.node.parts.stop();

    assertThat(List.of(budgets.parts(), budgets.announcements()))
        .allMatch(budget -> budget.bytes() == 0);
    assertThat(quiet.node.parts.isInTransit(1)).isFalse();
  }
}
