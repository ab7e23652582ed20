// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.ORG1;
import static dev.hearsay.testkit.simulation.Networks.ORG2;
import static dev.hearsay.testkit.simulation.SimulatedChannel.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Interest;
import dev.hearsay.application.node.Output;
import dev.hearsay.application.node.Reply;
import dev.hearsay.application.node.TopicMessage;
import dev.hearsay.application.node.TopicMessage.Kind;
import dev.hearsay.application.node.TopicMessage.Name;
import dev.hearsay.application.node.TopicReport;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.ForwardingCryptoService;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests who gets a topic's events and questions, and when. */
final class TopicsTest {
  private static final Name NEWS = new Name(CHANNEL, "news");
  private static final Name LOCAL = new Name(ChannelId.NONE, "news");
  private static final Bytes TEXT = Bytes.utf8("text");
  private static final Duration MOMENT = Duration.ofMillis(200);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration LONG = Duration.ofMinutes(10);

  /** The number of incomplete calls at which {@code Topic} blocks its caller. */
  private static final int MAX_INCOMPLETE = 256;

  /** Three nodes of one organization, of which the first one sends, and one of another. */
  private static final class Network implements SimulationListener {
    final Simulation simulation;
    final SimulatedNode sender;
    final SimulatedNode second;
    final SimulatedNode third;
    final SimulatedNode foreigner;
    final SimulatedChannel channel;
    final List<String> recipientsOfPrivateData = new ArrayList<>();
    private final Map<String, Handler> handlers = new HashMap<>();
    private boolean isThirdRevoked;

    Network(long seed) {
      simulation = Networks.empty(seed);
      sender = simulation.add("sender", ORG1);
      second = simulation.add("second", ORG1);
      third = simulation.add("third", ORG1);
      foreigner = simulation.add("foreigner", ORG2);
      Stream.of(sender, second, foreigner).forEach(this::obeyRevocation);
      simulation.nodes().forEach(SimulatedNode::start);
      simulation.bootstrap(second, sender);
      simulation.bootstrap(third, sender);
      channel = SimulatedChannel.form(simulation, simulation.nodes(), LONG);
      simulation.listen(this);
    }

    private void obeyRevocation(SimulatedNode node) {
      node.wrapCrypto(crypto ->
          new ForwardingCryptoService(crypto) {
            @Override
            public boolean verifyByChannel(
                ChannelId name, PeerIdentity author, Bytes signature, Bytes message) {
              return !(isThirdRevoked && author.equals(third.identity().identity()))
                  && super.verifyByChannel(name, author, signature, message);
            }
          });
    }

    /** The revoked node ignores the update, so only the others protect the topic. */
    void revokeThird() {
      isThirdRevoked = true;
      Stream.of(sender, second, foreigner)
          .forEach(node -> node.command(new Command.JoinChannel(channel.config(2))));
    }

    Handler open(SimulatedNode node, Name topic) {
      Handler handler = new Handler(node, 100 + handlers.size());
      handlers.put(node.name() + handler.subscription, handler);
      node.command(new Command.OpenTopic(handler.subscription, topic));
      return handler;
    }

    /** Lets the heartbeats that advertise topics spread. */
    void settle() {
      simulation.run(Duration.ofSeconds(2));
    }

    @Override
    public void told(SimulatedNode node, Output output) {
      if (output instanceof Output.ToTopic in) {
        Objects.requireNonNull(handlers.get(node.name() + in.subscription())).add(in);
      }
    }

    @Override
    public void sent(SentMessage message) {
      if (message.content() instanceof Content.PrivateDataMessage) {
        recipientsOfPrivateData.add(message.receiver());
      }
    }

    long send(SimulatedNode from, Name topic, Kind kind, Bytes data, Duration timeout) {
      var message = new TopicMessage(kind, topic, data);
      return from.command(new Command.SendToTopic(message, PkiId.NONE, timeout));
    }

    TopicReport report(SimulatedNode from, long ticket, Duration limit) {
      assertThat(simulation.runUntil(() -> from.replies().to(ticket).isPresent(), limit))
          .isPresent();
      return ((Reply.Reported) from.replies().to(ticket).orElseThrow()).report();
    }

    TopicReport exchange(SimulatedNode from, Name topic, Kind kind) {
      return report(from, send(from, topic, kind, TEXT, TIMEOUT), MOMENT);
    }

