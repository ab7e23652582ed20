// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.domain.block.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.block.BlockAdmission;
import dev.hearsay.domain.block.BlockFixture;
import dev.hearsay.domain.block.BlockFixture.Node;
import dev.hearsay.domain.connection.Transfer;
import dev.hearsay.domain.message.Content.DataDigest;
import dev.hearsay.domain.time.Progress;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests when a node takes new blocks from another organization instead of waiting for a push. */
final class LocalSourceTest {

  private final BlockFixture fixture = new BlockFixture();
  private final Node leader = fixture.node("leader");
  private final Node foreign = fixture.node("foreign");
  private final Node node = fixture.node("node").started();

  LocalSourceTest() {
    node.foreign.add(foreign);
    node.commit(1);
  }

  private void push(long number) {
    node.fetcher.onPushFrom(leader.identity.pkiId());
    node.push(number);
    fixture.advanceMillis(100);
  }

  private void commitInOtherOrg(long number) {
    foreign.has(number);
    node.statedHeights.put(foreign, number + 1);
    node.blocks.heightClaimedByOtherOrg(number + 1, fixture.time.now());
    fixture.advanceMillis(100);
  }

  @Test
  void nodeWaitsWhileItsSourceIsConnected() {
    push(1);
    commitInOtherOrg(2);

    assertThat(node.delivered).containsExactly(1L);
  }

  @Test
  void nodeWaitsForAPeerToWhichItNeverHadALink() {
    node.connected = false;
    push(1);
    commitInOtherOrg(2);

    assertThat(node.delivered).containsExactly(1L);
  }

  @Test
  void nodeAsksAnotherOrganizationFromTheLossOfItsSourceUntilTheNextPush() {
    push(1);
    node.connected = false;
    commitInOtherOrg(2);
    node.connected = true;
    commitInOtherOrg(3);
    push(4);
    commitInOtherOrg(5);

    assertThat(node.delivered).containsExactly(1L, 2L, 3L, 4L);
  }

  private void becomeFetcher() {
    node.notified.add(leader);
    push(1);
    node.connected = false;
    commitInOtherOrg(2);
    node.connected = true;
  }

  private List<Long> notices() {
    return fixture.sent(DataDigest.class).stream().map(DataDigest::nonce).toList();
  }

  private void notice(long number, boolean winsTie) {
    node.fetcher.source().noticed(leader.identity.pkiId(), number, winsTie, fixture.time.now());
  }

  @Test
  void fetcherWithASlowSubscriberLetsItsPeersOvertakeIt() {
    becomeFetcher();
    node.blocks.setAdmission(BlockAdmission.NONE, fixture.time.now());
    node.blocks.setAdmission(BlockAdmission.ALL, fixture.time.now());
    commitInOtherOrg(3);
    fixture.advanceMillis(4_000);
    commitInOtherOrg(4);

    assertThat(node.delivered).containsExactly(1L, 2L, 3L, 4L);
    assertThat(notices()).containsExactly(2L, 4L);
  }

  @Test
  void nodeWhoseRequestFailsIsNoLongerTheFetcher() {
    becomeFetcher();
    fixture.lost = message -> message.from().equals("foreign");
    commitInOtherOrg(3);
    node.push(3);
    fixture.advanceMillis(5_000);
    commitInOtherOrg(4);

    assertThat(notices()).containsExactly(2L, 3L);
  }

  @Test
  void noticeOfAPeerThatIsBehindIsIgnored() {
    becomeFetcher();
    notice(2, /* winsTie= */ true);
    commitInOtherOrg(3);

    assertThat(node.delivered).containsExactly(1L, 2L, 3L);
  }

  @Test
  void blocksBelowTheFetchersPositionAreRequestedWithoutIt() {
    LongStream.range(1, 400).forEach(foreign::has);
    notice(300, /* winsTie= */ true);
    commitInOtherOrg(400);
    fixture.advanceMillis(2_000);

    assertThat(node.height()).isBetween(300L, 310L);
  }

  @Test
  void blockThatTheFetcherFailsToPassOnIsRequestedWithoutIt() {
    push(1);
    for (long number = 2; number < 14; number++) {
      notice(number, /* winsTie= */ true);
      commitInOtherOrg(number);
      fixture.advanceMillis(900);
    }

    assertThat(node.delivered).startsWith(1L, 2L, 3L);
  }

  @Test
  void onlyOneRequestForABlockKeepsThePeersWaiting() {
    node.notified.add(leader);
    Progress progress = new Progress();
    node.transfers.add(new Transfer(foreign.identity.pkiId(), progress));
    for (long nonce : List.of(1L, 1L, 1L, 2L, 2L)) {
      progress.advance(Progress.STEP_BYTES, fixture.time.now());
      node.fetcher.source().awaiting(1, foreign.identity.pkiId(), nonce, fixture.time.now());
      fixture.advanceMillis(1_000);
    }

    assertThat(notices()).containsExactly(1L, 1L, 1L);
  }
}
