// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.operate;

import static dev.hearsay.peer.operate.MemoryPeer.CHANNEL;
import static dev.hearsay.peer.operate.MemoryPeer.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hearsay.domain.election.ElectionSettings;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.TagRules;
import dev.hearsay.peer.admin.LedgerInfo;
import dev.hearsay.peer.participation.JoinOutcome;
import dev.hearsay.peer.participation.ParticipationStore.LastCommand;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class AdministerChannelsTest {
  @AutoClose private final MemoryPeer peer = new MemoryPeer().start();
  @AutoClose private final MemoryPeer other = peer.newColleague();

  @Test
  void joinAndLeaveAreRememberedAndCanBeRepeated() {
    assertThat(peer.admin.join(CHANNEL, peer.genesis)).isEqualTo(JoinOutcome.JOINED);
    assertThat(peer.steps).containsExactly("claim");
    assertThat(peer.admin.join(CHANNEL, peer.genesis)).isEqualTo(JoinOutcome.ALREADY_JOINED);
    assertThat(peer.store.last).isEqualTo(LastCommand.JOIN);

    assertThat(peer.admin.leave(CHANNEL)).isTrue();
    assertThat(peer.admin.leave(CHANNEL)).isFalse();
    assertThat(peer.admin.ledger(CHANNEL)).isEmpty();
  }

  @Test
  void blockOfAnotherChannelIsRefused() {
    assertThatThrownBy(() -> peer.admin.join(ChannelId.of("other"), peer.genesis))
        .hasMessage("the join block belongs to channel 'trade', not to 'other'");
    assertThat(peer.store.last).isEqualTo(LastCommand.NONE);
  }

  @Test
  void onlyAValidBlockIsPublished() {
    peer.admin.join(CHANNEL, peer.genesis);

    assertThat(peer.admin.publish(CHANNEL, Bytes.utf8("garbage"))).isPresent();
    assertThat(peer.admin.publish(CHANNEL, peer.firstBlock())).isEmpty();
    assertThat(peer.admin.ledger(CHANNEL).map(LedgerInfo::height)).contains(2L);
  }

  @Test
  void blockThatIsPublishedDuringALeaveIsRefusedWithTheReason() {
    peer.admin.join(CHANNEL, peer.genesis);
    CompletableFuture<Void> isCommitting = new CompletableFuture<>();
    CompletableFuture<Void> mayCommit = new CompletableFuture<>();
    peer.duringCommit =
        () -> {
          isCommitting.complete(null);
          mayCommit.join();
        };
    var first = peer.channel().publish(1, peer.firstBlock());
    assertThat(isCommitting).succeedsWithin(TIMEOUT);

    // The node accepts the second block, but the ledger handles the leave before that block.
    var left = peer.channel().leave();
    var second =
        CompletableFuture.supplyAsync(
            () -> peer.admin.publish(CHANNEL, peer.secondBlock()),
            task -> new Thread(task).start());
    await()
        .atMost(TIMEOUT)
        .until(() -> peer.service().view().channel(CHANNEL).orElseThrow().provenHeight() == 3);
    mayCommit.complete(null);

    assertThat(second)
        .succeedsWithin(TIMEOUT)
        .isEqualTo(Optional.of("the node has left channel 'trade'"));
    assertThat(first.handle((done, failure) -> left)).succeedsWithin(TIMEOUT);
  }

  @Test
  void peerCountsAsLeaderUntilItsDeclarationIsTooOld() {
    List.of(peer, other.start()).forEach(each -> each.admin.join(CHANNEL, each.genesis));
    peer.meet(other);
    await()
        .atMost(TIMEOUT)
        .until(() ->
            Stream.of(peer, other)
                .noneMatch(each -> each.service().peersOfChannel(CHANNEL).isEmpty()));
    PkiId leader = other.current.get().self().pkiId();
    ChannelStatuses statuses = peer.current.get().statuses();
    Content claim = new Content.LeadershipMessage(leader, new PeerTime(1, 1), true);

    var _ = other.service().gossip(new GossipMessage(0, CHANNEL, TagRules.tagFor(claim), claim));
    await().atMost(TIMEOUT).until(() -> statuses.get().getFirst().leader().equals(leader));
    peer.nanos.set(ElectionSettings.defaults().leaderAliveThreshold().toNanos() + 1);

    assertThat(statuses.get().getFirst().leader()).isEqualTo(PkiId.NONE);
  }
}
