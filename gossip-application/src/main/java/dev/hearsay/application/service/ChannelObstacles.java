// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import static dev.hearsay.domain.id.BlockNumbers.higher;
import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.application.base.ReorderBuffer.Item;
import dev.hearsay.application.eventloop.EventLoop;
import dev.hearsay.application.follower.ChannelGossip;
import dev.hearsay.application.follower.Follower;
import dev.hearsay.application.follower.MissingBlock;
import dev.hearsay.application.judge.OwnCertificate;
import dev.hearsay.application.log.RepeatFilter;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Reply;
import dev.hearsay.application.service.RetriedStep.Failure;
import dev.hearsay.application.store.StoreConfigurations;
import dev.hearsay.application.store.StoreConfigurations.Undecided;
import dev.hearsay.application.store.StoreTarget;
import dev.hearsay.domain.block.missing.Arrival;
import dev.hearsay.domain.channel.BlockSupply;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Says why a followed channel is held up, and writes the reason to the node's log. Confined to the
 * channel's loop, except for {@link #current}.
 */
final class ChannelObstacles {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private final ChannelGossip node;
  private final CallWatch consumer;
  private final StoreTarget store;
  private final Follower follower;
  private final EventLoop loop;
  private final StoreConfigurations configurations;
  private final List<RetriedStep> steps;
  private final Duration timeout;
  private final CallWatch nextBlock;
  private final RepeatFilter<Object> warnings = new RepeatFilter<>(Duration.ofMinutes(1), 10);
  private volatile @Nullable String stop;
  private volatile @Nullable String exclusion;
  private volatile @Nullable String missingBlock;

  /** The height at the last {@link #check}. */
  private volatile long height;

  /**
   * Creates an instance that knows of no obstacle.
   *
   * @param steps the steps that may fail, of which the most important comes first
   * @param timeout how long a call or a block may take before it counts as an obstacle
   */
  ChannelObstacles(
      ChannelGossip node,
      StoreTarget store,
      Follower follower,
      EventLoop loop,
      StoreConfigurations configurations,
      CallWatch consumer,
      List<RetriedStep> steps,
      Duration timeout) {
    this.node = node;
    this.consumer = consumer;
    this.store = store;
    this.follower = follower;
    this.loop = loop;
    this.configurations = configurations;
    this.steps = steps;
    this.timeout = timeout;
    this.nextBlock = new CallWatch(timeout, loop::now);
  }

  /** Returns the most important obstacle. Thread-safe. */
  Optional<String> current() {
    if (loop.blockedFor().compareTo(timeout) >= 0) {
      return Optional.of("the store has not returned, or the crypto adapter hangs");
    }
    return Optional.ofNullable(exclusion)
        .or(() ->
            steps.stream()
                .flatMap(step -> step.failure().stream())
                .map(Failure::reason)
                .findFirst())
        .or(this::hungConsumer)
        .or(() -> Optional.ofNullable(stop))
        .or(this::departure)
        .or(() -> configurations.undecided().map(ChannelObstacles::describe))
        .or(() -> Optional.ofNullable(missingBlock).filter(_ -> height == store.durableHeight()));
  }

  private Optional<String> hungConsumer() {
    return Optional.of("the consumer has not returned").filter(_ -> consumer.isOverdue());
  }

  private Optional<String> departure() {
    return Optional.of("the node has left the channel")
        .filter(_ -> node.view().channel(node.channel()).isEmpty());
  }

  /** Logs once that the channel has excluded this node, and once that it has admitted it again. */
  void checkAdmission() {
    String before = exclusion;
    if (!configurations.isMember()) {
      exclusion =
          "an update has removed %s from the channel; the channel resumes once another update adds it"
              .formatted(node.view().org());
    } else {
      exclusion = configurations.acceptsCertificate() ? null : OwnCertificate.REJECTED;
    }
    if (exclusion != null && !exclusion.equals(before)) {
      LOG.warn("channel '{}' is waiting: {}", node.channel(), exclusion);
    } else if (exclusion == null && before != null) {
      LOG.info("channel '{}' admits this node again", node.channel());
    }
  }

  static String describe(Undecided update) {
    return "the configuration in block %1$s is not in effect, and the node cannot validate it; pass it to joinChan, or call ignoreUpdate(%1$s)"
        .formatted(Long.toUnsignedString(update.block()));
  }

