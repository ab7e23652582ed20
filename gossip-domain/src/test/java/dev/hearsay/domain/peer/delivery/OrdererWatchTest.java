// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.peer.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.OrdererListener;
import dev.hearsay.domain.testing.TestRandomness;
import dev.hearsay.domain.testing.VirtualTime;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A watch whose orderers stay silent unless a test makes them answer or fail. */
final class OrdererWatchTest {

  private record Request(long delivery, String orderer, long number) {}

  private record Answer(long waitedMillis, boolean followsOutage) {}

  private final VirtualTime time = new VirtualTime();
  private final List<Request> requests = new ArrayList<>();
  private final Set<Long> permitted = new HashSet<>();
  private final List<Long> canceled = new ArrayList<>();
  private final Map<String, DeliveryEnd> faults = new HashMap<>();
  private final List<Answer> answers = new ArrayList<>();
  private final List<Boolean> connected = new ArrayList<>();
  private final OrdererSelector selector =
      new OrdererSelector(DeliverySettings.defaults(), new TestRandomness(7));
  private final Node node = new Node();
  private final OrdererWatch watch =
      new OrdererWatch(
          ChannelId.of("trade"),
          new DeliveryPorts(node, requests::size, time.scheduler(this::wake), selector),
          node);

  private final class Node implements OrdererClient, OrdererWatch.Listener {
    @Override
    public void start(OrdererListener listener) {}

    @Override
    public void deliver(long delivery, Orderer orderer, DeliverRequest request) {
      DeliverRequest.Range range = (DeliverRequest.Range) request;
      assertThat(request.content()).isEqualTo(Content.HEADERS);
      assertThat(range.last()).isEqualTo(range.first());
      requests.add(new Request(delivery, orderer.endpoint().host(), range.last()));
      DeliveryEnd fault = faults.get(orderer.endpoint().host());
      if (fault != null) {
        time.after(Duration.ZERO, now -> watch.ended(delivery, fault, now));
      }
    }

    @Override
    public void request(long delivery, int blocks) {
      permitted.add(delivery);
    }

    @Override
    public void cancel(long delivery) {
      canceled.add(delivery);
    }

    @Override
    public void close() {}

    @Override
    public void exists(OrdererWatch.Answer answer) {
      answers.add(new Answer(answer.waited().toMillis(), answer.followsOutage()));
    }

    @Override
    public void connected(boolean isConnected) {
      connected.add(isConnected);
    }
  }

  private void wake(DeliveryTimer timer, Now now) {
    watch.wake(timer, now);
  }

  private void start(long number, String... orderers) {
    watch.start(number, DeliveryFixture.orderers(orderers).orderers(), time.now());
  }

  private void pass(long millis) {
    time.advance(Duration.ofMillis(millis));
  }

  private void answer(Request request) {
    assertThat(permitted).contains(request.delivery());
    watch.receiving(request.delivery(), 100_000, time.now());
  }

  private List<Request> requestsTo(String orderer) {
    return requests.stream().filter(request -> request.orderer().equals(orderer)).toList();
  }

  @Test
  void blockThatAlreadyExistsCostsOneRequest() {
    start(5, "a", "b", "c");
    pass(499);
    answer(requests.getFirst());
    pass(60_000);

    assertThat(requests).extracting(Request::number).containsExactly(5L);
    assertThat(answers).containsExactly(new Answer(499, false));
    assertThat(canceled).as("clients may ignore the last number").containsExactly(0L);
  }

  @Test
  void idleChannelIsWatchedAtTwoOrderersWithoutTimers() {
    start(5, "a", "b", "c");
    pass(500);
    assertThat(requests).hasSize(2);
    pass(60_000);

    assertThat(requests).extracting(Request::orderer).hasSize(2).doesNotHaveDuplicates();
    assertThat(time.pending()).isZero();
  }

  @Test
  void orderersThatAnswerAreUsedAndAHungOneIsAvoided() {
    start(5, "a", "b", "c");
    pass(1_000);
    Request hung = requests.getFirst();
    Request working = requests.getLast();
    answer(working);
    for (int i = 0; i < 10; i++) {
      assertThat(selector.next(time.now()).orElseThrow().endpoint().host())
          .isEqualTo(working.orderer());
    }

    for (int number = 6; number < 16; number++) {
      int earlier = requests.size();
      start(number, "a", "b", "c");
      pass(10_000);
      requests.subList(earlier, requests.size()).forEach(this::answer);
    }

    assertThat(requestsTo(hung.orderer())).containsExactly(hung);
    assertThat(canceled).containsOnlyOnce(hung.delivery());
  }

