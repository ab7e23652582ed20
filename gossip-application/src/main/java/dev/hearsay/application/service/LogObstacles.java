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
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Says why a log is held up, and writes the reason to the node's log. Thread-safe. */
final class LogObstacles {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private final NodeApi node;
  private final LogWriter log;
  private final ConfigurationGate gate;
  private final CallWatch store;
  private final CallWatch consumer;
  private final CallWatch nextBlock;
  private final Supplier<Now> clock;
  private final RepeatFilter<Cause> warnings =
      new RepeatFilter<>(Duration.ofMinutes(1), Cause.values().length);
  private final Map<Cause, String> reasons = new ConcurrentHashMap<>();

  /** The height at the last {@link #check}. */
  private long height;

  /** The causes, of which the most important comes first. */
  enum Cause {
    STORE,
    CONSUMER,
    LEFT,
    CONFIGURATION,
    MISSING_BLOCK
  }

  LogObstacles(
      NodeApi node,
      LogWriter log,
      ConfigurationGate gate,
      CallWatch store,
      CallWatch consumer,
      CallWatch nextBlock,
      Supplier<Now> clock) {
    this.node = node;
    this.log = log;
    this.gate = gate;
    this.store = store;
    this.consumer = consumer;
    this.nextBlock = nextBlock;
    this.clock = clock;
  }

  Optional<String> current() {
    return Stream.of(Cause.values()).flatMap(cause -> reasonFor(cause).stream()).findFirst();
  }

  private Optional<String> reasonFor(Cause cause) {
    Optional<String> recorded = Optional.ofNullable(reasons.get(cause));
    return switch (cause) {
      case STORE -> store.isOverdue() ? Optional.of("the store has not returned") : recorded;
      case CONSUMER ->
          consumer.isOverdue() ? Optional.of("the consumer has not returned") : recorded;
      case LEFT ->
          node.isInOrJoining(log.channel())
              ? Optional.empty()
              : Optional.of("the node has left the channel");
      case CONFIGURATION -> gate.problem();
      case MISSING_BLOCK -> recorded;
    };
  }

  void failed(Cause cause, String action, Throwable failure) {
    Throwable printable = CallbackFailure.printable(failure);
    String reason = "cannot %s, and will try again: %s".formatted(action, printable);
    reasons.put(cause, reason);
    warn(cause, reason, printable);
  }

  void succeeded(Cause cause) {
    reasons.remove(cause);
  }

  /** Looks for a missing block, and logs the obstacles. Only the log's thread calls this. */
  void check() {
    if (height != log.height() || !isBehind()) {
      height = log.height();
      nextBlock.end();
      succeeded(Cause.MISSING_BLOCK);
    } else if (nextBlock.isOverdue()) {
      reasons.put(Cause.MISSING_BLOCK, describeMissingBlock());
    } else {
      nextBlock.begin();
    }
    // An application normally applies a configuration within moments.
    reasonFor(Cause.CONFIGURATION)
        .filter(reason -> !isBelow(log.position(), log.height()))
        .ifPresent(reason -> warn(Cause.CONFIGURATION, reason, null));
    for (Cause cause : List.of(Cause.CONSUMER, Cause.MISSING_BLOCK)) {
      reasonFor(cause).ifPresent(reason -> warn(cause, reason, null));
    }
  }

  private String describeMissingBlock() {
    Optional<Long> configuration = log.missingConfiguration().filter(number -> log.maySkip());
    if (configuration.isPresent()) {
      return "no peer has supplied the configuration in block %s, which cannot be skipped; start a peer that has it, or append it to the store"
          .formatted(Long.toUnsignedString(configuration.get()));
    }
    return "no peer has supplied a block %s that continues the store, so the block is gone or the chain has forked; start a peer that has it%s"
        .formatted(
            Long.toUnsignedString(height),
            log.maySkip() ? "" : ", or pass a GapPolicy that skips it");
  }

  private boolean isBehind() {
    return log.hasLaterBlocks()
        || node.view().channel(log.channel()).map(ChannelView::peers).orElse(List.of()).stream()
            .anyMatch(peer -> isBelow(log.height(), peer.properties().ledgerHeight()));
  }

  private void warn(Cause cause, String reason, @Nullable Throwable failure) {
    if (warnings.tryPass(cause, clock.get().elapsedNanos()).isPresent()) {
      LOG.warn("channel '{}' is waiting: {}", log.channel(), reason, failure);
    }
  }
}