  /** Records why the channel stores no further block. */
  void stopped(Throwable failure) {
    stop = "the channel has stopped: " + failure.getMessage();
  }

  /** Looks for a missing block, and logs the obstacles. */
  void check() {
    if (height != store.height() || !lacksNextBlock()) {
      height = store.height();
      nextBlock.end();
      missingBlock = null;
    } else if (nextBlock.isOverdue()) {
      inspect(follower.isNextGivenUp() ? neededBlock() : height);
    } else {
      nextBlock.begin();
    }
    steps.forEach(step -> step.failure().ifPresent(it -> warn(step, it.reason(), it.cause())));
    hungConsumer().ifPresent(reason -> warn(consumer, reason, null));
    // An application normally decides within moments after its consumer has had the update.
    configurations
        .undecided()
        .filter(update -> isBelow(update.block(), store.position()))
        .ifPresent(update -> warn(configurations, describe(update), null));
    Optional.ofNullable(missingBlock).ifPresent(reason -> warn(nextBlock, reason, null));
  }

  /** A gap that the policy skips is no obstacle while the consumer has yet to reach it. */
  private boolean lacksNextBlock() {
    boolean awaitsConsumer =
        isBelow(store.position(), store.height()) && isBelow(store.height(), store.firstRequired());
    return stop == null
        && exclusion == null
        && configurations.undecided().isEmpty()
        && !awaitsConsumer
        && (follower.hasGap()
            || isBelow(store.height(), higher(node.advertisedHeight(), store.position())));
  }

  /**
   * Returns the first block that the consumer needs. If that block has arrived, the result is the
   * block that keeps the store from skipping to it.
   */
  private long neededBlock() {
    boolean hasArrived =
        follower.afterGap().filter(item -> !isBelow(store.position(), item.number())).isPresent();
    return higher(height, hasArrived ? missingConfiguration().orElse(0L) : store.position());
  }

  private Optional<Long> missingConfiguration() {
    return follower.afterGap().map(Item::block).flatMap(store::missingConfiguration);
  }

  /** A block that the consumer does not need is the cause only if the node has rejected it. */
  private void inspect(long number) {
    long inspectedAt = height;
    loop.when(
        node.request(new Command.InspectSupply(node.channel(), number, /* exists= */ true)),
        reply -> {
          if (inspectedAt != store.height() || !(reply instanceof Reply.Supply(var supply))) {
            return;
          }
          if (supply.rejection().isPresent()) {
            missingBlock = describe(number, supply); // Another copy is likely to fail too.
          } else if (supply.arrival() == Arrival.ARRIVING) {
            missingBlock = null;
          } else if (isBelow(number, neededBlock())) {
            inspect(neededBlock());
          } else {
            missingBlock = describe(number, supply);
          }
        },
        _ -> {});
  }

  private String describe(long number, BlockSupply supply) {
    Long configuration = missingConfiguration().orElse(null);
    var missing =
        new MissingBlock(number, supply.reason(), supply.isDenied(), configuration, node.peers());
    boolean isRequired = !isBelow(number, store.firstRequired());
    String policy = "a GapPolicy that skips the gap";
    return missing.describe(
        switch (missing.cause()) {
          case OVERSIZED, FORK, UNVERIFIED, UNSENT -> "";
          case UNVERIFIABLE ->
              isBelow(configurations.joinNumber(), number)
                  ? "follow the channel with the join block that precedes it"
                  : "follow the channel with an earlier join block, or pass GapPolicy.startAt(%s)"
                      .formatted(Long.toUnsignedString(configurations.joinNumber() + 1));
          case CONFIGURATION ->
              "follow the channel with that configuration block"
                  + (isRequired ? " and " + policy : "");
          case UNREPORTED, DENIED ->
              !follower.hasGap() && isBelow(height, store.position())
                  ? "check the store's position and GapPolicy.startAt"
                  : isRequired ? "pass " + policy : "";
        });
  }

  private void warn(Object cause, String reason, @Nullable Throwable failure) {
    if (warnings.tryPass(cause, loop.now().elapsedNanos()).isPresent()) {
      LOG.warn("channel '{}' is waiting: {}", node.channel(), reason, failure);
    }
  }
}
