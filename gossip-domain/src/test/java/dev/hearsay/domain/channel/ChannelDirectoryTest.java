// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.block.BlockMemory;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.testing.TestIdentities;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ChannelDirectoryTest {

  private static final int CHANNELS = 100;
  private static final PkiId PEER = TestIdentities.pki("peer0");

  private final ChannelFixture fixture = new ChannelFixture();
  private int computed;
  private final ChannelDirectory directory =
      new ChannelDirectory((sender, channel) -> {
        computed++;
        return ChannelMac.of(sender, channel);
      });

  ChannelDirectoryTest() {
    for (int i = 0; i < CHANNELS; i++) {
      add(channel(i));
    }
  }

  @Test
  void macsOfTheLeastRecentSenderAreForgottenWhenTheCacheIsFull() {
    int sendersThatFit = 16_384 / CHANNELS;
    for (int i = 0; i <= sendersThatFit; i++) {
      find(TestIdentities.pki("peer" + i), ChannelMac.of(PEER, channel(0)));
    }
    computed = 0;

    assertThat(find(PEER, ChannelMac.of(PEER, channel(0)))).isEqualTo(channel(0));
    assertThat(computed).isEqualTo(CHANNELS);
  }

  @Test
  void viewChangesWhenAChannelIsReplaced() {
    List<ChannelView> before = directory.views();
    assertThat(directory.views()).isSameAs(before);

    add(channel(0));

    assertThat(directory.views().getFirst()).isNotSameAs(before.getFirst());
  }

  @Test
  void onlyTheViewOfAChangedChannelIsReplaced() {
    for (int index = 0; index < CHANNELS; index++) {
      List<ChannelView> expected = new ArrayList<>(directory.views());
      GossipChannel changed = directory.find(expected.get(index).channel()).orElseThrow();

      changed.ledgerHeight(7, Bytes.EMPTY, 7, fixture.time.now());

      expected.set(index, changed.view());
      assertThat(directory.views()).isEqualTo(expected);
      assertThat(directory.views().get(index).ledgerHeight()).isEqualTo(7);
    }
  }

  @Test
  void channelIsFoundByTheMacOfItsSender() {
    for (int i = 0; i < CHANNELS; i++) {
      assertThat(find(PEER, ChannelMac.of(PEER, channel(i)))).isEqualTo(channel(i));
    }
    assertThat(find(TestIdentities.pki("peer1"), ChannelMac.of(PEER, channel(1))))
        .isEqualTo(ChannelId.NONE);
  }

  @Test
  void unknownMacsCauseOneComputationPerChannel() {
    for (int i = 0; i < 1_000; i++) {
      byte[] invented = new byte[ChannelMac.LENGTH];
      invented[0] = (byte) i;
      invented[1] = (byte) (i >>> 8);
      assertThat(find(PEER, Bytes.wrap(invented))).isEqualTo(ChannelId.NONE);
    }

    assertThat(computed).isEqualTo(CHANNELS);
  }

  @Test
  void macOfAnotherLengthCausesNoComputation() {
    assertThat(find(PEER, Bytes.utf8("short"))).isEqualTo(ChannelId.NONE);
    assertThat(computed).isZero();
  }

  @Test
  void channelThatIsAddedLaterIsFound() {
    ChannelId late = ChannelId.of("late");
    assertThat(find(PEER, ChannelMac.of(PEER, late))).isEqualTo(ChannelId.NONE);

    add(late);

    assertThat(find(PEER, ChannelMac.of(PEER, late))).isEqualTo(late);
  }

  private void add(ChannelId name) {
    directory.put(
        new GossipChannel(
            new ChannelSession(fixture.node, name, 1, () -> directory.changed(name)),
            ChannelMessages.config(name, 1, TestIdentities.ORG1),
            0,
            directory.macListenerFor(name),
            new BlockMemory(BlockSettings.Checks.defaults()),
            new StateInfoBudget(fixture.node),
            fixture.time.now()));
  }

  private ChannelId find(PkiId sender, Bytes mac) {
    return directory.find(sender, mac).map(GossipChannel::id).orElse(ChannelId.NONE);
  }

  private static ChannelId channel(int number) {
    return ChannelId.of("channel" + number);
  }
}
