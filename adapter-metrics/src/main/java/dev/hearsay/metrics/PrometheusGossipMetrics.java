// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.metrics;

import static java.util.Objects.requireNonNull;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.event.GossipEvent.DeathCause;
import dev.hearsay.domain.event.GossipEvent.PrivateDataStep;
import dev.hearsay.domain.event.GossipEvent.PurgeCause;
import dev.hearsay.domain.event.GossipEvent.Queue;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.peer.delivery.Stall;
import dev.hearsay.domain.port.InlineListener;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.UnknownSnapshot;
import io.prometheus.metrics.model.snapshots.UnknownSnapshot.UnknownDataPointSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Defines all of a node's Prometheus metrics, and updates them from the node's events.
 *
 * <p>Metrics that also exist in Fabric use Fabric's names (settings §6). Each instance has its own
 * registry, so several nodes in one process can be scraped separately.
 *
 * <p>The number of series is bounded, because label values are either enum constants or the names
 * of channels that this node participates in. Nothing that a peer sends becomes a label value.
 * Series for enum constants are initialized to zero so that {@code rate()} sees the first
 * increment.
 *
 * <p>This class is thread-safe. Each event costs a few atomic increments.
 */
public final class PrometheusGossipMetrics implements InlineListener {

  private static final String CHANNEL = "channel";
  private static final String ROUTE = "route";
  private static final double NANOS_PER_SECOND = 1e9;

  /** The bucket upper bounds for all histograms, in seconds. */
  private static final double[] BUCKETS = {
    0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10
  };

  private final PrometheusRegistry registry = new PrometheusRegistry();

  /** For each metric whose first label is {@link #CHANNEL}, removes the series of a channel. */
  private final List<Consumer<String>> seriesRemovers = new ArrayList<>();

  // ---- messages

  private final UntypedCounter messagesSent =
      untypedCounter("gossip_comm_messages_sent", "messages handed to the transport");
  private final UntypedCounter messagesReceived =
      untypedCounter("gossip_comm_messages_received", "messages received from authenticated peers");
  private final UntypedCounter overflows =
      untypedCounter("gossip_comm_overflow_count", "messages dropped because a lane was full");
  private final EnumCounter<Lane> bytesSent =
      enumCounter(
          "gossip_comm_sent_bytes", "bytes handed to the transport, by lane", "lane", Lane.class);
  private final EnumCounter<Lane> bytesReceived =
      enumCounter(
          "gossip_comm_received_bytes",
          "bytes received from authenticated peers, by lane",
          "lane",
          Lane.class);
  private final EnumCounter<Rejection> rejections =
      enumCounter(
          "gossip_rejections",
          "rejected messages, connections and identities, by reason",
          "reason",
          Rejection.class);
  private final EnumCounter<Duplicate> duplicates =
      enumCounter("gossip_duplicates", "messages received more than once", "type", Duplicate.class);
  private final Counter drops =
      counter("gossip_drops", "valid messages dropped from a queue", "queue", "reason");
  private final Histogram verificationDuration =
      histogram(
          "gossip_verification_duration",
          "seconds from requesting a verification to its result, by lane",
          "lane");
  private final Map<Lane, DistributionDataPoint> verificationDurations = new EnumMap<>(Lane.class);
  private final Counter subscriberFailures =
      counter("gossip_subscriber_failures", "exceptions thrown by subscribers");
  private final Counter subscribersCutOff =
      counter(
          "gossip_subscribers_cut_off", "subscriptions closed because their blocks were not read");

  // ---- connections

  private final Gauge links = gauge("gossip_comm_links", "open links to authenticated peers");
  private final Counter dials = counter("gossip_comm_dials", "dials started");
  private final Counter dialFailures =
      counter("gossip_comm_dial_failures", "dials that failed, including their handshakes");
  private final Counter seedFailures =
      counter(
          "gossip_membership_seeds_unavailable",
          "failed attempts to reach a bootstrap or anchor peer");

