// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.peer.delivery;

import static dev.hearsay.domain.id.BlockNumbers.higher;
import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a {@link BlockStream} leaves an orderer that has not failed, but may be hung,
 * lagging or withholding blocks. <b>Suspicion only asks the other orderers. Only proof of a block
 * that the orderer has not begun causes a switch.</b>
 *
 * <p>An orderer is suspected if a probe goes unanswered, if the stream may have reached only a
 * proxy, if another orderer or a peer has been reporting more blocks, or if a BFT channel is quiet.
 * Other channels may be quiet without suspicion, because a Fabric 2.5 orderer answers a request for
 * a header with the whole block.
 *
 * <p>The proof is a verified header, or a ledger that has received the block from a peer. One
 * honest orderer is enough, and a wrong suspicion costs one request to each of the others.
 */
final class Suspicion {

  private static final int WAITS_PER_LAG_TIMEOUT = 3;

  /** The consensus type of channels in which some orderers may be malicious. */
  private static final String BYZANTINE_FAULT_TOLERANT = "BFT";

  private final ChannelId channel;
  private final DeliveryOwner owner;
  private final DeliveryPorts ports;

  /** How long a lag or a silence lasts before it is suspicious, and the grace after a proof. */
  private final Duration gracePeriod;

  /** How long an unanswered probe counts. The report is repeated after each attempt to connect. */
  private final Duration reportLifetime;

  /** The last time that the orderer sent a block or a part of one, or was not allowed to. */
  private long busyNanos;

  /**
   * The last time that any orderer was busy, or that the stream {@linkplain #isLevel was level}.
   */
  private long levelNanos;

  private @Nullable Long unansweredNanos;
  private @Nullable Proof proof;
  private @Nullable OrdererWatch watch;

  /**
   * Evidence that the next block exists.
   *
   * @param witness the orderer that has the block, or null if the block came from a peer
   */
  record Proof(@Nullable Orderer witness, long nanos) {}

  Suspicion(
      ChannelId channel,
      DeliverySettings settings,
      DeliveryOwner owner,
      DeliveryPorts ports,
      Now now) {
    this.channel = channel;
    this.owner = owner;
    this.ports = ports;
    this.gracePeriod = settings.lagTimeout().dividedBy(WAITS_PER_LAG_TIMEOUT);
    this.reportLifetime = settings.connectTimeout().multipliedBy(2);
    this.busyNanos = now.elapsedNanos();
    this.levelNanos = busyNanos;
  }

  /** Ends any suspicion, because the orderer is sending a block or has just been chosen. */
  void clear(Now now) {
    busyNanos = now.elapsedNanos();
    proof = null;
    watch().ifPresent(OrdererWatch::stop);
  }

  /** Records that the orderer is sending a block, or is not allowed to. */
  void served(Now now) {
    clear(now);
    levelNanos = busyNanos;
  }

  /** Records that the orderer has not answered a probe. */
  void unanswered(Now now) {
    unansweredNanos = now.elapsedNanos();
  }

  /**
   * Asks the other orderers if that is due, and returns the proof once its grace period is over.
   *
   * @param next the number of the block that the orderer has not begun to send
   * @param isDoubted whether the stream may have reached only a proxy
   */
  Optional<Proof> check(
      Orderer orderer, long next, boolean isDoubted, OrderingService service, Now now) {
    if (proof != null) {
      return Optional.of(proof).filter(known -> now.hasPassed(gracePeriod, known.nanos()));
    }
    if (isLevel(next)) {
      levelNanos = now.elapsedNanos();
    }
    boolean isLagging =
        now.hasPassed(gracePeriod, busyNanos)
            && (hasLaggedFor(gracePeriod, now) || isBelow(next, owner.reportedHeight()));
    List<Orderer> others =
        service.orderers().stream()
            .filter(other -> !other.endpoint().equals(orderer.endpoint()))
            .toList();
    if (!isLagging && (others.isEmpty() || !(isDoubted || isSilent(service, now)))) {
      // If the suspicion has lapsed without a block, nobody should send a copy of the next one.
      watch().filter(OrdererWatch::isWatching).ifPresent(OrdererWatch::cancel);
    } else if (isBelow(next, owner.height())) {
      proof = new Proof(null, now.elapsedNanos());
      watch().ifPresent(OrdererWatch::stop);
    } else {
      // The only endpoint may be a load balancer, at which a new request reaches another orderer.
      ask(next, others.isEmpty() ? service.orderers() : others, now);
    }
    return Optional.empty();
  }

  private boolean isSilent(OrderingService service, Now now) {
    return (unansweredNanos != null && unansweredNanos >= busyNanos && isUnanswered(now))
        || (service.consensusType().equals(BYZANTINE_FAULT_TOLERANT)
            && now.hasPassed(gracePeriod, busyNanos));
  }

  private void ask(long next, List<Orderer> orderers, Now now) {
    if (watch == null) {
      watch =
          OrdererWatch.verifying(
              channel,
              ports.withNewSelector(),
              (request, header) ->
                  request instanceof DeliverRequest.Range range
                      && owner.isHeaderOfNext(range.first(), header),
              answer -> proof = new Proof(answer.orderer(), answer.nanos()));
    }
    if (!watch.isWatching()) {
      watch.start(next, orderers, now);
    }
  }

  /** Returns whether neither a proof, nor the ledger, nor a peer says that a block exists. */
  boolean isLevel(long next) {
    return proof == null && !isBelow(next, higher(owner.height(), owner.statedHeight()));
  }

  /** Returns whether the stream has been behind for the given time, at whichever orderers. */
  boolean hasLaggedFor(Duration time, Now now) {
    return now.hasPassed(time, levelNanos);
  }

  /** Returns whether a probe has recently gone unanswered. */
  boolean isUnanswered(Now now) {
    return unansweredNanos != null && !now.hasPassed(reportLifetime, unansweredNanos);
  }

  /** Returns whether another orderer has been asked for the next block, and is reachable. */
  boolean hasReachedOtherThan(Orderer orderer, Now now) {
    return watch().stream()
        .flatMap(asking -> asking.connectedOrderers(now).stream())
        .anyMatch(other -> !other.endpoint().equals(orderer.endpoint()));
  }

  /** Returns the watch that needs the events of all deliveries other than the stream's own. */
  Optional<OrdererWatch> watch() {
    return Optional.ofNullable(watch);
  }

  /** Cancels all requests, because the orderer in use or the list of orderers has changed. */
  void cancelRequests() {
    watch().ifPresent(OrdererWatch::cancel);
    watch = null;
  }
}
