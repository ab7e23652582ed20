// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.howto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.node.TopicReport;
import dev.hearsay.application.service.Await;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.NoAnswerException;
import dev.hearsay.application.service.Topic;
import dev.hearsay.application.service.UnknownChannelException;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.ValidatedIdentity;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The promises of {@link Topic}, on nodes with their own threads. */
@Timeout(300)
class TopicTest {
  private static final OrgId ORG = new OrgId("Org1MSP");
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Bytes KEY = Bytes.utf8("key");
  private static final Bytes LARGEST = Bytes.wrap(new byte[64 << 10]);
  private static final Bytes TOO_LARGE = Bytes.wrap(new byte[(64 << 10) + 1]);

  @AutoClose private final MemoryNodes nodes = new MemoryNodes();
  private final GossipService first = start("a");
  private final GossipService second = start("b");
  private final Topic topic = open(first, "cache", key -> key);

  private GossipService start(String name) {
    GossipService node = nodes.start(name, ORG);
    node.connect(new Seed.Bootstrap(Endpoint.of("a", 7051)));
    return node;
  }

  /** Opens a topic in which one function handles both events and questions. */
  private static Topic open(GossipService node, String name, UnaryOperator<Bytes> handler) {
    return node.topic(
        ChannelId.NONE,
        name,
        (_, event) -> {
          var _ = handler.apply(event);
        },
        (_, question) -> handler.apply(question));
  }

  private ValidatedIdentity member() throws Exception {
    return topic.awaitMembers(1, TIMEOUT).getFirst();
  }

  @Test
  void burstLosesNothingAndLeavesTheMetadataAlone() throws Exception {
    List<Bytes> received = new CopyOnWriteArrayList<>();
    var _ = second.topic(ChannelId.NONE, "cache", (_, key) -> received.add(key), (_, key) -> key);
    ValidatedIdentity member = member();
    List<Bytes> events = IntStream.range(0, 2_000).mapToObj(i -> Bytes.utf8("" + i)).toList();

    for (var report : events.stream().map(topic::broadcast).toList()) {
      assertThat(Await.result(report, TIMEOUT).recipients()).containsExactly(member);
    }

    assertThat(received).isEqualTo(events);
    assertThat(second.selfMembershipInfo().metadata()).isEqualTo(Bytes.EMPTY);
  }

  @Test
  void questionReachesOnlyTheNamedMemberAndNamesItsSender() throws Exception {
    List<Bytes> elsewhere = new CopyOnWriteArrayList<>();
    var _ = second.topic(ChannelId.NONE, "cache", (_, _) -> {}, (from, _) -> from.pkiId().value());
    ValidatedIdentity member = member();
    var _ =
        open(
            start("c"),
            "cache",
            key -> {
              elsewhere.add(key);
              return key;
            });
    assertThat(topic.awaitMembers(2, TIMEOUT)).hasSize(2).contains(member);

    Bytes answer = Await.result(topic.ask(member, KEY, ChronoUnit.FOREVER.getDuration()), TIMEOUT);

    assertThat(answer).isEqualTo(first.selfMembershipInfo().pkiId().value());
    assertThat(elsewhere).isEmpty();
    assertThat(Await.result(topic.askAll(KEY, TIMEOUT), TIMEOUT).answers().values())
        .containsExactlyInAnyOrder(answer, KEY);
  }

  @Test
  void handlerThatThrowsOrAnswersTooMuchFailsOnlyThatMessage() throws Exception {
    var _ =
        open(
            second,
            "cache",
            key ->
                switch (key.toUtf8()) {
                  case "throw" -> throw new IllegalStateException("secret");
                  case "much" -> TOO_LARGE;
                  default -> key;
                });
    ValidatedIdentity member = member();

    for (String key : List.of("throw", "much")) {
      assertThatThrownBy(() -> Await.result(topic.ask(member, Bytes.utf8(key), TIMEOUT), TIMEOUT))
          .isInstanceOf(NoAnswerException.class)
          .hasMessageEndingWith("in topic 'cache': the handler has failed");
    }
    assertThat(Await.result(topic.broadcast(Bytes.utf8("throw")), TIMEOUT).failures()).hasSize(1);
    assertThat(Await.result(topic.ask(member, LARGEST, TIMEOUT), TIMEOUT)).isEqualTo(LARGEST);
  }