  // ---- membership and identities

  private final MemberGauge members =
      new MemberGauge(
          gauge(
              "gossip_membership_members",
              "known members by state, excluding this node",
              MemberGauge.LABEL));
  private final EnumCounter<DeathCause> deaths =
      enumCounter(
          "gossip_membership_deaths", "members declared dead, by cause", "cause", DeathCause.class);
  private final Counter duplicateIdentities =
      counter(
          "gossip_membership_duplicate_identities",
          "messages from another node that uses this node's identity");
  private final Gauge hiddenFromOtherOrgs =
      gauge(
          "gossip_membership_invisible_abroad",
          "1 if this node has no external endpoint, so that other organizations cannot see it");
  private final Gauge identities = gauge("gossip_identities", "stored identities of other peers");
  private final EnumCounter<PurgeCause> identityPurges =
      enumCounter(
          "gossip_identity_purges", "identities removed, by cause", "cause", PurgeCause.class);
  private final Counter signaturesChecked =
      counter("gossip_signatures_checked", "signatures verified");
  private final Counter signingFailures =
      counter("gossip_signing_failures", "messages not sent because signing failed");

  // ---- channels

  /**
   * The channels that have time series, mapped to their label values. A channel's series are
   * changed only within an atomic update of this map, so that a late event cannot recreate the
   * series of a channel that the node has left.
   */
  private final Map<ChannelId, String> configuredChannels = new ConcurrentHashMap<>();

  private final Gauge channelPeers =
      gauge(
          "gossip_membership_total_peers_known",
          "live, eligible peers in the channel, excluding this node",
          CHANNEL);
  private final Gauge ledgerHeight =
      gauge("gossip_state_height", "number of blocks in the ledger", CHANNEL);
  private final Gauge waitingBlocks =
      gauge("gossip_payload_buffer_size", "blocks waiting for an earlier block", CHANNEL);
  private final Gauge backfillRemaining =
      gauge(
          "gossip_state_backfill_remaining",
          "old blocks that the ledger still has to fetch or, once all are fetched, to verify;"
              + " rises again when fetching ends",
          CHANNEL);
  private final Gauge leader =
      gauge(
          "gossip_leader_election_leader",
          "1 if this node is the elected leader of its organization",
          CHANNEL);
  private final Histogram commitDuration =
      histogram("gossip_state_commit_duration", "seconds to commit a block", CHANNEL);
  private final Counter blocksDelivered =
      counter("gossip_blocks_delivered", "blocks delivered, by route", CHANNEL, ROUTE);
  private final Histogram deliveryLatency =
      histogram(
          "gossip_block_delivery_latency",
          "seconds from the first arrival of a block to its delivery",
          CHANNEL,
          ROUTE);
  private final Counter blockCopiesPushed =
      counter("gossip_block_copies_pushed", "copies of blocks pushed to peers", CHANNEL);
  private final Counter blocksSkipped =
      counter(
          "gossip_blocks_skipped",
          "missing blocks that were skipped because no peer has them anymore",
          CHANNEL);
  private final Gauge ordererConnected =
      gauge("gossip_orderer_connected", "1 if an orderer is sending blocks to this node", CHANNEL);
  private final Gauge ordererLastBlock =
      gauge(
          "gossip_orderer_last_block_seconds",
          "when the last block arrived from an orderer, in seconds since the Unix epoch",
          CHANNEL);
  private final Counter ordererFailures =
      counter(
          "gossip_orderer_failures",
          "number of times that delivery from an orderer failed",
          CHANNEL,
          "cause");
  private final Map<PrivateDataStep, Histogram> privateDataDurations =
      new EnumMap<>(PrivateDataStep.class);

