// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.ChannelId;

/**
 * The counters and gauges that have no event. A metrics adapter exports every constant, so a new
 * metric needs only a constant, a call to {@link #report}, and a row in the operations guide.
 */
@InternalApi
public enum Metric {
  STANDING_IN(
      Kind.CHANNEL_GAUGE,
      "gossip_leader_election_standing_in",
      "1 if this node fetches blocks in place of the leader"),
  WATCHING_ORDERER(
      Kind.CHANNEL_GAUGE,
      "gossip_orderer_watching",
      "1 if this follower is connected to an orderer that has no new block");

  /** Whether a metric is a counter or a gauge, and whether it has one series or one per channel. */
  private enum Kind {
    NODE_COUNTER,
    NODE_GAUGE,
    CHANNEL_COUNTER,
    CHANNEL_GAUGE
  }

  /** An optional capability of a {@link GossipMetrics} listener, with the same threading rules. */
  public interface Sink {

    /** Receives a {@linkplain Metric#report reported} value. */
    @InternalApi
    void measured(Metric metric, ChannelId channel, long value);
  }

  private final Kind kind;
  private final String seriesName;
  private final String help;

  Metric(Kind kind, String seriesName, String help) {
    this.kind = kind;
    this.seriesName = seriesName;
    this.help = help;
  }

  /**
   * Returns the name under which the metric is exported. A counter's name ends in {@code _total}.
   */
  public String seriesName() {
    return seriesName;
  }

  /** Returns a one-line description. */
  public String help() {
    return help;
  }

  /** Returns whether reported values add up instead of replacing each other. */
  public boolean isCounter() {
    return kind == Kind.NODE_COUNTER || kind == Kind.CHANNEL_COUNTER;
  }

  /** Returns whether each channel has its own series. */
  public boolean isPerChannel() {
    return kind == Kind.CHANNEL_COUNTER || kind == Kind.CHANNEL_GAUGE;
  }

  /**
   * Adds an unsigned value to a node-wide counter, or sets a node-wide gauge.
   *
   * @throws IllegalArgumentException if the metric needs a channel
   */
  public void report(GossipMetrics metrics, long value) {
    if (isPerChannel()) {
      throw new IllegalArgumentException(this + " is a per-channel metric; specify the channel");
    }
    report(metrics, ChannelId.NONE, value);
  }

  /** Adds an unsigned value to a counter, or sets a gauge. Node-wide metrics ignore the channel. */
  public void report(GossipMetrics metrics, ChannelId channel, long value) {
    if (metrics instanceof Sink sink) {
      sink.measured(this, channel, value);
    }
  }
}