  @Test
  void blockedHandlerHoldsUpNeitherAnotherTopicNorClosing() throws Exception {
    CompletableFuture<Void> entered = new CompletableFuture<>();
    CompletableFuture<Bytes> released = new CompletableFuture<>();
    Topic blocked =
        open(
            second,
            "cache",
            _ -> {
              entered.complete(null);
              return released.join();
            });
    var _ = open(second, "other", key -> key);
    ValidatedIdentity member = member();
    var unanswered = topic.askAll(KEY, TIMEOUT);
    Await.result(entered, TIMEOUT);

    Topic other = open(first, "other", key -> key);
    assertThat(Await.result(other.ask(member, KEY, TIMEOUT), TIMEOUT)).isEqualTo(KEY);
    blocked.close();

    TopicReport report = Await.result(unanswered, TIMEOUT);
    assertThat(report.failures()).containsEntry(member, "the topic has been closed");
    assertThatThrownBy(() -> Await.result(topic.ask(member, KEY, TIMEOUT), TIMEOUT))
        .hasMessageEndingWith("it is not a member");
    assertThatIllegalStateException().isThrownBy(() -> blocked.broadcast(KEY));

    var _ = open(second, "cache", key -> key);
    released.complete(Bytes.utf8("stale"));
    assertThat(Await.result(topic.ask(member(), KEY, TIMEOUT), TIMEOUT)).isEqualTo(KEY);
  }

  @Test
  void handlersThatSendDuringABurstDoNotWaitForEachOther() throws Exception {
    Queue<CompletionStage<TopicReport>> reports = new ConcurrentLinkedQueue<>();
    Map<GossipService, Topic> games = new ConcurrentHashMap<>();
    for (GossipService node : List.of(first, second)) {
      UnaryOperator<Bytes> replying =
          event -> {
            if (event.equals(KEY)) {
              reports.add(Objects.requireNonNull(games.get(node)).broadcast(Bytes.EMPTY));
            }
            return event;
          };
      games.put(node, open(node, "game", replying));
    }
    for (Topic game : games.values()) {
      var _ = game.awaitMembers(1, TIMEOUT);
    }

    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Topic game : games.values()) {
        threads.execute(
            () -> IntStream.range(0, 1_000).forEach(_ -> reports.add(game.broadcast(KEY))));
      }
    }

    for (var next = reports.poll(); next != null; next = reports.poll()) {
      assertThat(Await.result(next, TIMEOUT).recipients()).hasSize(1);
    }
  }

  @Test
  void fullQueueOfQuestionsBlocksOnlyQuestionsUntilTheTopicIsClosed() throws Exception {
    CompletableFuture<Bytes> released = new CompletableFuture<>();
    var _ = open(second, "cache", _ -> released.join());
    var _ = member();
    var unanswered = IntStream.range(0, 256).mapToObj(_ -> topic.askAll(KEY, TIMEOUT)).toList();
    FutureTask<?> blocked = new FutureTask<>(() -> topic.askAll(KEY, TIMEOUT));
    Thread caller = Thread.ofPlatform().start(blocked);
    await().until(() -> caller.getState() == Thread.State.WAITING || blocked.isDone());

    var _ = topic.broadcast(KEY);
    topic.close();

    assertThatThrownBy(blocked::get).hasMessageEndingWith("topic 'cache' is closed");
    released.complete(KEY);
    assertThat(Await.result(unanswered.getFirst(), TIMEOUT).recipients()).hasSize(1);
  }

  @Test
  void waitForMembersSaysHowManyThereAre() throws Exception {
    assertThat(topic.awaitMembers(0, Duration.ZERO)).isEmpty();
    assertThatThrownBy(() -> topic.awaitMembers(1, Duration.ZERO))
        .isInstanceOf(TimeoutException.class)
        .hasMessage("only 0 of 1 members have topic 'cache'");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a b", "é", "a\n"})
  void nameMustBePlain(String name) {
    assertThatIllegalArgumentException().isThrownBy(() -> open(first, name, key -> key));
  }

  @Test
  void misuseIsRejectedOnTheCallersThread() {
    assertThatIllegalArgumentException().isThrownBy(() -> topic.broadcast(TOO_LARGE));
    assertThatIllegalArgumentException().isThrownBy(() -> topic.askAll(TOO_LARGE, TIMEOUT));
    assertThatIllegalArgumentException().isThrownBy(() -> topic.askAll(KEY, Duration.ZERO));
    assertThatIllegalStateException().isThrownBy(() -> open(first, "cache", key -> key));
    assertThatThrownBy(() -> first.topic(ChannelId.of("x"), "x", (_, _) -> {}, (_, key) -> key))
        .isInstanceOf(UnknownChannelException.class);
    first.close();
    assertThatIllegalStateException().isThrownBy(() -> open(first, "late", key -> key));
    assertThatIllegalStateException().isThrownBy(() -> topic.awaitMembers(1, TIMEOUT));
  }
}
