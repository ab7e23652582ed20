// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.domain.msgstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.testing.TestIdentities;
import dev.hearsay.domain.time.Now;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Who gives way when the buffers of all channels exceed their limit. */
class MemoryBudgetTest {

  private static final Now NOW = new Now(0, Instant.EPOCH);
  private static final PkiId HONEST = TestIdentities.pki("honest");
  private static final PkiId FAULTY = TestIdentities.pki("faulty");

  private final MemoryBudget budget = new MemoryBudget(10);
  private final Channel busy = new Channel();
  private final Channel quiet = new Channel();

  /** Holds items of one byte. */
  private final class Channel implements MemoryBudget.Holder {
    private final List<PkiId> items = new ArrayList<>();

    void add(PkiId peer, int count) {
      for (int i = 0; i < count; i++) {
        items.add(peer);
        budget.charge(this, peer, 1);
        budget.enforce(NOW);
      }
    }

    @Override
    public void evict(PkiId peer, Now now) {
      items.remove(peer);
      budget.charge(this, peer, -1);
    }
  }

  @Test
  void busyChannelGivesWayToAQuietOne() {
    quiet.add(HONEST, 2);
    busy.add(HONEST, 20);

    assertThat(quiet.items).hasSize(2);
    assertThat(busy.items).hasSize(8);
  }

  @Test
  void channelThatBeginsLaterGetsItsShare() {
    busy.add(HONEST, 10);
    quiet.add(HONEST, 7);

    assertThat(List.of(busy, quiet)).allMatch(channel -> channel.items.size() == 5);
  }

  @Test
  void peerGainsNothingBySpreadingOverManyChannels() {
    quiet.add(HONEST, 5);
    for (int channel = 0; channel < 20; channel++) {
      new Channel().add(FAULTY, 1);
    }

    assertThat(quiet.items).hasSize(5);
    assertThat(budget.bytes()).isEqualTo(10);
  }

  @Test
  void lowerLimitAppliesImmediately() {
    busy.add(HONEST, 3);
    budget.limit(1, NOW);

    assertThat(busy.items).hasSize(1);
    assertThatThrownBy(() -> budget.limit(-1, NOW)).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void releasedHolderDoesNotCount() {
    quiet.add(HONEST, 4);
    quiet.add(FAULTY, 4);
    budget.release(quiet);
    busy.add(HONEST, 10);

    assertThat(busy.items).hasSize(10);
  }

  @Test
  void holderThatReleasesNothingIsABug() {
    budget.resize((peer, now) -> {}, 11);

    assertThatThrownBy(() -> budget.enforce(NOW)).isInstanceOf(IllegalStateException.class);
  }
}
