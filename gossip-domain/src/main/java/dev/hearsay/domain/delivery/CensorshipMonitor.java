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
 * Detects whether a silent orderer is withholding blocks, by asking all other orderers for the
 * header of the next block. A response from one honest orderer is enough, because each header
 * carries the signatures of several orderers and so proves that the block exists.
 */
final class CensorshipMonitor {

  private final ChannelId channel;
  private final DeliveryOwner owner;
  private final DeliveryPorts ports;

  /** The orderers that were asked and have not answered, keyed by delivery number. */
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
   * Requests a block header from every orderer except the silent one.
   *
   * @param next the number of the block that the silent orderer has not sent
   * @param interval how long to wait before retrying orderers that failed
   */
  void watch(long next, Orderer silent, List<Orderer> orderers, Duration interval, Now now) {
    if (isProved || (isWatching && !now.hasPassed(interval, askedNanos))) {
      return;
    }
    if (!isWatching) {
      stop(); // Cancels the requests that were never answered.
    }
    isWatching = true;
    number = next;
    askedNanos = now.elapsedNanos();
    for (Orderer orderer : orderers) {
      if (!orderer.endpoint().equals(silent.endpoint()) && !asked.containsValue(orderer)) {
        long delivery = ports.deliveryNumbers().getAsLong();
        asked.put(delivery, orderer);
        DeliverRequest header = new DeliverRequest(channel, number, Content.HEADERS);
        ports.client().deliverThrough(delivery, orderer, header, number);
        ports.client().request(delivery, 1);
      }
    }
  }

  /** Returns whether the next block has been proven to exist. */
  boolean isProved() {
    return isProved;
  }

  /**
   * Handles a header. The header is ignored if it comes from a delivery that this monitor did not
   * start.
   */
  void received(long delivery, Bytes header) {
    if (asked.remove(delivery) != null) {
      ports.client().cancel(delivery);
      isProved |= isWatching && owner.isHeaderOfNext(number, header);
    }
  }

  /** Handles the end of a delivery, whether or not this monitor started that delivery. */
  void ended(long delivery) {
    asked.remove(delivery);
  }

  /**
   * Stops watching, because the silent orderer sent the block. The other orderers are about to
   * answer, and would count a canceled request as a failure.
   */
  void blockArrived() {
    isWatching = false;
    isProved = false;
  }

  /** Stops watching, and cancels the requests. */
  void stop() {
    asked.keySet().forEach(ports.client()::cancel);
    asked.clear();
    blockArrived();
  }
}
