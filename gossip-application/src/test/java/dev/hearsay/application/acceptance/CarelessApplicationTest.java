// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.acceptance;

import static dev.hearsay.application.acceptance.RunningNodes.CHANNEL;
import static dev.hearsay.application.acceptance.RunningNodes.TIMEOUT;
import static dev.hearsay.application.acceptance.RunningNodes.addressOf;
import static dev.hearsay.application.acceptance.RunningNodes.awaitUntil;
import static dev.hearsay.application.acceptance.RunningNodes.done;
import static dev.hearsay.application.acceptance.RunningNodes.ofChannel;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.service.ChannelLog;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.IncomingMessage;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.application.service.Subscription;
import dev.hearsay.application.service.Topic;
import dev.hearsay.application.service.UnknownChannelException;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.port.GossipMetrics;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Calls every method of the service, and of the objects that it returns, in random order and with
 * {@link CarelessArguments}. The system property {@code careless.seeds} runs more seeds.
 */
@Timeout(300)
class CarelessApplicationTest {

  private static final int ROUNDS = 12;

  /** The types whose methods are called. A new method is found by reflection. */
  private static final List<Class<?>> API =
      List.of(GossipService.class, Subscription.class, IncomingMessage.class, GossipMetrics.class);

  /** These stages wait for a peer for as long as the caller asks, or for the node to stop. */
  private static final Set<String> UNBOUNDED = Set.of("sendByCriteria", "termination");

  private static final Content PRIVATE_DATA =
      new Content.PrivateDataMessage(
          new Content.PrivatePayload("c", "n", "t", Bytes.EMPTY, 1, Bytes.EMPTY));

  private record Call(Method method, CompletionStage<?> stage) {}

