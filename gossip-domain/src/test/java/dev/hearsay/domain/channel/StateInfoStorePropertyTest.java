// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content.StateInfo;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.testing.TestIdentities;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class StateInfoStorePropertyTest {

  private static final int AUTHORS = 5;
  private static final int MESSAGES = 200;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void newestStateInfoOfEachAuthorIsKeptInAnyOrder(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    ChannelFixture fixture = new ChannelFixture().joined();
    List<ValidatedIdentity> authors = new ArrayList<>();
    for (int i = 0; i < AUTHORS; i++) {
      authors.add(
          fixture.member("author" + i, i % 2 == 0 ? TestIdentities.ORG1 : TestIdentities.ORG2));
    }
    Map<ValidatedIdentity, Long> newest = new LinkedHashMap<>();
    for (int i = 0; i < MESSAGES; i++) {
      ValidatedIdentity author = authors.get(random.nextInt(AUTHORS));
      long sequence = random.nextLong(50);
      fixture.receive(
          authors.get(random.nextInt(AUTHORS)),
          fixture.signed(ChannelMessages.info(author, sequence, sequence)));
      newest.merge(author, sequence, Math::max);
      if (random.nextInt(4) == 0) {
        fixture.settle();
      }
    }
    fixture.settle();

    Map<ValidatedIdentity, Long> standing = new LinkedHashMap<>();
    authors.forEach(author ->
        fixture.view().peers().stream()
            .filter(peer -> peer.member().pkiId().equals(author.pkiId()))
            .forEach(peer -> standing.put(author, peer.properties().ledgerHeight())));
    assertThat(standing).isEqualTo(newest);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void indexContainsExactlyTheStoredStateInfos(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    ChannelFixture fixture = new ChannelFixture();
    Map<Bytes, Integer> macs = new LinkedHashMap<>();
    StateInfoStore store =
        new StateInfoStore(
            ChannelLimits.defaults(),
            TestIdentities.ORG2,
            new StateInfoStore.MacListener() {
              @Override
              public void added(PkiId author, Bytes mac) {
                macs.merge(mac, 1, Integer::sum);
              }

              @Override
              public void removed(PkiId author, Bytes mac) {
                macs.merge(mac, -1, Integer::sum);
              }
            },
            new StateInfoBudget(fixture.node),
            new Rejections(event -> {}),
            () -> {});
    Set<Envelope> all = new LinkedHashSet<>();
    for (int i = 0; i < MESSAGES; i++) {
      ValidatedIdentity author =
          TestIdentities.peer("author" + random.nextInt(AUTHORS), TestIdentities.ORG1);
      if (random.nextInt(5) == 0) {
        store.remove(author.pkiId());
      } else {
        StateInfo info = ChannelMessages.info(author, random.nextLong(20), 1);
        SignedMessage message = fixture.signed(info);
        all.add(message.envelope());
        store.add(StateInfoEntry.of(message, info, TestIdentities.ORG1), fixture.time.now());
      }
    }

    List<Envelope> held = all.stream().filter(each -> store.containsBytes(each.key())).toList();
    assertThat(held)
        .containsExactlyInAnyOrderElementsOf(
            store.ofOthers().stream().map(StateInfoEntry::envelope).toList());
    assertThat(macs.values().stream().mapToInt(Integer::intValue).sum())
        .isEqualTo(store.ofOthers().size());
    assertThat(macs.values()).allMatch(count -> count == 0 || count == 1);
  }
}