  private final Gauge standingIn =
      gauge(
          "gossip_leader_election_standing_in",
          "1 if this node fetches blocks in place of the leader",
          CHANNEL);
  private final Gauge watchingOrderer =
      gauge(
          "gossip_orderer_watching",
          "1 if this follower is connected to an orderer that has no new block",
          CHANNEL);
  private final Gauge privateDataCryptoFailure =
      gauge(
          "gossip_private_data_crypto_failure_timestamp_seconds",
          "when the crypto adapter's failure last made this node refuse private data, or 0",
          CHANNEL);
  private final Counter unreadableBlocks =
      counter(
          "gossip_state_unreadable_blocks", "failed attempts to read a block for a peer", CHANNEL);

  private volatile List<Stall> stalls = List.of();

  /** Registers all metrics. Per-channel metrics have no series until the channel is configured. */
  public PrometheusGossipMetrics() {
    GaugeWithCallback.builder()
        .name("gossip_channel_stalled")
        .help("1 for each configured channel that makes no progress")
        .labelNames(CHANNEL, "cause")
        .callback(gauge ->
            stalls.forEach(stall -> gauge.call(1, stall.channelName(), stall.cause().name())))
        .register(registry);
    gauge(
            "gossip_start_time_seconds",
            "when the counters started from zero, in seconds since the Unix epoch")
        .set(epochSeconds(Instant.now()));
    for (Lane lane : Lane.values()) {
      verificationDurations.put(lane, verificationDuration.labelValues(lane.name()));
    }
    for (PrivateDataStep step : PrivateDataStep.values()) {
      String name = "gossip_privdata_" + step.name().toLowerCase(Locale.ROOT) + "_duration";
      privateDataDurations.put(step, histogram(name, helpOf(step), CHANNEL));
    }
    for (Queue queue : Queue.values()) {
      initDrops(queue);
    }
  }

  private static String helpOf(PrivateDataStep step) {
    return switch (step) {
      case VALIDATION -> "seconds to validate a block";
      case LIST_MISSING -> "seconds to list the missing private data of a block";
      case FETCH -> "seconds to fetch the missing private data of a block from peers";
      case COMMIT_BLOCK -> "seconds to commit a block with its private data";
      case PURGE -> "seconds to purge private data";
      case SEND -> "seconds to send one element";
      case RECONCILIATION -> "seconds for one reconciliation";
      case PULL -> "seconds to pull one element";
      case RETRIEVE -> "seconds to read elements for a requester";
    };
  }

  /** Initializes a series for each drop reason that can occur for this queue. */
  private void initDrops(Queue queue) {
    switch (queue) {
      case CONTROL_LANE, MEMBERSHIP_LANE, STATE_INFO_LANE, BLOCK_LANE -> {
        drops.initLabelValues(queue.name(), Rejection.LANE_FULL.name());
        drops.initLabelValues(queue.name(), Rejection.UNREACHABLE.name());
      }
      case PUSH_BUFFER -> drops.initLabelValues(queue.name(), Rejection.LANE_FULL.name());
      case SUBSCRIPTION -> drops.initLabelValues(queue.name(), Rejection.SUBSCRIBER_FULL.name());
    }
  }

  /** Returns this node's registry, for scraping. */
  public PrometheusRegistry registry() {
    return registry;
  }

  /**
   * Sets the channels that make no progress. Such a channel keeps reporting its height even if the
   * node has left it, so that the lag remains visible. Calls must not be concurrent.
   */
  @InternalApi
  public void onStalls(List<Stall> current) {
    Set<String> names = current.stream().map(Stall::channelName).collect(Collectors.toSet());
    for (Stall stall : stalls) {
      if (!names.contains(stall.channelName())) {
        ifLeft(stall.channel(), ledgerHeight::remove);
      }
    }
    for (Stall stall : current) {
      ifLeft(
          stall.channel(),
          channel -> ledgerHeight.labelValues(channel).set(unsigned(stall.height())));
    }
    stalls = List.copyOf(current);
  }

