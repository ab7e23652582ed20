// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.peer.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.OrdererClient.Content;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SilentConnectionsTest {
  private static final long NEVER = Long.MAX_VALUE / 2;
  private static final long STEP_MILLIS = 10;

  private final SilentConnections silence = new SilentConnections(Duration.ofSeconds(3));
  private final List<Link> links = new ArrayList<>();
  private final TreeMap<Long, List<Runnable>> events = new TreeMap<>();
  private long millis;

  /** The round trip on a new connection. */
  private long newRoundTripMillis = 20;

  private int newConnections;

  private final class Link implements SilentConnections.Connection {
    private final String host;
    private long roundTripMillis = newRoundTripMillis;
    private long readMillis = millis;
    private long usedMillis = millis;
    private int probes;
    private int reports;
    private List<DeliverRequest> partialBlocks = List.of();

    Link(String host) {
      this.host = host;
      links.add(this);
    }

    @Override
    public Endpoint orderer() {
      return Endpoint.of(host, 7050);
    }

    @Override
    public long heardNanos() {
      return readMillis * 1_000_000;
    }

    @Override
    public long usedNanos() {
      return usedMillis * 1_000_000;
    }

    @Override
    public void probe() {
      probes++;
      after(roundTripMillis, () -> readMillis = millis);
    }

    @Override
    public void tryNewConnection(Consumer<Boolean> result) {
      newConnections++;
      boolean opens = newRoundTripMillis < 1_000;
      after(opens ? 3 * newRoundTripMillis : 3_000, () -> result.accept(opens));
    }

    @Override
    public List<DeliverRequest> partialBlocks() {
      return partialBlocks;
    }

    @Override
    public void reportUnanswered() {
      reports++;
    }

    @Override
    public void drop() {
      links.remove(this);
    }
  }

  private void after(long delayMillis, Runnable action) {
    events.computeIfAbsent(millis + delayMillis, time -> new ArrayList<>()).add(action);
  }

  private void run(long durationMillis) {
    for (long end = millis + durationMillis; millis < end; ) {
      millis += STEP_MILLIS;
      events.getOrDefault(millis, List.of()).forEach(Runnable::run);
      if (millis % SilentConnections.INTERVAL.toMillis() == 0) {
        silence.check(List.copyOf(links), millis * 1_000_000);
      }
    }
  }

  private void download(Link link, long block, long durationMillis) {
    link.partialBlocks = List.of(DeliverRequest.from(ChannelId.of("trade"), block, Content.BLOCKS));
    for (long end = millis + durationMillis; millis < end; run(100)) {
      link.readMillis = millis;
    }
  }

  /** Returns how long the connections are kept after an outage of a minute. */
  private long millisUntilDroppedAfterAnOutage() {
    silenceAll();
    newRoundTripMillis = NEVER;
    run(60_000);
    newRoundTripMillis = 20;
    int attempts = newConnections;
    while (newConnections == attempts) {
      run(STEP_MILLIS);
    }
    long opened = millis;
    while (!links.isEmpty() && millis - opened < 120_000) {
      run(STEP_MILLIS);
    }
    return millis - opened;
  }

  private void silenceAll() {
    links.forEach(link -> link.roundTripMillis = NEVER);
  }

  /** The firewall forgets its connections at different points between two probes. */
  @ParameterizedTest
  @ValueSource(ints = {10_000, 10_510, 11_010, 11_510})
  void oneNewConnectionExposesAllSilentOnesWithinThreeSeconds(int healthyMillis) {
    IntStream.range(0, 60).forEach(channel -> new Link("a"));
    run(healthyMillis);

    silenceAll();
    run(3_000);

    assertThat(links).isEmpty();
    assertThat(newConnections).isOne();
  }

  @Test
  void idleChannelsCostOneProbePerOrdererEveryTwoSeconds() {
    IntStream.range(0, 60).forEach(channel -> new Link(channel % 2 == 0 ? "a" : "b"));

    run(60_000);

    assertThat(links.stream().mapToInt(link -> link.probes).sum()).isEqualTo(2 * 30);
    assertThat(newConnections).isZero();
  }

  @Test
  void connectionThatReceivesBlocksIsNotProbed() {
    Link link = new Link("a");

    for (int block = 0; block < 20; block++) {
      run(1_000);
      link.readMillis = millis;
    }

    assertThat(link.probes).isZero();
  }

  @Test
  void reusedConnectionIsProbedEvenIfAnOlderOneWorks() {
    Link working = new Link("a");
    Link reused = new Link("a");
    run(10_000);

    reused.roundTripMillis = NEVER;
    reused.usedMillis = millis;
    run(1_500);

    assertThat(links).containsExactly(working);
  }

  @Test
  void connectionsSurviveAnOutageUntilNewOnesWork() {
    new Link("a");
    silenceAll();
    newRoundTripMillis = NEVER;
    run(30_000);
    assertThat(links).hasSize(1);

    newRoundTripMillis = 20;
    run(4_000);

    assertThat(links).isEmpty();
  }

  @Test
  void everyDeliveryHearsOfAnOrdererThatAnswersOnNoConnection() {
    List<Link> all = List.of(new Link("a"), new Link("a"));
    run(10_000);
    assertThat(all).allMatch(link -> link.reports == 0);

    silenceAll();
    newRoundTripMillis = NEVER;
    run(6_000);
    assertThat(all).allMatch(link -> link.reports == 1);
    run(7_000);

    assertThat(all).allMatch(link -> link.reports == 3);
  }

  @ParameterizedTest
  @ValueSource(ints = {2_000, 5_000, 30_000})
  void partialBlockIsAwaitedForAsLongAgainAsTheOutageButNotForever(int outageMillis) {
    Link link = new Link("a");
    download(link, 1, 60_000);
    silenceAll();
    newRoundTripMillis = NEVER;
    run(outageMillis);

    newRoundTripMillis = 20;
    int before = newConnections;
    run(outageMillis + 1_000);
    assertThat(links).containsExactly(link);
    assertThat(newConnections - before).isOne();

    run(14_000);
    assertThat(links).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"500, 3000", "2000, 3000", "10000, 10000", "40000, 40000"})
  void partialBlockIsAwaitedForAsLongAsItHasTakenButAtLeastTheConnectTimeout(
      long taken, long awaited) {
    download(new Link("a"), 1, taken);

    assertThat(millisUntilDroppedAfterAnOutage()).isBetween(awaited - 500, awaited + 500);
  }

  @ParameterizedTest
  @CsvSource({"1, 20000", "2, 10000"})
  void earlierAttemptCountsOnlyForTheSameBlock(long secondBlock, long awaited) {
    download(new Link("a"), 1, 10_000);
    assertThat(millisUntilDroppedAfterAnOutage()).isLessThan(11_000);

    download(new Link("a"), secondBlock, 10_000);

    assertThat(millisUntilDroppedAfterAnOutage()).isBetween(awaited - 500, awaited + 2_000);
  }

  @Test
  void slowLinkCausesOneNewConnectionAndLosesNone() {
    newRoundTripMillis = 900;
    new Link("a");
    new Link("a");

    run(60_000);

    assertThat(links).hasSize(2);
    assertThat(newConnections).isOne();
  }
}
