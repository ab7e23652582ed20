// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.application.commit.LedgerStore;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.fixtures.SampleNetwork;
import dev.hearsay.ledger.peer.BlockLogDirectory;
import dev.hearsay.wire.config.FabricBlockFormat;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChannelMemoryTest {
  private static final int MEGABYTE = 1 << 20;

  /**
   * With three organizations in each channel, 26 MB were measured for 100 channels, 92 for 1000.
   */
  @Test
  void memoryGrowsWithTheChannelsAndTheirOrganizations(@TempDir Path folder) {
    ChannelConfig channel = new SampleNetwork(folder).channels("mychannel").getFirst().config();

    assertThat(neededBy(100, channel)).isBetween(25, 28);
    assertThat(neededBy(1_000, channel)).isBetween(88, 97);
  }

  private static int neededBy(int channels, ChannelConfig each) {
    return (int) (ChannelMemory.of(withDistinctMsps(channels, each)) / MEGABYTE);
  }

  private static List<ChannelConfig> withDistinctMsps(int channels, ChannelConfig each) {
    return IntStream.range(0, channels)
        .mapToObj(number ->
            new ChannelConfig(
                each.channel(),
                0,
                marked(each.applicationOrgs(), number),
                marked(each.ordererOrgs(), number)))
        .toList();
  }

  private static List<Organization> marked(List<Organization> organizations, int number) {
    Bytes mark = Bytes.utf8(Integer.toString(number));
    return organizations.stream()
        .map(org ->
            new Organization(
                org.org(), Bytes.concat(List.of(org.msp(), mark)), List.of(), List.of()))
        .toList();
  }

  @Test
  void mspThatChannelsShareIsCountedOnce() {
    var large =
        new Organization(new OrgId("Org1"), Bytes.wrap(new byte[MEGABYTE]), List.of(), List.of());
    var channel = new ChannelConfig(ChannelId.of("ch"), 0, List.of(large), List.of());

    assertThat(ChannelMemory.of(Collections.nCopies(100, channel)) / MEGABYTE).isBetween(25L, 28L);
  }

  @Test
  void heapThatIsTooSmallIsNamedWithTheOneThatIsNeeded() {
    ChannelMemory.require(1_000, 95L * MEGABYTE, 128L * MEGABYTE, 95L * MEGABYTE);

    assertThatThrownBy(
            () -> ChannelMemory.require(1_000, 95L * MEGABYTE, 128L * MEGABYTE, 85L * MEGABYTE))
        .isInstanceOf(SetupException.class)
        .hasMessage(
            "1000 channels need 95 MB of memory, but a heap of 128 MB has room for 85 MB;"
                + " start with -Xmx190m, or with fewer channels");
  }

  @Test
  @Tag("slow")
  void addedChannelsLeaveThreeQuartersOfTheHeapUnlessTheyHaveALedger(@TempDir Path folder) {
    SampleNetwork network = new SampleNetwork(folder);
    JoinBlock channel = network.channels("mychannel").getFirst();
    LedgerStore ledgers =
        new BlockLogDirectory(folder.resolve("ledgers"), network.crypto(), new FabricBlockFormat())
            .withoutBackfill();
    IntConsumer addTo =
        joined ->
            ChannelMemory.requireRoomFor(
                channel,
                withDistinctMsps(joined, channel.config()).stream()
                    .<JoinBlock>map(config -> new LoadedJoinBlock(config, Bytes.EMPTY, "joined"))
                    .toList(),
                ledgers,
                64L * MEGABYTE);

    addTo.accept(140);
    assertThatThrownBy(() -> addTo.accept(180))
        .isInstanceOf(SetupException.class)
        .hasMessageContaining("a heap of 64 MB has no room for more channels");

    ledgers.open(channel).close();
    assertThatCode(() -> addTo.accept(180)).doesNotThrowAnyException();
  }
}