  @Override
  public void on(GossipEvent event) {
    switch (event) {
      case GossipEvent.MessageSent sent -> {
        messagesSent.increment();
        bytesSent.add(sent.lane(), sent.bytes());
      }
      case GossipEvent.MessageReceived received -> {
        messagesReceived.increment();
        bytesReceived.add(received.lane(), received.bytes());
      }
      case GossipEvent.Rejected rejected -> onRejected(rejected.reason());
      case GossipEvent.Dropped dropped ->
          drops.labelValues(dropped.queue().name(), dropped.reason().name()).inc();
      case GossipEvent.Verified verified ->
          requireNonNull(verificationDurations.get(verified.lane()))
              .observe(seconds(verified.elapsed()));
      case GossipEvent.SubscriberFailed _ -> subscriberFailures.inc();
      case GossipEvent.SubscriberCutOff _ -> subscribersCutOff.inc();

      case GossipEvent.DialStarted _ -> dials.inc();
      case GossipEvent.DialFailed _ -> dialFailures.inc();
      case GossipEvent.LinkOpened _ -> links.inc();
      case GossipEvent.LinkClosed _ -> links.dec();
      case GossipEvent.SeedUnavailable _ -> seedFailures.inc();

      case GossipEvent.MemberAlive member -> members.setAlive(member.peer());
      case GossipEvent.MemberDead member -> {
        members.setDead(member.peer());
        deaths.add(member.cause(), 1);
      }
      case GossipEvent.MemberForgotten member -> members.remove(member.peer());
      case GossipEvent.DuplicateIdentity _ -> duplicateIdentities.inc();
      case GossipEvent.HiddenFromOtherOrgs _ -> hiddenFromOtherOrgs.set(1);
      case GossipEvent.IdentityLearned _ -> identities.inc();
      case GossipEvent.IdentityPurged purged -> {
        identities.dec();
        identityPurges.add(purged.cause(), 1);
      }
      case GossipEvent.SignaturesChecked checked ->
          signaturesChecked.inc(Math.max(0, checked.count()));
      case GossipEvent.SigningFailed _ -> signingFailures.inc();

      case GossipEvent.ChannelConfigured configured -> addSeries(configured.channel());
      case GossipEvent.ChannelLeft left -> removeSeries(left.channel());
      case GossipEvent.ChannelPeers peers -> set(channelPeers, peers.channel(), peers.peers());
      case GossipEvent.LedgerHeight height ->
          set(ledgerHeight, height.channel(), unsigned(height.height()));
      case GossipEvent.BlocksWaiting waiting ->
          set(waitingBlocks, waiting.channel(), waiting.count());
      case GossipEvent.LeaderChanged changed ->
          set(leader, changed.channel(), changed.leader() ? 1 : 0);
      case GossipEvent.StandingIn changed ->
          set(standingIn, changed.channel(), changed.standingIn() ? 1 : 0);
      case GossipEvent.WatchingOrderer changed ->
          set(watchingOrderer, changed.channel(), changed.watching() ? 1 : 0);
      case GossipEvent.Fetching fetching -> {
        set(ordererConnected, fetching.channel(), fetching.orderer().isNone() ? 0 : 1);
        set(ordererLastBlock, fetching.channel(), epochSeconds(fetching.lastBlock()));
      }
      case GossipEvent.OrdererFailed failed ->
          ifConfigured(
              failed.channel(),
              channel -> ordererFailures.labelValues(channel, failed.cause().name()).inc());
      case GossipEvent.Backfilling backfill ->
          set(backfillRemaining, backfill.channel(), unsigned(backfill.remaining()));
      case GossipEvent.BlockUnreadable block -> add(unreadableBlocks, block.channel(), 1);
      case GossipEvent.PrivateDataCryptoFailed failed ->
          set(privateDataCryptoFailure, failed.channel(), epochSeconds(failed.time()));
      case GossipEvent.BlockCommitted committed ->
          observe(commitDuration, committed.channel(), committed.elapsed());
      case GossipEvent.BlockDelivered delivered ->
          ifConfigured(
              delivered.channel(),
              channel -> {
                String route = routeLabel(delivered.route());
                blocksDelivered.labelValues(channel, route).inc();
                deliveryLatency
                    .labelValues(channel, route)
                    .observe(seconds(delivered.sinceFirstSight()));
              });
      case GossipEvent.BlockPushed pushed ->
          add(blockCopiesPushed, pushed.channel(), Math.max(0, pushed.copies()));
      case GossipEvent.BlocksSkipped skipped ->
          add(blocksSkipped, skipped.channel(), unsigned(skipped.count()));
      case GossipEvent.PrivateDataHandled handled ->
          observe(
              requireNonNull(privateDataDurations.get(handled.step())),
              handled.channel(),
              handled.elapsed());
      case GossipEvent.SeedReached _ -> {}
      case GossipEvent.SeedRemoved _ -> {}
      case GossipEvent.MemberUpdated _ -> {}
      case GossipEvent.ChannelConfigRefused _ -> {}
      case GossipEvent.ChannelPeerOnline _ -> {}
      case GossipEvent.ChannelPeerOffline _ -> {}
    }
  }