  @AutoClose private final RunningNodes nodes = new RunningNodes();
  private final CompletableFuture<GossipService> self = new CompletableFuture<>();
  private final List<Object> targets = new ArrayList<>();
  private final List<Call> calls = new ArrayList<>();
  private final Set<Method> called = new HashSet<>();

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("careless.seeds", 2));
  }

  private static List<Method> methods() {
    return API.stream()
        .flatMap(type -> Stream.of(type.getMethods()))
        .filter(method -> method.getDeclaringClass().getName().startsWith("dev.hearsay"))
        .filter(method -> !Modifier.isStatic(method.getModifiers()))
        .sorted(Comparator.comparing(Method::toString))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void noCallBreaksTheNode(long seed) throws InterruptedException {
    Random random = new Random(seed);
    RunningNode bob = nodes.start("bob");
    CarelessArguments arguments =
        new CarelessArguments(random, nodes, self::join, bob.selfMembershipInfo().pkiId());
    List<GossipMetrics> listeners =
        Stream.generate(() -> arguments.callback(GossipMetrics.class)).limit(3).toList();
    RunningNode alice = nodes.node("alice").listener(GossipMetrics.all(listeners)).start();
    self.complete(alice);
    targets.addAll(List.of(alice, alice.metrics()));
    callEverything(arguments, random);
    nodes.joinChannel();
    obtainMessages(alice, bob);

    Subscription<ChannelMessage> blocks = bob.accept(MessageFilter.blocksOf(CHANNEL));
    for (long round = 1; round <= ROUNDS; round++) {
      callEverything(arguments, random);
      provokeCallbacks(alice, bob, arguments, round);

      assertThat(alice.termination()).isNotDone();
      done(alice.limitStoredBlocks(Long.MAX_VALUE));
      done(alice.gossip(nodes.block(1 + round)));
      assertThat(blocks.poll(TIMEOUT)).as("block %s", 1 + round).isPresent();
    }
    assertStagesComplete(call -> !UNBOUNDED.contains(call.method().getName()));

    Thread closing = Thread.ofPlatform().daemon().start(alice::close);
    callEverything(arguments, random);
    closing.join();
    callEverything(arguments, random);

    assertStagesComplete(call -> true);
    assertThat(alice.termination()).isCompleted();
    assertThat(bob.termination()).isNotDone();
    assertThat(methods()).filteredOn(method -> !closesTheNode(method)).isSubsetOf(called);
  }

  /** Adds the objects that only a received message provides to the targets. */
  private void obtainMessages(RunningNode alice, RunningNode bob) throws InterruptedException {
    var _ = alice.leaveChan(CarelessArguments.PLAYGROUND);
    done(alice.joinChan(CarelessArguments.playground(0)));
    done(bob.joinChan(CarelessArguments.playground(0)));
    awaitUntil(() -> bob.peersOfChannel(CarelessArguments.PLAYGROUND).size() == 1);
    try (var direct =
        alice.acceptPassThrough(
            MessageFilter.<IncomingMessage>everything().saying(Content.PrivateDataMessage.class))) {
      done(bob.send(ofChannel(PRIVATE_DATA), addressOf(alice)));

      targets.add(direct.poll(TIMEOUT).orElseThrow());
    }
  }

  /** Sends messages that reach the careless subscriptions and ledgers. */
  private static void provokeCallbacks(
      RunningNode alice, RunningNode bob, CarelessArguments arguments, long round) {
    var _ = bob.gossip(arguments.block(1_000 + round));
    for (Content content : List.of(PRIVATE_DATA, new Content.RemoteStateRequest(20, 22))) {
      done(bob.send(CarelessArguments.inPlayground(content), addressOf(alice)));
    }
  }

  private void callEverything(CarelessArguments arguments, Random random) {
    List<Method> methods = new ArrayList<>(methods());
    methods.addAll(methods());
    methods.removeIf(CarelessApplicationTest::closesTheNode);
    Collections.shuffle(methods, random);
    for (Method method : methods) {
      List<Object> candidates =
          targets.stream().filter(method.getDeclaringClass()::isInstance).toList();
      if (!candidates.isEmpty()) {
        Object[] values = Stream.of(method.getGenericParameterTypes()).map(arguments::of).toArray();
        // Only an interrupt is sure to end a poll.
        if (random.nextInt(4) == 0 || method.getName().equals("poll")) {
          Thread.currentThread().interrupt();
        }
        call(method, candidates.get(random.nextInt(candidates.size())), values);
      }
    }
  }

  private static boolean closesTheNode(Method method) {
    return method.getName().equals("close") && method.getDeclaringClass() != Subscription.class;
  }

  private void call(Method method, Object target, Object[] values) {
    called.add(method);
    boolean mustReject = rejectsNull(method) && Arrays.asList(values).contains(null);
    try {
      Object result = method.invoke(target, values);
      assertThat(mustReject).as("%s accepted null", method).isFalse();
      if (result instanceof CompletionStage<?> stage) {
        calls.add(new Call(method, stage));
      } else if (result instanceof Subscription<?> subscription) {
        targets.add(subscription);
      } else if (result instanceof ChannelLog log) {
        log.close();
      } else if (result instanceof Topic topic) {
        topic.close();
      }
    } catch (InvocationTargetException failed) {
      assertExpected(method, failed.getTargetException(), mustReject);
    } catch (IllegalAccessException inaccessible) {
      throw new LinkageError("cannot call " + method, inaccessible);
    } finally {
      Thread.interrupted();
    }
  }

  /** A null acknowledgment means success, and most reports are only passed on to the listeners. */
  private static boolean rejectsNull(Method method) {
    return method.getDeclaringClass() == GossipMetrics.class
        ? method.getName().equals("on")
        : !method.getName().equals("acknowledge");
  }

  private static void assertExpected(Method method, Throwable thrown, boolean mustReject) {
    if (mustReject) {
      assertThat(thrown).as("%s", method).isInstanceOf(IllegalArgumentException.class);
      assertThat(method.getParameters())
          .as("%s: %s", method, thrown.getMessage())
          .anyMatch(
              parameter -> String.valueOf(thrown.getMessage()).startsWith(parameter.getName()));
    } else if (method.getName().equals("follow") && thrown instanceof IllegalStateException) {
      assertThat(thrown).hasMessageFindingMatch("already joined|has stopped");
    } else if (method.getName().equals("topic") && thrown instanceof IllegalStateException) {
      assertThat(thrown).hasMessage("the node has stopped");
    } else if (!(thrown instanceof CarelessArguments.Planted)) {
      assertThat(thrown)
          .as("%s", method)
          .isInstanceOfAny(
              IllegalArgumentException.class,
              UnknownChannelException.class,
              InterruptedException.class);
    }
  }

  private void assertStagesComplete(Predicate<Call> selected) {
    for (Call call : calls.stream().filter(selected).toList()) {
      assertThat(call.stage().handle((result, failure) -> true))
          .as("%s", call.method())
          .succeedsWithin(TIMEOUT);
    }
  }
}