  @Test
  void slowerOrdererMayFinishItsRequest() {
    start(5, "a", "b");
    pass(1_000);
    answer(requests.getLast());
    assertThat(canceled).doesNotContain(requests.getFirst().delivery());

    answer(requests.getFirst());
    answer(requests.getFirst());
    assertThat(answers).containsExactly(new Answer(500, false));
  }

  @Test
  void requestsForTheSameBlockOutliveTheWatch() {
    start(5, "a", "b");
    pass(1_000);
    watch.stop();
    start(5, "a", "b");
    pass(1_000);
    answer(requests.getFirst());

    assertThat(requests).hasSize(2);
    assertThat(answers).containsExactly(new Answer(2_000, false));
  }

  @Test
  void blocksDoNotResetTheBackoffOfAFailingOrderer() {
    faults.put("down", DeliveryEnd.UNREACHABLE);
    for (int number = 0; number < 100; number++) {
      start(number, "down", "up");
      pass(3_000);
      answer(requestsTo("up").getLast());
    }

    assertThat(requestsTo("down")).hasSizeBetween(10, 25);
    assertThat(answers).hasSize(100).noneMatch(Answer::followsOutage);
  }

  @ParameterizedTest
  @CsvSource({"UNREACHABLE, true", "SERVICE_UNAVAILABLE, false"})
  void onlyUnreachableOrderersMakeAnOutage(DeliveryEnd fault, boolean isOutage) {
    faults.putAll(Map.of("a", DeliveryEnd.UNREACHABLE, "b", fault));
    start(5, "a", "b");
    pass(1_000);
    faults.remove("b");
    pass(3_000);
    answer(requestsTo("b").getLast());

    assertThat(answers).extracting(Answer::followsOutage).containsExactly(isOutage);
  }

  @Test
  void outageEndsWhenAnOrdererIsReached() {
    faults.put("a", DeliveryEnd.UNREACHABLE);
    start(5, "a");
    pass(1_000);
    faults.clear();
    pass(10_000);
    watch.ended(requests.getLast().delivery(), DeliveryEnd.CONNECTION_LOST, time.now());
    answer(requests.getLast());

    assertThat(answers).containsExactly(new Answer(0, false));
  }

  @Test
  void orderersThatWereRemovedDoNotHideAnOutage() {
    start(5, "removed");
    watch.stop();
    faults.put("a", DeliveryEnd.UNREACHABLE);
    start(6, "a");
    pass(0);
    faults.clear();
    pass(100);
    answer(requests.getLast());

    assertThat(answers).extracting(Answer::followsOutage).containsExactly(true);
  }

  @ParameterizedTest
  @CsvSource({
    "4000, CONNECTION_LOST, 2",
    "3999, CONNECTION_LOST, 1",
    "4000, SERVICE_UNAVAILABLE, 1"
  })
  void onlyAnIdleConnectionIsReopenedImmediately(long age, DeliveryEnd cause, int count) {
    start(5, "a");
    pass(age);
    watch.ended(0, cause, time.now());
    watch.ended(0, cause, time.now());
    assertThat(requests).hasSize(count);

    pass(100);
    assertThat(requests).hasSize(2);
  }

  @Test
  void longLivedConnectionEndsTheBackoff() {
    faults.put("a", DeliveryEnd.UNREACHABLE);
    start(5, "a");
    pass(120_000);
    faults.clear();
    pass(60_000);
    watch.ended(requests.getLast().delivery(), DeliveryEnd.CONNECTION_LOST, time.now());
    watch.ended(requests.getLast().delivery(), DeliveryEnd.UNREACHABLE, time.now());
    int before = requests.size();

    pass(100);

    assertThat(requests).hasSize(before + 1);
  }

  @Test
  void connectionIsReportedOnceARequestHasOutlivedTheConnectTimeout() {
    start(5, "a");
    pass(3_999);
    assertThat(connected).isEmpty();
    pass(1);
    assertThat(connected).containsExactly(true);

    watch.ended(0, DeliveryEnd.FORBIDDEN, time.now());
    assertThat(connected).containsExactly(true, false);
    pass(60_000);
    answer(requests.getLast());
    assertThat(connected).containsExactly(true, false, true, false);
  }
}
