// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.recording;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.node.Input;
import dev.hearsay.application.node.NodeEnvironment;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.node.Output;
import dev.hearsay.application.node.Reply;
import dev.hearsay.domain.block.BlockEvent;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.SecretEnvelope;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.Offload;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Different effects have different fingerprints, and answers are kept in order. */
class StepObserverTest {

  private static final LinkId LINK = LinkId.inbound(1);
  private static final LinkId OTHER_LINK = LinkId.outbound(1);
  private static final Endpoint HERE = Endpoint.of("here", 1);
  private static final Endpoint THERE = Endpoint.of("there", 1);
  private static final ChannelId TRADE = ChannelId.of("trade");
  private static final ValidatedIdentity IDENTITY =
      new ValidatedIdentity(
          new PkiId(Bytes.wrap(new byte[PkiId.LENGTH])),
          PeerIdentity.NONE,
          new OrgId("Org1MSP"),
          Instant.MAX);

  /** An effect of a node; no two of them are the same. */
  private interface Effect extends BiConsumer<NodePorts, NodeEnvironment> {}

  private static List<Effect> allEffects() {
    List<Effect> all = new ArrayList<>();
    all.add((ports, environment) -> {});
    addLinks(all);
    addWrites(all);
    addJobsAndTimers(all);
    addEventsAndReplies(all);
    return all;
  }

  private static void addLinks(List<Effect> all) {
    for (LinkId link : List.of(LINK, OTHER_LINK)) {
      all.add((ports, environment) -> ports.comm().dial(link, HERE));
      all.add((ports, environment) -> ports.comm().dial(link, THERE));
      all.add((ports, environment) -> ports.comm().request(link, 1));
      all.add((ports, environment) -> ports.comm().request(link, 2));
      all.add((ports, environment) -> ports.comm().finish(link));
      all.add((ports, environment) -> ports.comm().abort(link, "why"));
      all.add((ports, environment) -> ports.comm().abort(link, "because"));
    }
    all.add((ports, environment) -> ports.comm().ping(1, HERE));
    all.add((ports, environment) -> ports.comm().ping(2, HERE));
    all.add((ports, environment) -> ports.comm().ping(1, THERE));
  }

  private static List<Envelope> envelopes() {
    Bytes one = Bytes.hex("01");
    Bytes two = Bytes.hex("02");
    Envelope envelope = Envelope.signed(one, one);
    return List.of(
        envelope,
        Envelope.signed(two, one),
        Envelope.signed(one, two),
        Envelope.unsigned(one),
        envelope.withSecret(new SecretEnvelope(one, one)),
        envelope.withSecret(new SecretEnvelope(two, one)),
        envelope.withSecret(new SecretEnvelope(one, two)));
  }

  private static void addWrites(List<Effect> all) {
    for (Envelope envelope : envelopes()) {
      all.add((ports, environment) -> ports.comm().write(LINK, envelope));
      all.add((ports, environment) -> ports.comm().write(OTHER_LINK, envelope));
      SignedMessage message = new SignedMessage(envelope, GossipMessage.of(new Content.Empty()));
      ConnectionInfo from = new ConnectionInfo(LINK, IDENTITY, envelope, "here");
      all.add(reply(new Output.Delivered(1, new ChannelMessage(TRADE, message))));
      all.add(reply(new Output.Delivered(2, new ChannelMessage(TRADE, message))));
      all.add(reply(new Output.PassedThrough(1, new ReceivedMessage(message, from))));
    }
  }

  private static Effect reply(Output output) {
    return (ports, environment) -> environment.replies().accept(output);
  }

  private static void addJobsAndTimers(List<Effect> all) {
    Input.TimerDue due = new Input.IntroductionDue();
    all.add((ports, environment) -> environment.timers().schedule(Duration.ofNanos(1), due));
    all.add((ports, environment) -> environment.timers().schedule(Duration.ofNanos(2), due));
    all.add((ports, environment) ->
        environment.timers().schedule(Duration.ofNanos(1), new Input.SubscriberDue(1)));
    all.add((ports, environment) -> environment.offload().submit("lane", () -> due));
    all.add((ports, environment) -> environment.offload().submit("other lane", () -> due));
  }

  private static void addEventsAndReplies(List<Effect> all) {
    all.add((ports, environment) -> ports.metrics().on(new GossipEvent.ChannelLeft(TRADE)));
    all.add((ports, environment) -> ports.metrics().on(new GossipEvent.SignaturesChecked(1)));
    List.<Output>of(
            new Output.Replied(1, new Reply.Done()),
            new Output.Replied(2, new Reply.Done()),
            new Output.Replied(1, new Reply.TooManyWaiting(1)),
            new Output.OfBlocks(1, TRADE, new BlockEvent.Withdrawn(new BlockRange(1, 2))),
            new Output.OfBlocks(1, TRADE, new BlockEvent.Skipped(new BlockRange(2, 3))),
            new Output.OfBlocks(1, TRADE, new BlockEvent.Skipped(new BlockRange(2, 4))),
            new Output.Lagging(1),
            new Output.Lagging(2))
        .forEach(output -> all.add(reply(output)));
  }

