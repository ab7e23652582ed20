// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.pull;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The number of requested items is limited by those that are still being verified. */
class PullFlowControlTest {

  private static final int MANY = 100;
  private static final int MAX_PENDING = 12;

  private final PullFixture fixture = new PullFixture();
  private final PullFixture.Node a = fixture.node("a");

  @BeforeEach
  void limitPendingItems() {
    a.maxInFlight = MAX_PENDING;
  }

  private PullFixture.Node nodeWithItems(PullFixture where, String name) {
    return where
        .node(name)
        .has(IntStream.range(0, MANY).mapToObj(Integer::toString).toArray(String[]::new));
  }

  private void pull(PullFixture where, PullFixture.Node asker) {
    asker.started();
    asker.engine.startRoundSoon(where.time.now());
    where.time.advance(Duration.ofSeconds(1));
  }

  private List<Integer> sizes(PullFixture where) {
    return where.sent(Content.DataRequest.class).stream().map(r -> r.digests().size()).toList();
  }

  @Test
  void requestsAreLimitedToTheItemsThatMayBePending() {
    a.knows(nodeWithItems(fixture, "b"));
    pull(fixture, a);

    assertThat(a.store).hasSize(MANY);
    assertThat(sizes(fixture)).hasSize(9).allMatch(size -> size <= MAX_PENDING);
    assertThat(fixture.sent(Content.GossipHello.class)).as("one round").hasSize(1);
  }

  @Test
  void pendingItemsAreSharedAmongTheOwners() {
    a.knows(nodeWithItems(fixture, "b"), nodeWithItems(fixture, "c"), nodeWithItems(fixture, "d"));
    pull(fixture, a);

    assertThat(a.store).hasSize(MANY);
    assertThat(sizes(fixture)).allMatch(size -> size <= MAX_PENDING / 3);
    for (String owner : List.of("b", "c", "d")) {
      assertThat(a.arrivals.stream().filter(arrival -> arrival.startsWith(owner)))
          .hasSizeGreaterThan(MANY / 5);
    }
  }

  @Test
  void silentOwnerDoesNotDelayItemsOfOthers() {
    a.knows(
        nodeWithItems(fixture, "silent"), nodeWithItems(fixture, "c"), nodeWithItems(fixture, "d"));
    fixture.lost =
        sent -> sent.from().equals("silent") && sent.content() instanceof Content.DataUpdate;
    pull(fixture, a);

    assertThat(a.store).hasSize(MANY);
  }

  @Test
  void nothingIsRequestedWhileTooManyItemsAreBeingVerified() {
    a.knows(nodeWithItems(fixture, "b"));
    a.checkDuration = Duration.ofMillis(300);
    a.started();
    a.engine.startRoundSoon(fixture.time.now());
    fixture.time.advance(Duration.ofMillis(300));

    assertThat(sizes(fixture)).containsExactly(MAX_PENDING);

    fixture.time.advance(Duration.ofMillis(100));
    assertThat(sizes(fixture)).containsExactly(MAX_PENDING, MAX_PENDING);
  }

  @Test
  void itemsThatDidNotFitIntoAnUpdateAreRequestedAgain() {
    PullFixture narrow =
        new PullFixture(
            PullFixture.limited(limits -> {
              limits.maxUpdateBytes = 20;
              limits.maxRequestsPerHello = 100;
            }));
    PullFixture.Node asker = narrow.node("a").knows(nodeWithItems(narrow, "b"));
    pull(narrow, asker);

    assertThat(narrow.sent(Content.GossipHello.class)).as("one round").hasSize(1);
    assertThat(narrow.sent(Content.DataUpdate.class)).allMatch(update -> update.data().size() <= 3);
    assertThat(asker.store.keySet())
        .contains(Bytes.utf8("0"), Bytes.utf8("40"))
        .hasSizeGreaterThan(60);
  }

  @Test
  void requestsPerOwnerAreLimited() {
    PullFixture strict =
        new PullFixture(PullFixture.limited(limits -> limits.maxRequestsPerHello = 3));
    PullFixture.Node asker = strict.node("a").knows(nodeWithItems(strict, "b"));
    asker.maxInFlight = MAX_PENDING;
    pull(strict, asker);

    assertThat(sizes(strict)).containsExactly(MAX_PENDING, MAX_PENDING, MAX_PENDING);
    assertThat(strict.named("b").events.rejections()).isEmpty();
  }

  /** The latency grows after the hello. */
  @ParameterizedTest
  @ValueSource(ints = {60, 70, 80, 90, 100})
  void noRequestArrivesAfterItsHelloHasExpired(int millis) {
    a.knows(nodeWithItems(fixture, "b"));
    a.maxInFlight = 1;
    a.started();
    a.engine.startRoundSoon(fixture.time.now());
    fixture.time.advance(Duration.ofMillis(15));
    fixture.latency = Duration.ofMillis(millis);
    fixture.time.advance(Duration.ofSeconds(3));

    assertThat(fixture.named("b").events.rejections()).isEmpty();
    assertThat(a.store).hasSizeGreaterThan(5);
  }
}