  private static double epochSeconds(Instant time) {
    return (double) time.getEpochSecond();
  }

  /** The message types that can arrive as duplicates, used as values of the {@code type} label. */
  private enum Duplicate {
    ALIVE,
    BLOCK,
    LEADERSHIP,
    STATE_INFO
  }

  private void onRejected(Rejection reason) {
    rejections.add(reason, 1);
    switch (reason) {
      case LANE_FULL -> overflows.increment();
      case STALE_ALIVE -> duplicates.add(Duplicate.ALIVE, 1);
      case KNOWN_BLOCK -> duplicates.add(Duplicate.BLOCK, 1);
      case STALE_LEADERSHIP -> duplicates.add(Duplicate.LEADERSHIP, 1);
      case STALE_STATE_INFO -> duplicates.add(Duplicate.STATE_INFO, 1);
      default -> {}
    }
  }

  /** Initializes all of a channel's series to zero, unless they already exist. */
  private void addSeries(ChannelId id) {
    configuredChannels.compute(
        id,
        (_, _) -> {
          String channel = id.toString();
          channelPeers.initLabelValues(channel);
          ledgerHeight.initLabelValues(channel);
          waitingBlocks.initLabelValues(channel);
          backfillRemaining.initLabelValues(channel);
          leader.initLabelValues(channel);
          standingIn.initLabelValues(channel);
          watchingOrderer.initLabelValues(channel);
          privateDataCryptoFailure.initLabelValues(channel);
          unreadableBlocks.initLabelValues(channel);
          commitDuration.initLabelValues(channel);
          blockCopiesPushed.initLabelValues(channel);
          blocksSkipped.initLabelValues(channel);
          for (DeliveryEnd cause : DeliveryEnd.values()) {
            ordererFailures.initLabelValues(channel, cause.name());
          }
          for (BlockRoute route : BlockRoute.values()) {
            blocksDelivered.initLabelValues(channel, routeLabel(route));
            deliveryLatency.initLabelValues(channel, routeLabel(route));
          }
          privateDataDurations.values().forEach(duration -> duration.initLabelValues(channel));
          return channel;
        });
  }

  private void removeSeries(ChannelId id) {
    configuredChannels.computeIfPresent(
        id,
        (_, channel) -> {
          seriesRemovers.forEach(remover -> remover.accept(channel));
          return null;
        });
  }

  private void set(Gauge gauge, ChannelId id, double value) {
    ifConfigured(id, channel -> gauge.labelValues(channel).set(value));
  }

  private void add(Counter counter, ChannelId id, double amount) {
    ifConfigured(id, channel -> counter.labelValues(channel).inc(amount));
  }

  private void observe(Histogram histogram, ChannelId id, Duration elapsed) {
    ifConfigured(id, channel -> histogram.labelValues(channel).observe(seconds(elapsed)));
  }

