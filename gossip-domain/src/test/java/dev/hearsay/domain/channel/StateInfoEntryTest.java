// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content.Chaincode;
import dev.hearsay.domain.message.Content.Properties;
import dev.hearsay.domain.message.Content.StateInfo;
import java.util.List;
import org.junit.jupiter.api.Test;

final class StateInfoEntryTest {

  private final ChannelFixture fixture = new ChannelFixture();
  private final ValidatedIdentity peer = fixture.self;
  private final StateInfo info = ChannelMessages.info(peer, 1, 5);

  @Test
  void onlySlicesOfALargerBufferAreCopied() {
    Bytes slice = Bytes.wrap(new byte[1_000]).slice(0, 4);
    Properties claimed = new Properties(5, false, List.of(new Chaincode("asset", "1", slice)));
    StateInfo sliced = new StateInfo(info.time(), info.pkiId(), info.channelMac(), claimed);

    Bytes kept = entry(sliced).properties().chaincodes().getFirst().metadata();

    assertThat(kept).isEqualTo(slice).isNotSameAs(slice);
    StateInfo compact = entry(sliced).info();
    assertThat(entry(compact).info()).isSameAs(compact);
  }

  @Test
  void leavingChangesParticipation() {
    StateInfo left = ChannelMessages.info(peer, ChannelFixture.CHANNEL, 2, 5, true);
    assertThat(entry(info).participatesLike(entry(left))).isFalse();
    assertThat(entry(info).isInTree()).isFalse();
  }

  private StateInfoEntry entry(StateInfo content) {
    return StateInfoEntry.of(fixture.signed(content), content, peer.org());
  }
}
