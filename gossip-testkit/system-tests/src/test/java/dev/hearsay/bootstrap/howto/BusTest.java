// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.howto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.node.AckReport;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.Await;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.NotEnoughAcksException;
import dev.hearsay.application.service.SendCriteria;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.message.Content.PrivateDataMessage;
import dev.hearsay.domain.message.Content.PrivatePayload;
import dev.hearsay.domain.message.GossipMessage;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application's own copy of {@link Bus} keeps working. */
@Timeout(300)
class BusTest {
  private static final OrgId ORG = new OrgId("Org1MSP");
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Bytes KEY = Bytes.utf8("key");

  @AutoClose private final MemoryNodes nodes = new MemoryNodes();
  private final GossipService first = start("a", ORG);
  private final List<Bytes> received = new CopyOnWriteArrayList<>();
  private final Bus bus = new Bus(first, "cache", received::add, key -> key);

  private GossipService start(String name, OrgId org) {
    GossipService node = nodes.start(name, org, NodeSettings.defaults(), _ -> {});
    node.connect(new Seed.Anchor(Endpoint.of("a", 7051), ORG));
    return node;
  }

  private NetworkMember awaitInstances(int count) {
    await().atMost(TIMEOUT).until(() -> bus.instances().size() == count);
    return bus.instances().getFirst();
  }

  @Test
  void eventWithoutOtherInstancesReachesNobody() throws Exception {
    assertThat(Await.result(bus.broadcast(KEY), TIMEOUT)).isEqualTo(AckReport.NOBODY);
    assertThat(received).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 2_000})
  void burstIsHandledAtMostOnceAndEveryLossIsReported(int count) throws Exception {
    List<Bytes> atB = new CopyOnWriteArrayList<>();
    List<Bytes> atC = new CopyOnWriteArrayList<>();
    new Bus(start("b", ORG), "cache", atB::add, key -> key);
    new Bus(start("c", ORG), "cache", atC::add, key -> key);
    awaitInstances(2);

    var reports =
        IntStream.range(0, count).mapToObj(i -> bus.broadcast(Bytes.utf8("" + i))).toList();

    for (int i = 0; i < count; i++) {
      AckReport report = Await.result(reports.get(i), TIMEOUT);
      if (report.failures().isEmpty() || i < 100) {
        assertThat(report.successes()).isEqualTo(2);
        assertThat(atB.contains(Bytes.utf8("" + i)) && atC.contains(Bytes.utf8("" + i))).isTrue();
      }
    }
    assertThat(List.of(atB, atC)).allSatisfy(events -> assertThat(events).doesNotHaveDuplicates());
  }

  @Test
  void concurrentQuestionsGetTheirOwnAnswers() throws Exception {
    new Bus(start("b", ORG), "cache", _ -> {}, key -> Bytes.utf8("value " + key.toUtf8()));
    NetworkMember other = awaitInstances(1);

    var answers = IntStream.range(0, 50).mapToObj(i -> bus.ask(other, Bytes.utf8("" + i))).toList();

    for (int i = 0; i < answers.size(); i++) {
      assertThat(Await.result(answers.get(i), TIMEOUT).toUtf8()).isEqualTo("value " + i);
    }
  }

  @Test
  void callbackMayWaitForAnotherAnswer() throws Exception {
    new Bus(start("b", ORG), "cache", _ -> {}, key -> key);
    NetworkMember other = awaitInstances(1);

    for (int i = 0; i < 500; i++) { // The answer and the acknowledgment race.
      var second =
          bus.ask(other, KEY).thenApply(key -> bus.ask(other, key).toCompletableFuture().join());
      assertThat(Await.result(second, TIMEOUT)).isEqualTo(KEY);
    }
  }

  @Test
  void questionFailsIfItsNodeDiesBeforeItAnswers() {
    new Bus(
        start("b", ORG),
        "cache",
        _ -> {},
        key -> {
          nodes.network.separate("a", "b");
          return key;
        });

    var answer = bus.ask(awaitInstances(1), KEY);

    assertThatThrownBy(() -> Await.result(answer, TIMEOUT))
        .isInstanceOf(NotEnoughAcksException.class);
  }

  @Test
  void questionFailsIfItsHandlerThrows() {
    new Bus(
        start("b", ORG),
        "cache",
        _ -> {},
        _ -> {
          throw new IllegalStateException("the database is down");
        });

    var answer = bus.ask(awaitInstances(1), KEY);

    assertThatThrownBy(() -> Await.result(answer, TIMEOUT))
        .hasMessageContaining("the question handler failed");
  }

  @Test
  void otherOrganizationNeitherReceivesNorSendsEventsWhateverItsMetadata() throws Exception {
    OrgId other = new OrgId("Org2MSP");
    ChannelConfig shared = nodes.authority.newChannel(ChannelId.of("mychannel"), ORG, other);
    Await.result(first.joinChan(shared), TIMEOUT);
    GossipService foreigner = start("foreigner", other);
    foreigner.updateMetadata(Bytes.utf8("cache"));
    foreigner.joinChan(shared);
    await()
        .atMost(TIMEOUT)
        .until(() ->
            !foreigner.peers().isEmpty()
                && first.peers().stream().anyMatch(peer -> !peer.metadata().isEmpty()));
    var event =
        new PrivateDataMessage(new PrivatePayload("event", "cache", "", KEY, 0, Bytes.EMPTY));

    var sent =
        foreigner.sendByCriteria(
            GossipMessage.of(event), SendCriteria.of(Duration.ofSeconds(2), 0, 1));

    assertThat(Await.result(sent, TIMEOUT).successes()).isZero();
    assertThat(received).isEmpty();
    assertThat(Await.result(bus.broadcast(KEY), TIMEOUT)).isEqualTo(AckReport.NOBODY);
  }
}
