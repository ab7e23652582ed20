// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.port.GossipMetrics;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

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
        new Contract(event -> require(!(event instanceof GossipEvent.InvisibleAbroad)));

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

  private static void require(boolean condition) {
    if (!condition) {
      throw new IllegalStateException("fault of the listener");
    }
  }

  /** The contract of a listener that counts messages, after it did something else. */
  static class Contract extends GossipMetricsContract {

    private final Consumer<GossipEvent> behavior;

    Contract(Consumer<GossipEvent> behavior) {
      this.behavior = behavior;
    }

    @Override
    protected GossipMetrics listener() {
      return new CountingListener(behavior);
    }

    @Override
    protected long messagesSent(GossipMetrics listener) {
      return ((CountingListener) listener).messagesSent.get();
    }

    @Override
    protected Duration patience() {
      return Duration.ofSeconds(2);
    }
  }

  static final class CountingListener implements GossipMetrics {

    private final Consumer<GossipEvent> behavior;
    private final AtomicLong messagesSent = new AtomicLong();

    CountingListener(Consumer<GossipEvent> behavior) {
      this.behavior = behavior;
    }

    @Override
    public void on(GossipEvent event) {
      behavior.accept(event);
      if (event instanceof GossipEvent.MessageSent) {
        messagesSent.incrementAndGet();
      }
    }
  }
}
