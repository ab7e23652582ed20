// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.map;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.message.Rejection;
import dev.hearsay.http.map.Observation;
import dev.hearsay.http.map.Observation.Heard;
import dev.hearsay.http.map.Observation.Queued;
import dev.hearsay.http.map.Observation.Refused;
import dev.hearsay.http.map.Observation.Sent;
import dev.hearsay.testkit.memory.Traffic;
import dev.hearsay.testkit.scenario.InteractiveNetwork;
import dev.hearsay.testkit.scenario.Script;
import dev.hearsay.wire.ProtobufCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MessageObserverTest {
  private final List<Observation> observations = new ArrayList<>();

  private InteractiveNetwork run(String script, int seconds) {
    InteractiveNetwork network = new InteractiveNetwork(Script.parse(script), new ProtobufCodec());
    SimulationObserver observer = new SimulationObserver(network.simulation(), observations::add);
    MessageObserver messages = new MessageObserver(network.simulation(), observer);
    network.simulation().listen(observer);
    network.simulation().listen(messages);
    network.simulation().listen(new TimeoutObserver(observer));
    network.onLoss(messages::lost);
    network.start();
    network.run(Duration.ofSeconds(seconds));
    return network;
  }

  private <T extends Observation.Subject> Stream<T> subjects(Class<T> type) {
    return observations.stream().map(Observation::subject).filter(type::isInstance).map(type::cast);
  }

  @Test
  void everyMessageIsSeenOnceWithItsArrival() {
    InteractiveNetwork network = run("seed=3", 4);

    long written =
        network.simulation().network().traffic().stream().mapToLong(Traffic::messages).sum();
    assertThat(subjects(Sent.class).map(Sent::id).distinct()).hasSize((int) written);
    assertThat(observations)
        .filteredOn(observation -> observation.subject() instanceof Sent)
        .allSatisfy(observation ->
            assertThat(((Sent) observation.subject()).arrival() - observation.millis())
                .as("latency in ms")
                .isBetween(0.0, 81.0));
    assertThat(subjects(Sent.class).map(Sent::kind).collect(Collectors.toSet()))
        .contains("heartbeat", "state info", "request", "other");
  }

  /** At some of these times, periodic messages arrive together with the forged one. */
  @ParameterizedTest
  @ValueSource(ints = {3, 4, 8, 10})
  void refusalNamesTheForgedMessage(int second) {
    run("seed=1&%ss=forge:org1-peer5".formatted(second), second + 1);

    Set<Long> forged =
        subjects(Sent.class)
            .filter(sent -> sent.content().containsValue("forged.example:7051"))
            .map(Sent::id)
            .collect(Collectors.toSet());
    assertThat(forged).hasSize(7);
    assertThat(
            subjects(Refused.class)
                .filter(refused -> refused.reason() == Rejection.BAD_SIGNATURE)
                .map(Refused::message))
        .containsExactlyInAnyOrderElementsOf(forged);
  }

  @Test
  void messageOnALimitedUplinkIsQueuedAndArrivesAfterItsUpload() {
    run("0s=nodes:2&0s=bandwidth:1&0s=size:32&3s=publish:org1-peer0", 4);

    Queued queued =
        subjects(Queued.class).filter(one -> one.kind().equals("block")).findFirst().orElseThrow();
    // Uploading 32 KiB at 1 Mbit/s takes 262 ms, and the latency is 20 to 80 ms.
    assertThat(subjects(Sent.class).filter(sent -> sent.id() == queued.id()))
        .singleElement()
        .satisfies(sent -> assertThat(sent.arrival()).isBetween(3_282.0, 3_400.0));
  }

  @Test
  void lossOnALimitedUplinkIsAttributedToTheMessageThatWasLost() {
    run("0s=nodes:2&0s=bandwidth:1&0s=size:32&3s=publish:org1-peer0&3.1s=loss:100", 4);

    assertThat(subjects(Sent.class).filter(sent -> sent.kind().equals("block")))
        .isNotEmpty()
        .allMatch(Sent::lost);
  }

  @Test
  void partsAndPulledCopiesSpecifyTheirBlock() {
    run(
        "0s=nodes:3&0s=size:64&2s=publish:org1-peer0&3s=size:1&3s=loss:100&3s=publish:org1-peer0&3.5s=loss:0",
        20);

    assertThat(subjects(Sent.class).map(Sent::content))
        .anySatisfy(content -> assertThat(content).containsKey("part").containsEntry("block", "1"))
        .anySatisfy(content -> assertThat(content).containsEntry("blocks", "2"));
  }

  @Test
  void timeoutRestartsWithEachHeartbeatUntilItsAuthorFreezes() {
    InteractiveNetwork network = run("0s=nodes:2&0s=heartbeat:1s&4.5s=pause:org1-peer1", 8);

    Heard heard = new Heard(network.simulation().node("org1-peer1").pkiId());
    assertThat(observations)
        .filteredOn(
            observation -> observation.subject().equals(heard) && observation.millis() >= 2_000)
        .map(observation -> observation.millis() / 1_000)
        .containsExactly(2L, 3L, 4L);
  }

  @Test
  @Tag("slow")
  void observersDoNotChangeTheRun() {
    String script = "0s=nodes:3&0s=bandwidth:5&2s=publish:org1-peer0";
    InteractiveNetwork unobserved =
        new InteractiveNetwork(Script.parse(script), new ProtobufCodec());
    unobserved.start();
    unobserved.run(Duration.ofSeconds(6));

    assertThat(run(script, 6).simulation().traceHash())
        .isEqualTo(unobserved.simulation().traceHash());
  }

  @Test
  void lostMessagesAreMarked() {
    run("seed=7&3s=loss:100&3.1s=publish:org1-peer0", 4);

    assertThat(subjects(Sent.class).filter(sent -> sent.kind().equals("block")))
        .isNotEmpty()
        .allMatch(Sent::lost);
  }
}
