// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.delivery;

import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.OrdererClient.Content;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds out whether a silent orderer withholds blocks: asks all others for the header of the next
 * one. A single honest orderer that can be reached suffices, since the orderers sign headers
 * together.
 */
final class CensorshipMonitor {

  private final ChannelId channel;
  private final DeliveryOwner owner;
  private final DeliveryPorts ports;

  /** Those that were asked and have not answered, by the numbers of their deliveries. */
  private final Map<Long, Orderer> asked = new LinkedHashMap<>();

  private long number;
  private long askedNanos;
  private boolean isWatching;
  private boolean isProved;

  CensorshipMonitor(ChannelId channel, DeliveryOwner owner, DeliveryPorts ports) {
    this.channel = channel;
    this.owner = owner;
    this.ports = ports;
  }

  /**
   * Asks all orderers but the silent one for a header.
   *
   * @param next the number of the block that the silent one has not sent
   * @param interval after which those are asked again that have failed
   */
  void watch(long next, Orderer silent, List<Orderer> orderers, Duration interval, Now now) {
    if (isProved || (isWatching && !now.hasPassed(interval, askedNanos))) {
      return;
    }
    isWatching = true;
    number = next;
    askedNanos = now.elapsedNanos();
    for (Orderer orderer : orderers) {
      if (!orderer.endpoint().equals(silent.endpoint()) && !asked.containsValue(orderer)) {
        long delivery = ports.deliveryNumbers().getAsLong();
        asked.put(delivery, orderer);
        ports
            .client()
            .deliver(delivery, orderer, new DeliverRequest(channel, number, Content.HEADERS));
        ports.client().request(delivery, 1);
      }
    }
  }

  /** Whether the next block exists. */
  boolean isProved() {
    return isProved;
  }

  /** A header arrived, unless the delivery is another one. */
  void received(long delivery, Bytes header) {
    if (asked.remove(delivery) != null) {
      ports.client().cancel(delivery);
      if (owner.isHeaderOfNext(number, header)) {
        stop();
        isProved = true;
      }
    }
  }

  /** A delivery ended, maybe one of these. */
  void ended(long delivery) {
    asked.remove(delivery);
  }

  /** The silent orderer has sent a block, or was left. */
  void stop() {
    asked.keySet().forEach(ports.client()::cancel);
    asked.clear();
    isWatching = false;
    isProved = false;
  }
}
