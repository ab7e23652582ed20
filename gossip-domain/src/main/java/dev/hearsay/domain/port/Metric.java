// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.ChannelId;

/**
 * The per-channel gauges and counters that have no event. A metrics adapter exports every constant,
 * so a new metric needs only a constant, a call to {@link #report}, and a row in {@code
 * docs/reference/metrics.md}.
 */
@InternalApi
public enum Metric {
  STANDING_IN(
      "gossip_leader_election_standing_in", "1 if this node fetches blocks in place of the leader"),
  WATCHING_ORDERER(
      "gossip_orderer_watching",
      "1 if this follower is connected to an orderer that has no new block"),
  PRIVATE_DATA_CRYPTO_FAILURE(
      "gossip_private_data_crypto_failure_timestamp_seconds",
      "when the crypto adapter's failure last made this node refuse private data, or 0"),
  UNREADABLE_BLOCKS(
      "gossip_state_unreadable_blocks_total", "failed attempts to read a block for a peer");

  /** An optional capability of a {@link GossipMetrics} listener, with the same threading rules. */
  public interface Sink {

    /** Receives a {@linkplain Metric#report reported} value. */
    @InternalApi
    void measured(Metric metric, ChannelId channel, long value);
  }

  private final String seriesName;
  private final String help;

  Metric(String seriesName, String help) {
    this.seriesName = seriesName;
    this.help = help;
  }

  /** Returns the name under which the metric is exported. */
  public String seriesName() {
    return seriesName;
  }

  /** Returns a one-line description. */
  public String help() {
    return help;
  }

  /** Returns whether this is a counter rather than a gauge, as the name's suffix shows. */
  public boolean isCounter() {
    return seriesName.endsWith("_total");
  }

  /** Sets the gauge of a channel to an unsigned value, or adds the value to its counter. */
  public void report(GossipMetrics metrics, ChannelId channel, long value) {
    if (metrics instanceof Sink sink) {
      sink.measured(this, channel, value);
    }
  }
}