  private void ifConfigured(ChannelId id, Consumer<String> update) {
    configuredChannels.computeIfPresent(
        id,
        (_, channel) -> {
          update.accept(channel);
          return channel;
        });
  }

  private void ifLeft(@Nullable ChannelId id, Consumer<String> update) {
    if (id != null) {
      configuredChannels.computeIfAbsent(
          id,
          left -> {
            update.accept(left.toString());
            return null;
          });
    }
  }

  private static String routeLabel(BlockRoute route) {
    return route.name().toLowerCase(Locale.ROOT);
  }

  private static double seconds(Duration elapsed) {
    return Math.max(0, elapsed.toNanos() / NANOS_PER_SECOND);
  }

  private static double unsigned(long number) {
    return number >= 0 ? number : (number >>> 1) * 2.0;
  }

  // ---- metric types

  private Counter counter(String name, String help, String... labels) {
    Counter metric =
        Counter.builder()
            .name(name)
            .help(help)
            .labelNames(labels)
            .withoutExemplars()
            .register(registry);
    return withSeriesOfChannels(metric, values -> metric.remove(values), labels);
  }

  private Gauge gauge(String name, String help, String... labels) {
    Gauge metric =
        Gauge.builder()
            .name(name)
            .help(help)
            .labelNames(labels)
            .withoutExemplars()
            .register(registry);
    return withSeriesOfChannels(metric, values -> metric.remove(values), labels);
  }

  private Histogram histogram(String name, String help, String... labels) {
    Histogram metric =
        Histogram.builder()
            .name(name)
            .help(help)
            .labelNames(labels)
            .classicOnly()
            .classicUpperBounds(BUCKETS)
            .withoutExemplars()
            .register(registry);
    return withSeriesOfChannels(metric, values -> metric.remove(values), labels);
  }

  /**
   * Spring Boot selects client versions in which {@code StatefulMetric} is not public, so callers
   * pass a lambda: a method reference would refer to that class.
   */
  private <M extends Collector> M withSeriesOfChannels(
      M metric, Consumer<String[]> remove, String... labels) {
    if (labels.length > 0 && labels[0].equals(CHANNEL)) {
      seriesRemovers.add(channel -> {
        for (DataPointSnapshot series : metric.collect().getDataPoints()) {
          if (channel.equals(series.getLabels().get(CHANNEL))) {
            remove.accept(Stream.of(labels).map(series.getLabels()::get).toArray(String[]::new));
          }
        }
      });
    }
    return metric;
  }

  private <E extends Enum<E>> EnumCounter<E> enumCounter(
      String name, String help, String label, Class<E> type) {
    return new EnumCounter<>(counter(name, help, label), type);
  }

  /** A counter with one series for each constant of an enum. All series start at zero. */
  private static final class EnumCounter<E extends Enum<E>> {
    private final Map<E, CounterDataPoint> series;

    EnumCounter(Counter counter, Class<E> type) {
      series = new EnumMap<>(type);
      for (E constant : type.getEnumConstants()) {
        series.put(constant, counter.labelValues(constant.name()));
      }
    }

    void add(E constant, long amount) {
      requireNonNull(series.get(constant)).inc(Math.max(0, amount));
    }
  }

  private UntypedCounter untypedCounter(String name, String help) {
    UntypedCounter counter = new UntypedCounter(name, help, new LongAdder());
    registry.register(counter);
    return counter;
  }

  /**
   * A counter that is exposed as a metric of unknown type. The client library appends {@code
   * _total} to the name of every counter, but Fabric's dashboards use metric names without that
   * suffix.
   */
  private record UntypedCounter(String name, String help, LongAdder value) implements Collector {

    void increment() {
      value.increment();
    }

    @Override
    public MetricSnapshot collect() {
      return UnknownSnapshot.builder()
          .name(name)
          .help(help)
          .dataPoint(UnknownDataPointSnapshot.builder().value(value.doubleValue()).build())
          .build();
    }
  }
}
