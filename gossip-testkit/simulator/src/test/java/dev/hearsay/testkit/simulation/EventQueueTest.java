// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.testkit.contracts.SchedulerContract;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

public class EventQueueTest extends SchedulerContract {

  private final EventQueue queue = new EventQueue(Simulation.EPOCH);

  @Override
  protected Scheduler<String> scheduler(Consumer<? super String> sink) {
    return new NodeClock(queue).into(sink);
  }

  @Override
  protected Duration elapsed() {
    return queue.elapsed();
  }

  @Override
  protected boolean letTimePass() {
    return queue.step();
  }

  private record Event(long atNanos, int sequence) {}

  /** Each executed event plans another one, so that the queue is used while it changes. */
  @Test
  void eventsRunInTheOrderOfTheirTimeThenOfTheirPlanning() {
    Random random = new Random(7);
    List<Event> planned = new ArrayList<>();
    List<Event> executed = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      plan(random, planned, executed);
    }

    while (queue.step()) {}

    assertThat(executed)
        .hasSize(5_000)
        .isSortedAccordingTo(
            Comparator.comparingLong(Event::atNanos).thenComparingInt(Event::sequence));
  }

  private void plan(Random random, List<Event> planned, List<Event> executed) {
    long delay = random.nextInt(50);
    Event event = new Event(queue.elapsed().toNanos() + delay, planned.size());
    planned.add(event);
    queue.plan(
        Duration.ofNanos(delay),
        () -> {
          executed.add(event);
          if (planned.size() < 5_000) {
            plan(random, planned, executed);
          }
        });
  }

  @Test
  void runExecutesWhatIsDueAndMovesTimeToItsEnd() {
    List<String> executed = new ArrayList<>();
    queue.plan(Duration.ofMillis(5), () -> executed.add("due"));
    queue.plan(Duration.ofMillis(6), () -> executed.add("later"));

    queue.run(Duration.ofMillis(5));

    assertThat(executed).containsExactly("due");
    assertThat(queue.elapsed()).isEqualTo(Duration.ofMillis(5));
  }
}