  @Test
  void differentEffectsHaveDifferentFingerprints() {
    List<Effect> all = allEffects();

    assertThat(all.stream().map(StepObserverTest::fingerprintOf)).doesNotHaveDuplicates();
    assertThat(all.stream().map(StepObserverTest::fingerprintOf).toList())
        .isEqualTo(all.stream().map(StepObserverTest::fingerprintOf).toList());
  }

  private static long fingerprintOf(Effect effect) {
    StepObserver observer = newObserver();
    effect.accept(ports(observer, 1), environment(observer, 1));
    return observer.endStep("").fingerprint();
  }

  @Test
  void answersAreKeptInTheirOrder() {
    StepObserver observer = newObserver();
    NodeEnvironment environment = observer.environment(answering(7L, 1L, 5L).environment());

    assertThat(environment.randomness().nextLong()).isEqualTo(7);
    assertThat(environment.randomness().fork("peers").nextInt(2)).isEqualTo(1);
    assertThat(environment.randomness().fork("nonces").nextLong()).isEqualTo(5);

    assertThat(observer.endStep("").answers()).containsExactly(7L, 1L, 5L);
    assertThat(observer.endStep("").answers()).isEmpty();
  }

  @Test
  void aWriteIsAnsweredByWhetherTheLinkTakesMore() {
    for (long answer = 0; answer <= 1; answer++) {
      StepObserver observer = newObserver();

      boolean more = ports(observer, answer).comm().write(LINK, envelopes().getFirst());

      assertThat(more).isEqualTo(answer == 1);
      assertThat(observer.endStep("").answers()).containsExactly(answer);
    }
  }

  @Test
  void shortJobsStayShort() {
    List<String> jobs = new ArrayList<>();
    Offload<Input> offload =
        new Offload<>() {
          @Override
          public void submit(Object lane, Supplier<? extends Input> job) {
            jobs.add("long job of " + lane);
          }

          @Override
          public void submitShort(Object lane, Supplier<? extends Input> job) {
            jobs.add("short job of " + lane);
          }
        };
    NodeEnvironment plain = answering().environment();
    NodeEnvironment observed =
        newObserver()
            .environment(
                new NodeEnvironment(offload, plain.timers(), plain.randomness(), plain.replies()));

    observed.offload().submit("a", () -> new Input.IntroductionDue());
    observed.offload().submitShort("b", () -> new Input.IntroductionDue());

    assertThat(jobs).containsExactly("long job of a", "short job of b");
  }

  @Test
  void aFingerprintIncludesTheStepsBefore() {
    StepObserver one = newObserver();
    StepObserver other = newObserver();
    ports(one, 1).comm().finish(LINK);
    ports(other, 1).comm().finish(OTHER_LINK);

    assertThat(one.endStep("").fingerprint()).isNotEqualTo(other.endStep("").fingerprint());
    assertThat(one.endStep("").fingerprint()).isNotEqualTo(other.endStep("").fingerprint());
  }

  @Test
  void nothingIsNotedAfterTheObserverStopped() {
    StepObserver observer = newObserver();
    NodePorts ports = ports(observer, 1);
    observer.stop();
    long silence = observer.endStep("").fingerprint();

    assertThat(ports.comm().write(LINK, envelopes().getFirst())).isTrue();

    assertThat(observer.endStep("").answers()).isEmpty();
    assertThat(newObserver().endStep("").fingerprint()).isEqualTo(silence);
  }

  private static StepObserver newObserver() {
    return new StepObserver(codec());
  }

  private static NodePorts ports(StepObserver observer, long answer) {
    return observer.ports(answering(answer).ports(IDENTITY, IDENTITY.org(), codec()));
  }

  private static NodeEnvironment environment(StepObserver observer, long answer) {
    return observer.environment(answering(answer).environment());
  }

  private static ReplayEnvironment answering(Long... answers) {
    ReplayEnvironment environment = new ReplayEnvironment();
    environment.beginStep(List.of(answers));
    return environment;
  }

  /** Nothing is encoded here. */
  private static MessageCodec codec() {
    return (MessageCodec)
        Proxy.newProxyInstance(
            MessageCodec.class.getClassLoader(),
            new Class<?>[] {MessageCodec.class},
            (proxy, method, arguments) -> {
              throw new AssertionError(method);
            });
  }
}
