// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import static dev.hearsay.domain.channel.ChannelFixture.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.testing.TestIdentities;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The blocks that the host application publishes, and the memory that all channels share. */
final class StoredBlocksTest {

  private static final ChannelId OTHER = ChannelId.of("other");
  private static final long SIZE = 1_000;

  private final ChannelFixture fixture = new ChannelFixture().joined();

  @Test
  void genesisBlockAndPublishedBlocksNeedNoDelivery() {
    publish(CHANNEL, 3, "a");

    assertThat(fixture.state.pastBlocks(CHANNEL))
        .containsExactly(new BlockRange(0, 1), new BlockRange(3, 4));
  }

  @Test
  void blockThatContradictsOneFromTheLedgerIsRejected() {
    fixture.updateLedgerHeight(10);

    assertThat(publish(CHANNEL, 5, "a")).isEmpty();
    assertThat(publish(CHANNEL, 5, "b")).contains("another block with this number is known");
  }

  @Test
  void allChannelsTogetherStayWithinTheLimit() {
    fixture.state.configure(
        ChannelMessages.config(OTHER, 1, TestIdentities.ORG1), fixture.time.now());
    fixture.state.limitStoredBlocks(4 * SIZE, fixture.time.now());

    for (long number = 1; number <= 4; number++) {
      publish(CHANNEL, number, "a");
      publish(OTHER, number, "a");
    }

    assertThat(storedBytes()).containsExactly(2 * SIZE, 2 * SIZE);
  }

  @Test
  void blocksAreDroppedWhenTheirChannelIsLeft() {
    publish(CHANNEL, 1, "a");
    assertThat(storedBytes()).containsExactly(SIZE);

    fixture.state.leave(CHANNEL, fixture.time.now());

    assertThat(storedBytes()).containsExactly(0L);
  }

  @Test
  void blocksAreDroppedWhenTheNodeStops() {
    publish(CHANNEL, 1, "a");

    fixture.state.stop(fixture.time.now());

    assertThat(storedBytes()).containsExactly(0L);
  }

  private Optional<String> publish(ChannelId channel, long number, String chain) {
    GossipMessage message =
        ChannelMessages.inChannel(
            channel,
            new Content.DataMessage(new Content.Payload(number, Bytes.utf8(chain), List.of())));
    SignedMessage block =
        new SignedMessage(
            fixture.codec.encodeAs(Bytes.wrap(new byte[(int) SIZE]), message), message);
    BlockLink link = new BlockLink(Bytes.utf8(chain + number), Bytes.utf8(chain + (number - 1)));
    return fixture.state.publishBlock(channel, block, link, fixture.time.now());
  }

  /** The size of the stored blocks of each channel. */
  private List<Long> storedBytes() {
    return fixture.state.usages(fixture.time.now()).stream()
        .filter(usage -> usage.name().equals("bytes of cached blocks"))
        .map(ResourceUsage::used)
        .toList();
  }
}