    /**
     * Sends as fast as {@code Topic} allows, and returns the tickets once the last call is made.
     */
    List<Long> burst(Kind kind, int count, int bytes) {
      List<Long> tickets = new ArrayList<>();
      List<Long> incomplete = new ArrayList<>();
      for (int index = 0; index < count; index++) {
        while (incomplete.size() == MAX_INCOMPLETE) {
          simulation.run(Duration.ofMillis(2));
          incomplete.removeIf(ticket -> sender.replies().to(ticket).isPresent());
        }
        Bytes data = Bytes.utf8(("%" + bytes + "s").formatted(index));
        tickets.add(send(sender, NEWS, kind, data, TIMEOUT));
        incomplete.add(tickets.getLast());
      }
      return tickets;
    }

    /** An application's handler, which answers each question with the question. */
    final class Handler {
      final SimulatedNode node;
      final long subscription;
      final List<Output.ToTopic> handled = new ArrayList<>();
      Duration delay = Duration.ZERO;
      boolean fails;
      private final Queue<Output.ToTopic> unhandled = new ArrayDeque<>();

      Handler(SimulatedNode node, long subscription) {
        this.node = node;
        this.subscription = subscription;
      }

      private void add(Output.ToTopic message) {
        unhandled.add(message);
        if (unhandled.size() == 1) {
          simulation.plan(delay, this::finishOldest);
        }
      }

      private void finishOldest() {
        handled.add(unhandled.remove());
        node.command(new Command.Handled(subscription, handled.getLast().message().data(), fails));
        if (!unhandled.isEmpty()) {
          simulation.plan(delay, this::finishOldest);
        }
      }

      List<Integer> numbers() {
        return handled.stream()
            .map(each -> Integer.valueOf(each.message().data().toUtf8().strip()))
            .toList();
      }
    }
  }

  private static List<ValidatedIdentity> identities(SimulatedNode... nodes) {
    return Stream.of(nodes).map(SimulatedNode::identity).toList();
  }

  private static List<Integer> upTo(int count) {
    return IntStream.range(0, count).boxed().toList();
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT", "QUESTION"})
  void channelsTopicCrossesOrganizationsAndTheOtherKindDoesNot(Kind kind) {
    Network net = new Network(1);
    var abroad = net.open(net.foreigner, NEWS);
    var localAbroad = net.open(net.foreigner, LOCAL);
    Stream.of(NEWS, LOCAL).forEach(topic -> net.open(net.second, topic));
    net.settle();

    TopicReport inChannel = net.exchange(net.sender, NEWS, kind);
    TopicReport inOrganization = net.exchange(net.sender, LOCAL, kind);

    Bytes answer = kind == Kind.EVENT ? Bytes.EMPTY : TEXT;
    assertThat(inChannel.answers())
        .isEqualTo(Map.of(net.second.identity(), answer, net.foreigner.identity(), answer));
    assertThat(inOrganization.recipients()).containsExactly(net.second.identity());
    assertThat(abroad.handled).extracting(Output.ToTopic::from).isEqualTo(identities(net.sender));
    assertThat(localAbroad.handled).isEmpty();
    assertThat(inOrganization.failures()).isEmpty();
  }

  @Test
  void replyReachesASenderWhoseHeartbeatDoesNotAdvertiseTopicsYet() {
    Network net = new Network(1);
    net.open(net.second, NEWS);
    net.settle();
    var _ =
        net.sender.discardOutbound(sent ->
            !(net.simulation.decode(sent).content() instanceof Content.PrivateDataMessage
                || net.simulation.decode(sent).content() instanceof Content.Acknowledgement));
    net.open(net.sender, NEWS);
    assertThat(net.exchange(net.second, NEWS, Kind.EVENT).recipients()).isEmpty();

    net.exchange(net.sender, NEWS, Kind.EVENT);

    assertThat(net.exchange(net.second, NEWS, Kind.EVENT).recipients())
        .containsExactly(net.sender.identity());
  }

  @Test
  void nodeWithoutTopicsGetsNothingAndNodeWithoutThisTopicIsNoFailure() {
    Network net = new Network(1);
    net.open(net.second, new Name(CHANNEL, "other"));
    net.second.command(new Command.SubscribePassThrough(7, Interest.EVERYTHING));
    net.settle();

    assertThat(net.exchange(net.sender, NEWS, Kind.EVENT))
        .isEqualTo(new TopicReport(Map.of(), Map.of()));
    assertThat(net.recipientsOfPrivateData).containsExactly("second");
    assertThat(net.second.replies().passedThrough())
        .noneMatch(message -> message.content() instanceof Content.PrivateDataMessage);

    Duration began = net.simulation.elapsed();
    net.report(net.sender, net.burst(Kind.EVENT, 1_000, 10).getLast(), LONG);
    assertThat(net.simulation.elapsed().minus(began)).isLessThan(Duration.ofMillis(500));
  }

  @ParameterizedTest
  @CsvSource({"hearsay/event, 4, NOT_ELIGIBLE", "hearsay/question, 65537, OVERSIZED_MESSAGE"})
  void forgedMessageOfAnotherOrganizationIsRejected(String kind, int bytes, Rejection reason) {
    Network net = new Network(1);
    var handler = net.open(net.sender, LOCAL);
    var payload =
        new Content.PrivatePayload(kind, "news", "", Bytes.wrap(new byte[bytes]), 0, Bytes.EMPTY);
    var message = GossipMessage.of(new Content.PrivateDataMessage(payload));
    var target = new PeerAddress(net.sender.pkiId(), net.sender.self().externalEndpoint());
    int earlier = Networks.rejections(net.sender).size();

    net.foreigner.command(
        new Command.Send(
            ChannelId.NONE,
            net.simulation.unsigned(message).envelope(),
            Lane.BLOCKS,
            List.of(target)));
    net.simulation.run(MOMENT);

    assertThat(handler.handled).isEmpty();
    assertThat(Networks.rejections(net.sender).stream().skip(earlier)).contains(reason);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 3, 10, 100, 15_000})
  void revokedPeerNeitherGetsNorSendsMessages(int millisAfterUpdate) {
    Network net = new Network(millisAfterUpdate);
    var honest = net.open(net.second, NEWS);
    var revoked = net.open(net.third, NEWS);
    net.settle();

    net.revokeThird();
    net.simulation.run(Duration.ofMillis(millisAfterUpdate));
    TopicReport report = net.exchange(net.sender, NEWS, Kind.EVENT);
    TopicReport ofRevoked = net.exchange(net.third, NEWS, Kind.QUESTION);

    assertThat(report.recipients()).containsExactly(net.second.identity());
    assertThat(revoked.handled).isEmpty();
    assertThat(ofRevoked.answers()).isEmpty();
    assertThat(honest.handled).extracting(Output.ToTopic::from).isEqualTo(identities(net.sender));
  }

