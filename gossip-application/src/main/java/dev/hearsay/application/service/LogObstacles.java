// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.application.log.RepeatFilter;
import dev.hearsay.domain.channel.ChannelView;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Says why a log is held up, and writes each new reason to the node's log. Confined to the log's
 * thread, except for {@link #current}.
 */
final class LogObstacles {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private final NodeApi node;
  private final LogWriter log;
  private final ConfigurationGate gate;
  private final Duration patience;
  private final Supplier<Now> clock;
  private final RepeatFilter<Cause> warnings =
      new RepeatFilter<>(Duration.ofMinutes(1), Cause.values().length);
  private final Map<Cause, String> reasons = new ConcurrentSkipListMap<>();
  private long height;
  private long progressNanos;
  private long consumingSinceNanos;
  private volatile boolean isConsuming;

  /** The causes, of which the most important comes first. */
  enum Cause {
    STORE,
    CONSUMER,
    CONFIGURATION,
    MISSING_BLOCK
  }

  LogObstacles(
      NodeApi node, LogWriter log, ConfigurationGate gate, Duration patience, Supplier<Now> clock) {
    this.node = node;
    this.log = log;
    this.gate = gate;
    this.patience = patience;
    this.clock = clock;
    this.progressNanos = clock.get().elapsedNanos();
  }

  Optional<String> current() {
    return Stream.of(
            Optional.ofNullable(reasons.get(Cause.STORE)),
            Optional.ofNullable(reasons.get(Cause.CONSUMER)),
            Optional.of("the consumer has not returned").filter(hangs -> isConsumerStuck()),
            Optional.of("the node has left the channel")
                .filter(left -> !node.isInOrJoining(log.channel())),
            gate.problem(),
            Optional.ofNullable(reasons.get(Cause.MISSING_BLOCK)))
        .flatMap(Optional::stream)
        .findFirst();
  }

  void setConsuming(boolean isRunning) {
    consumingSinceNanos = clock.get().elapsedNanos();
    isConsuming = isRunning;
  }

  private boolean isConsumerStuck() {
    return isConsuming && clock.get().hasPassed(patience, consumingSinceNanos);
  }

  void failed(Cause cause, String action, Throwable failure) {
    Throwable printable = CallbackFailure.printable(failure);
    report(cause, "cannot %s, and will try again: %s".formatted(action, printable), printable);
  }

  void succeeded(Cause cause) {
    reasons.remove(cause);
  }

  /** Looks for the obstacles that throw no exception. Call this when the log has nothing to do. */
  void check() {
    gate.problem().ifPresent(reason -> report(Cause.CONFIGURATION, reason, null));
    Now now = clock.get();
    if (height != log.height() || !isBehind()) {
      progressed();
    } else if (now.hasPassed(patience, progressNanos)) {
      report(
          Cause.MISSING_BLOCK,
          "no peer has supplied a block %s that continues the store; start a peer that has it, or, unless it is a configuration block, pass a GapPolicy that skips it"
              .formatted(Long.toUnsignedString(log.neededBlock())),
          null);
    }
  }

  /** Starts the wait for a missing block anew. */
  void progressed() {
    height = log.height();
    progressNanos = clock.get().elapsedNanos();
    succeeded(Cause.MISSING_BLOCK);
  }

  private boolean isBehind() {
    return log.hasLaterBlocks()
        || node.view().channel(log.channel()).map(ChannelView::peers).orElse(List.of()).stream()
            .anyMatch(peer -> isBelow(log.height(), peer.properties().ledgerHeight()));
  }

  private void report(Cause cause, String reason, @Nullable Throwable failure) {
    reasons.put(cause, reason);
    if (warnings.tryPass(cause, clock.get().elapsedNanos()).isPresent()) {
      LOG.warn("channel '{}' is waiting: {}", log.channel(), reason, failure);
    }
  }
}
