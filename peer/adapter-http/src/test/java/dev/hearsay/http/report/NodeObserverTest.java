// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.AliveCause;
import dev.hearsay.domain.event.GossipEvent.DialFailed;
import dev.hearsay.domain.event.GossipEvent.MemberAlive;
import dev.hearsay.domain.event.GossipEvent.Rejected;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.testkit.contracts.GossipEvents;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NodeObserverTest {
  private static final Endpoint ENDPOINT = Endpoint.parse("peer0.org1:7051");

  private final EventFeed feed = new EventFeed(10);
  private final NodeObserver observer = new NodeObserver(feed, Clock.systemUTC());

  private void start() {
    ValidatedIdentity identity =
        new ValidatedIdentity(
            GossipEvents.peer(1), PeerIdentity.NONE, new OrgId("Org1MSP"), Instant.MAX);
    observer.starts(
        new SelfDescription(Endpoint.NONE, ENDPOINT, Bytes.EMPTY, identity),
        peer -> Optional.empty());
  }

  @Test
  void nodeThatStartsAgainHasNoHistory() {
    PkiId peer = GossipEvents.peer(2);
    start();
    observer.on(new MemberAlive(peer, ENDPOINT, AliveCause.LEARNED));
    observer.on(new DialFailed(ENDPOINT, "refused"));
    observer.on(new Rejected(Rejection.LANE_FULL, "peer", ""));
    assertThat(observer.decisions(peer, ENDPOINT)).hasSize(2);
    assertThat(observer.rejections()).hasSize(1);

    start();

    assertThat(observer.decisions(peer, ENDPOINT)).isEmpty();
    assertThat(observer.rejections()).isEmpty();
  }

  @Test
  void viewIncludesEveryEventThatIsInTheFeed() {
    PkiId peer = GossipEvents.peer(2);
    start();

    observer.on(new MemberAlive(peer, ENDPOINT, AliveCause.LEARNED));
    assertThat(observer.view().members)
        .containsOnly(Map.entry(peer, new ReportedView.Member(ENDPOINT, true, "learned")));

    start();
    assertThat(observer.view().members).isEmpty();
  }

  @Test
  void changeOfTheOrdererIsReportedOnce() {
    ChannelId channel = ChannelId.of("mychannel");
    start();
    long before = feed.last();
    observer.on(new GossipEvent.Fetching(channel, Endpoint.NONE, Instant.EPOCH));
    assertThat(feed.last()).isEqualTo(before);

    observer.on(new GossipEvent.Fetching(channel, ENDPOINT, Instant.EPOCH));
    observer.on(new GossipEvent.Fetching(channel, ENDPOINT, Instant.MAX));
    assertThat(feed.last()).isEqualTo(before + 1);
    assertThat(observer.orderers()).isEqualTo(Map.of(channel, ENDPOINT));

    observer.on(new GossipEvent.Fetching(channel, Endpoint.NONE, Instant.MAX));
    assertThat(feed.last()).isEqualTo(before + 2);
    assertThat(observer.orderers()).isEmpty();
  }
}
