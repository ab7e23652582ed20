// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.GossipMetrics;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@link GossipMetricsContract} accepts a correct listener and detects faulty ones. */
class GossipMetricsContractTest {

  @Nested
  class WithACorrectListener extends Contract {
    WithACorrectListener() {
      super(event -> {});
    }
  }

  @Test
  void theSamplesHoldEveryKindOfEvent() {
    List<Class<?>> kinds = Arrays.stream(GossipEvent.class.getPermittedSubclasses()).toList();

    assertThat(GossipEvents.everyKind().stream().<Class<?>>map(Object::getClass).toList())
        .containsAll(kinds);
  }

  @Test
  void aListenerThatThrowsForOneKindIsDetected() {
    GossipMetricsContract contract =
        new Contract(event -> require(!(event instanceof GossipEvent.HiddenFromOtherOrgs)));

    assertThatThrownBy(contract::everyEventTypeIsAccepted).isInstanceOf(AssertionError.class);
  }

  @Test
  void aListenerThatThrowsForAnEmptyTextIsDetected() {
    GossipMetricsContract contract =
        new Contract(event ->
            require(
                !(event instanceof GossipEvent.Rejected rejected) || !rejected.detail().isEmpty()));

    assertThatThrownBy(contract::arbitraryTextIsAccepted).isInstanceOf(AssertionError.class);
  }

  @Test
  void aListenerThatExpectsAnOrderIsDetected() {
    AtomicLong openLinks = new AtomicLong();
    GossipMetricsContract contract =
        new Contract(event -> {
          if (event instanceof GossipEvent.LinkOpened) {
            openLinks.incrementAndGet();
          }
          if (event instanceof GossipEvent.LinkClosed) {
            require(openLinks.getAndDecrement() > 0);
          }
        });

    assertThatThrownBy(contract::eventsAreAcceptedInAnyOrder).isInstanceOf(AssertionError.class);
  }

  @Test
  void aListenerThatLosesEventsIsDetected() {
    GossipMetricsContract contract =
        new Contract(event -> {}) {
          @Override
          protected long messagesSent(GossipMetrics listener) {
            return super.messagesSent(listener) - 1;
          }
        };

    assertThatThrownBy(contract::concurrentEventsAreAllCounted).isInstanceOf(AssertionError.class);
  }

  @Test
  void aListenerThatBlocksIsDetected() {
    CountDownLatch blocked = new CountDownLatch(1);
    GossipMetricsContract contract =
        new Contract(event -> {
          try {
            blocked.await();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });

    assertThatThrownBy(contract::listenerNeverBlocksItsCaller)
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("blocked");
    blocked.countDown();
  }

  /** A bug in the handling of one kind of event, and the contract test that finds it. */
  enum Bug {
    REQUIRES_AN_EXTERNAL_ENDPOINT(GossipMetricsContract::everyEventTypeIsAccepted),
    REQUIRES_AN_ORDERER(GossipMetricsContract::everyEventTypeIsAccepted),
    REMOVES_ONLY_REACHED_SEEDS(GossipMetricsContract::everyEventTypeIsAccepted),
    MISSES_A_DELIVERY_END(GossipMetricsContract::everyEventTypeIsAccepted),
    READS_THE_BACKLOG_AS_SIGNED(GossipMetricsContract::everyEventTypeIsAccepted),
    PARSES_SEED_ENDPOINTS(GossipMetricsContract::arbitraryTextIsAccepted),
    IS_CONFINED_TO_ONE_THREAD(GossipMetricsContract::everyKindOfReportIsAcceptedConcurrently);

    @SuppressWarnings("ImmutableEnumChecker") // The method references have no state.
    private final Consumer<GossipMetricsContract> test;

    Bug(Consumer<GossipMetricsContract> test) {
      this.test = test;
    }
  }

  @ParameterizedTest
  @EnumSource
  void contractFindsTheBug(Bug bug) {
    GossipMetricsContract contract = new Contract(bug);

    assertThatThrownBy(() -> bug.test.accept(contract)).isInstanceOf(AssertionError.class);
  }

  private static void require(boolean condition) {
    if (!condition) {
      throw new IllegalStateException("fault of the listener");
    }
  }

  /** The contract of a listener that counts messages, after it did something else. */
  static class Contract extends GossipMetricsContract {

    private final Consumer<GossipEvent> behavior;
    private final @Nullable Bug bug;

    Contract(Consumer<GossipEvent> behavior) {
      this.behavior = behavior;
      this.bug = null;
    }

    Contract(Bug bug) {
      this.behavior = event -> {};
      this.bug = bug;
    }

    @Override
    protected GossipMetrics listener() {
      return new CountingListener(behavior, bug);
    }

    @Override
    protected long messagesSent(GossipMetrics listener) {
      return ((CountingListener) listener).messagesSent.get();
    }

    @Override
    protected Duration timeout() {
      return Duration.ofSeconds(2);
    }
  }

  static final class CountingListener implements GossipMetrics {

    private final Consumer<GossipEvent> behavior;
    private final @Nullable Bug bug;
    private final Set<Endpoint> seeds = ConcurrentHashMap.newKeySet();
    private final AtomicReference<@Nullable Thread> owner = new AtomicReference<>();
    private final AtomicLong messagesSent = new AtomicLong();

    CountingListener(Consumer<GossipEvent> behavior, @Nullable Bug bug) {
      this.behavior = behavior;
      this.bug = bug;
    }

    @Override
    public void on(GossipEvent event) {
      behavior.accept(event);
      switch (event) {
        case GossipEvent.MessageSent sent -> messagesSent.incrementAndGet();
        case GossipEvent.MemberUpdated member -> {
          require(bug != Bug.REQUIRES_AN_EXTERNAL_ENDPOINT || member.external().isDialable());
          owner.compareAndSet(null, Thread.currentThread());
          require(
              bug != Bug.IS_CONFINED_TO_ONE_THREAD || Thread.currentThread().equals(owner.get()));
        }
        case GossipEvent.SeedReached seed -> {
          require(bug != Bug.PARSES_SEED_ENDPOINTS || seed.endpoint().isDialable());
          seeds.add(seed.endpoint());
        }
        case GossipEvent.SeedRemoved seed ->
            require(seeds.remove(seed.endpoint()) || bug != Bug.REMOVES_ONLY_REACHED_SEEDS);
        case GossipEvent.Fetching fetching ->
            require(bug != Bug.REQUIRES_AN_ORDERER || fetching.orderer().isDialable());
        case GossipEvent.OrdererFailed failed ->
            require(bug != Bug.MISSES_A_DELIVERY_END || failed.cause() != DeliveryEnd.LAGGING);
        case GossipEvent.Backfilling backfill ->
            require(bug != Bug.READS_THE_BACKLOG_AS_SIGNED || backfill.remaining() >= 0);
        default -> {}
      }
    }
  }
}
