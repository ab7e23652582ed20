// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.channel.StateInfoBudget.Charge;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.testing.TestIdentities;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Which StateInfos stay when peers keep offering more than the budget holds. */
final class StateInfoBudgetTest {

  private final ChannelFixture fixture = new ChannelFixture();
  private final ValidatedIdentity local = fixture.member("local", TestIdentities.ORG1);
  private final ValidatedIdentity foreign = fixture.member("foreign", TestIdentities.ORG2);
  private final ValidatedIdentity third = fixture.member("third", TestIdentities.ORG2);
  private final ValidatedIdentity dead = TestIdentities.peer("dead", TestIdentities.ORG1);

  /** A channel with the StateInfos that its peers offer. */
  private static final class Channel {
    private final StateInfoBudget budget;
    private final StateInfoBudget.Share share;
    private final List<Charge> offered;
    private final Map<PkiId, Charge> kept = new HashMap<>();

    Channel(StateInfoBudget budget, List<Charge> offered) {
      this.budget = budget;
      this.offered = offered;
      this.share = budget.newShare(this::evict);
    }

    private void evict(PkiId author) {
      share.release(Objects.requireNonNull(kept.remove(author)));
    }

    /** Returns whether any StateInfo was admitted. */
    boolean receiveSnapshot() {
      boolean isAnyAdmitted = false;
      for (Charge charge : offered) {
        if (!kept.containsKey(charge.author()) && share.wouldKeep(charge)) {
          kept.put(charge.author(), charge);
          share.charge(charge);
          budget.enforce();
          assertThat(kept).containsKey(charge.author());
          isAnyAdmitted = true;
        }
      }
      return isAnyAdmitted;
    }
  }

  @Test
  void channelWithTheMostBytesGivesWay() {
    StateInfoBudget budget = budgetOf(1_000);
    Channel large = new Channel(budget, List.of(of(local, 300), of(foreign, 300), of(third, 300)));
    Channel small = new Channel(budget, List.of(of(local, 100), of(foreign, 100), of(third, 100)));

    settle(List.of(large, small));

    assertThat(large.kept).hasSize(2).containsKey(local.pkiId());
    assertThat(small.kept).hasSize(3);
  }

  @Test
  void largerStateInfoOfTheLocalOrganizationOutlastsTheSpareOnes() {
    StateInfoBudget budget = budgetOf(1_150);
    Channel channel =
        new Channel(budget, List.of(of(foreign, 100), of(third, 100), of(local, 1_000)));

    settle(List.of(channel));

    assertThat(channel.kept).hasSize(2).containsKey(local.pkiId());
  }

  @Test
  void anyLivePeerOfOneChannelMattersMoreThanTheLocalPeerOfAnother() {
    StateInfoBudget budget = budgetOf(1_100);
    Channel first = new Channel(budget, List.of(of(local, 1_000), of(foreign, 100)));
    Channel second = new Channel(budget, List.of(of(dead, 200), of(foreign, 200)));

    settle(List.of(first, second));

    assertThat(first.kept).containsOnlyKeys(foreign.pkiId());
    assertThat(second.kept).containsKey(foreign.pkiId());
  }

  @Test
  void offersOfAnySizeSettleWithALivePeerInEveryChannel() {
    LongStream.range(0, 300).forEach(seed -> assertThatRandomOffersSettle(new Random(seed)));
  }

  private void assertThatRandomOffersSettle(Random random) {
    StateInfoBudget budget = new StateInfoBudget(fixture.node);
    List<Channel> channels = new ArrayList<>();
    IntStream.range(0, 6).forEach(i -> channels.add(new Channel(budget, randomOffers(random))));
    long onePeerEach =
        channels.stream()
            .mapToLong(channel ->
                channel.offered.stream()
                    .filter(this::isLive)
                    .mapToInt(Charge::weight)
                    .min()
                    .orElse(0))
            .sum();
    long limit = random.nextLong(1, 3 * onePeerEach + 2);
    budget.limit(limit);
    Collections.shuffle(channels, random);

    settle(channels);

    assertThat(
            channels.stream()
                .flatMap(each -> each.kept.values().stream())
                .mapToLong(Charge::weight)
                .sum())
        .isLessThanOrEqualTo(limit);
    if (limit >= onePeerEach) {
      assertThat(channels)
          .filteredOn(channel -> channel.offered.stream().anyMatch(this::isLive))
          .allMatch(channel -> channel.kept.values().stream().anyMatch(this::isLive));
    }
  }

  private List<Charge> randomOffers(Random random) {
    List<Charge> offers = new ArrayList<>();
    for (ValidatedIdentity author : List.of(local, foreign, third, dead)) {
      boolean hasLeft = random.nextInt(5) == 0;
      offers.add(new Charge(author.pkiId(), author.org(), hasLeft, 128 << random.nextInt(5)));
    }
    Collections.shuffle(offers, random);
    return offers;
  }

  private boolean isLive(Charge charge) {
    return !charge.hasLeft() && !charge.author().equals(dead.pkiId());
  }

  private static void settle(List<Channel> channels) {
    for (int round = 0; round < 10; round++) {
      channels.forEach(Channel::receiveSnapshot);
    }
    assertThat(channels)
        .as("channels that still admit StateInfos")
        .noneMatch(Channel::receiveSnapshot);
  }

  private StateInfoBudget budgetOf(long bytes) {
    StateInfoBudget budget = new StateInfoBudget(fixture.node);
    budget.limit(bytes);
    return budget;
  }

  private static Charge of(ValidatedIdentity author, int weight) {
    return new Charge(author.pkiId(), author.org(), /* hasLeft= */ false, weight);
  }
}