  @Test
  void revocationStopsWaitingEventsAndUnfinishedAnswers() {
    Network net = new Network(1);
    net.open(net.second, NEWS).delay = Duration.ofSeconds(1);
    var revoked = net.open(net.third, NEWS);
    revoked.delay = Duration.ofMillis(500);
    net.settle();
    long question = net.send(net.third, NEWS, Kind.QUESTION, TEXT, TIMEOUT);
    long last = net.burst(Kind.EVENT, 60, 10).getLast();
    net.simulation.run(MOMENT);
    net.recipientsOfPrivateData.clear();

    net.revokeThird();

    assertThat(net.report(net.third, question, LONG).answers()).isEmpty();
    assertThat(net.report(net.sender, last, LONG).failures())
        .containsOnlyKeys(net.third.identity());
    assertThat(net.recipientsOfPrivateData).doesNotContain("third");
  }

  @ParameterizedTest
  @CsvSource({"1, 2000, 10, 0", "2, 1000, 10, 7", "3, 400, 65536, 0", "4, 60, 100, 4000"})
  void burstWaitsForTheSlowestHandlerAndLosesNothing(int seed, int count, int bytes, int millis) {
    Network net = new Network(seed);
    var slow = net.open(net.second, NEWS);
    var fast = net.open(net.foreigner, NEWS);
    slow.delay = Duration.ofMillis(millis);
    net.settle();

    for (long ticket : net.burst(Kind.EVENT, count, bytes)) {
      assertThat(net.report(net.sender, ticket, LONG).recipients()).hasSize(2);
    }

    assertThat(slow.numbers()).isEqualTo(upTo(count));
    assertThat(fast.numbers()).isEqualTo(upTo(count));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4, 8})
  void burstsInSeveralTopicsLeaveRoomForBlocks(int topics) {
    Network net = new Network(topics);
    List<Name> names = upTo(topics).stream().map(each -> new Name(CHANNEL, "t" + each)).toList();
    names.forEach(name -> net.open(net.second, name));
    net.settle();
    net.simulation.limitUplink(net.sender, 5_000_000);
    Bytes large = Bytes.wrap(new byte[TopicMessage.MAX_BYTES]);
    List<Long> tickets = new ArrayList<>();

    for (int index = 0; index < 40 * topics; index++) {
      tickets.add(net.send(net.sender, names.get(index % topics), Kind.EVENT, large, TIMEOUT));
    }
    upTo(20).forEach(index -> net.sender.command(new Command.Gossip(net.channel.block(index + 1))));

    for (long ticket : tickets) {
      assertThat(net.report(net.sender, ticket, LONG).recipients()).hasSize(1);
    }
    assertThat(Networks.rejections(net.sender)).doesNotContain(Rejection.LANE_FULL);
    assertThat(Networks.blocksAt(net.second)).hasSize(20);
  }

  @ParameterizedTest
  @CsvSource({"1, 65536", "10, 65536", "30, 10"})
  void responsesWaitForRoomOnASlowUplink(int topics, int bytes) {
    Network net = new Network(topics);
    List<Name> names = upTo(topics).stream().map(each -> new Name(CHANNEL, "t" + each)).toList();
    names.forEach(name -> net.open(net.second, name));
    net.open(net.second, NEWS);
    net.settle();
    net.simulation.limitUplink(net.second, 10_000_000);
    Bytes large = Bytes.wrap(new byte[TopicMessage.MAX_BYTES]);
    Bytes data = Bytes.wrap(new byte[bytes]);
    List<Long> tickets = new ArrayList<>();

    upTo(32).forEach(_ -> tickets.add(net.send(net.sender, NEWS, Kind.QUESTION, large, LONG)));
    for (int index = 0; index < 40 * topics; index++) {
      Kind kind = bytes == 10 ? Kind.EVENT : Kind.QUESTION;
      tickets.add(net.send(net.sender, names.get(index % topics), kind, data, LONG));
    }

    for (long ticket : tickets) {
      assertThat(net.report(net.sender, ticket, LONG).recipients()).hasSize(1);
    }
  }

  @Test
  void nodeThatHasLeftTheChannelIsNoFailure() {
    Network net = new Network(1);
    net.open(net.second, NEWS);
    net.settle();

    net.second.command(new Command.LeaveChannel(CHANNEL));

    assertThat(net.exchange(net.sender, NEWS, Kind.EVENT).failures()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"1, EVENT, true", "2, EVENT, false", "3, QUESTION, true", "4, QUESTION, false"})
  void frozenMemberDelaysTheOthersOnce(int seed, Kind kind, boolean isWholeProcess) {
    Network net = new Network(seed);
    var healthy = net.open(net.second, NEWS);
    var frozen = net.open(net.third, NEWS);
    net.settle();
    Runnable resume = isWholeProcess ? net.third.pause() : () -> frozen.delay = Duration.ZERO;
    frozen.delay = isWholeProcess ? Duration.ZERO : Duration.ofSeconds(10);
    Duration began = net.simulation.elapsed();

    TopicReport last = net.report(net.sender, net.burst(kind, 1_500, 10).getLast(), LONG);

    assertThat(net.simulation.elapsed().minus(began)).isLessThan(TIMEOUT.plusSeconds(1));
    assertThat(healthy.numbers()).isEqualTo(upTo(1_500));
    assertThat(last.failures()).containsOnlyKeys(net.third.identity());

    resume.run();
    net.simulation.run(Duration.ofSeconds(10));
    assertThat(frozen.numbers()).doesNotHaveDuplicates();
    assertThat(net.exchange(net.sender, NEWS, kind).recipients()).hasSize(2);
  }

  @Test
  void slowAnswerArrivesWithinItsTimeoutAndOtherTopicsDoNotWait() {
    Network net = new Network(1);
    net.open(net.second, NEWS).delay = Duration.ofSeconds(20);
    net.open(net.second, LOCAL);
    net.settle();
    long patient = net.send(net.sender, NEWS, Kind.QUESTION, TEXT, Duration.ofSeconds(21));
    long hasty = net.send(net.sender, NEWS, Kind.QUESTION, TEXT, Duration.ofMillis(100));

    assertThat(net.report(net.sender, hasty, MOMENT).failures()).containsValue("timed out");
    net.simulation.run(Duration.ofSeconds(10));
    assertThat(net.exchange(net.sender, LOCAL, Kind.EVENT).recipients()).hasSize(1);
    assertThat(net.report(net.sender, patient, LONG).answers()).containsValue(TEXT);
  }

  @Test
  void failedHandlerClosedTopicAndKilledNodeAreReportedAtOnce() {
    Network net = new Network(1);
    net.open(net.second, NEWS).fails = true;
    var closing = net.open(net.third, NEWS);
    closing.delay = LONG;
    net.open(net.foreigner, NEWS).delay = LONG;
    net.settle();
    long ticket = net.send(net.sender, NEWS, Kind.QUESTION, TEXT, LONG);
    net.simulation.run(MOMENT);

    net.third.command(new Command.Unsubscribe(closing.subscription));
    net.foreigner.kill();

    assertThat(net.report(net.sender, ticket, MOMENT).failures())
        .containsEntry(net.second.identity(), "the handler has failed")
        .containsEntry(net.third.identity(), "the topic has been closed")
        .containsKey(net.foreigner.identity());
  }
}
