// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.contracts;

import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.Rejection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Sample events for tests of {@link dev.hearsay.domain.port.GossipMetrics}. */
public final class GossipEvents {
  private static final Endpoint ENDPOINT = Endpoint.parse("peer0.org1:7051");
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final OrgId ORG = new OrgId("Org1MSP");

  private GossipEvents() {}

  /** Returns a well-formed PKI-ID, a different one for each {@code number}. */
  public static PkiId peer(int number) {
    return new PkiId(Bytes.hex(String.format(Locale.ROOT, "%064x", number)));
  }

  /**
   * Returns at least one event of each kind. For kinds that have a cause, there is one event per
   * cause.
   */
  public static List<GossipEvent> everyKind() {
    List<GossipEvent> events = new ArrayList<>();
    addMessages(events);
    addConnections(events);
    addMembership(events);
    addIdentities(events);
    addChannels(events);
    return List.copyOf(events);
  }

  private static void addMessages(List<GossipEvent> events) {
    for (Lane lane : Lane.values()) {
      events.add(new GossipEvent.MessageReceived(peer(1), lane, 100));
      events.add(new GossipEvent.MessageSent(peer(1), lane, 100));
    }
    for (Rejection reason : Rejection.values()) {
      events.add(new GossipEvent.Rejected(reason, peer(2).toString(), "detail"));
    }
    for (Lane lane : Lane.values()) {
      events.add(new GossipEvent.Dropped(GossipEvent.Queue.of(lane), Rejection.LANE_FULL));
      events.add(new GossipEvent.Dropped(GossipEvent.Queue.of(lane), Rejection.UNREACHABLE));
    }
    events.add(new GossipEvent.Dropped(GossipEvent.Queue.PUSH_BUFFER, Rejection.LANE_FULL));
    events.add(new GossipEvent.Dropped(GossipEvent.Queue.SUBSCRIPTION, Rejection.SUBSCRIBER_FULL));
    events.add(new GossipEvent.SignaturesChecked(2));
    events.add(new GossipEvent.SigningFailed("the key cannot be used"));
  }

  private static void addConnections(List<GossipEvent> events) {
    events.add(new GossipEvent.DialStarted(ENDPOINT));
    events.add(new GossipEvent.DialFailed(ENDPOINT, "refused"));
    events.add(new GossipEvent.LinkOpened(LinkId.outbound(1), peer(1), ORG, "127.0.0.1:7051"));
    events.add(new GossipEvent.LinkClosed(LinkId.outbound(1), peer(1), "stream broke"));
    events.add(
        new GossipEvent.SeedUnavailable(ENDPOINT, GossipEvent.SeedKind.BOOTSTRAP, "refused"));
    for (GossipEvent.SeedKind kind : GossipEvent.SeedKind.values()) {
      // The configuration may remove a seed that the node has never reached.
      events.add(new GossipEvent.SeedRemoved(ENDPOINT, kind));
      events.add(new GossipEvent.SeedReached(ENDPOINT, kind, peer(1)));
    }
  }

  private static void addMembership(List<GossipEvent> events) {
    for (GossipEvent.AliveCause cause : GossipEvent.AliveCause.values()) {
      events.add(new GossipEvent.MemberAlive(peer(1), ENDPOINT, cause));
    }
    events.add(new GossipEvent.MemberUpdated(peer(1), ENDPOINT, ENDPOINT, Bytes.hex("ff00")));
    events.add(new GossipEvent.MemberUpdated(peer(1), ENDPOINT, Endpoint.NONE, Bytes.EMPTY));
    for (GossipEvent.DeathCause cause : GossipEvent.DeathCause.values()) {
      events.add(new GossipEvent.MemberDead(peer(1), ENDPOINT, cause));
    }
    for (GossipEvent.ForgetCause cause : GossipEvent.ForgetCause.values()) {
      events.add(new GossipEvent.MemberForgotten(peer(1), cause));
    }
    events.add(new GossipEvent.DuplicateIdentity(ENDPOINT));
    events.add(new GossipEvent.HiddenFromOtherOrgs());
  }

  private static void addIdentities(List<GossipEvent> events) {
    events.add(new GossipEvent.IdentityLearned(peer(1), ORG));
    for (GossipEvent.PurgeCause cause : GossipEvent.PurgeCause.values()) {
      events.add(new GossipEvent.IdentityPurged(peer(1), cause));
    }
  }

  /**
   * Adds the channel events. The leave event comes first, so that a listener considers the channel
   * joined when it receives the remaining events.
   */
  private static void addChannels(List<GossipEvent> events) {
    events.add(new GossipEvent.ChannelLeft(CHANNEL));
    events.add(new GossipEvent.ChannelConfigured(CHANNEL, 1));
    events.add(new GossipEvent.ChannelConfigRefused(CHANNEL, 1, "no organization"));
    events.add(new GossipEvent.ChannelPeers(CHANNEL, 3));
    events.add(new GossipEvent.ChannelPeerOnline(CHANNEL, peer(1), ENDPOINT));
    events.add(new GossipEvent.ChannelPeerOffline(CHANNEL, peer(1), ENDPOINT));
    events.add(new GossipEvent.LedgerHeight(CHANNEL, 7));
    for (GossipEvent.BlockRoute route : GossipEvent.BlockRoute.values()) {
      events.add(
          new GossipEvent.BlockDelivered(CHANNEL, 6, route, peer(1), 1_024, Duration.ofMillis(3)));
    }
    events.add(new GossipEvent.BlockPushed(CHANNEL, 6, 3));
    events.add(new GossipEvent.BlocksSkipped(CHANNEL, 3, 2));
    events.add(new GossipEvent.Verified(Lane.BLOCKS, Duration.ofMillis(1)));
    events.add(new GossipEvent.SubscriberFailed("exception in a subscriber"));
    events.add(new GossipEvent.SubscriberCutOff(Duration.ofSeconds(30)));
    events.add(new GossipEvent.BlockCommitted(CHANNEL, Duration.ofMillis(2)));
    events.add(new GossipEvent.BlocksWaiting(CHANNEL, 3));
    events.add(new GossipEvent.BlockUnreadable(CHANNEL, 2));
    events.add(new GossipEvent.LeaderChanged(CHANNEL, true));
    addDelivery(events);
    events.add(new GossipEvent.PrivateDataCryptoFailed(CHANNEL, Instant.EPOCH));
    for (GossipEvent.PrivateDataStep step : GossipEvent.PrivateDataStep.values()) {
      events.add(new GossipEvent.PrivateDataHandled(CHANNEL, step, Duration.ofMillis(4)));
    }
  }

  private static void addDelivery(List<GossipEvent> events) {
    events.add(new GossipEvent.StandingIn(CHANNEL, true));
    events.add(new GossipEvent.WatchingOrderer(CHANNEL, true));
    events.add(new GossipEvent.Fetching(CHANNEL, ENDPOINT, Instant.EPOCH));
    events.add(new GossipEvent.Fetching(CHANNEL, Endpoint.NONE, Instant.EPOCH));
    for (DeliveryEnd cause : DeliveryEnd.values()) {
      events.add(new GossipEvent.OrdererFailed(CHANNEL, ENDPOINT, cause));
    }
    for (long remaining : List.of(Long.MIN_VALUE, 1L, 0L)) { // The number is unsigned.
      events.add(new GossipEvent.Backfilling(CHANNEL, remaining));
    }
  }
}
