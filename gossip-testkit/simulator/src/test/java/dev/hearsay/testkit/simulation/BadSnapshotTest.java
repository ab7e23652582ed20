// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.ORG1;
import static dev.hearsay.testkit.simulation.Networks.blocksAt;
import static dev.hearsay.testkit.simulation.Networks.peersOf;
import static dev.hearsay.testkit.simulation.ScriptedMessages.tagged;
import static dev.hearsay.testkit.simulation.ScriptedMessages.withWrongSignature;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.Tag;
import java.util.Arrays;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Invalid elements in a StateInfo snapshot are rejected, and the valid one after them is accepted.
 */
class BadSnapshotTest extends SimulatedChannelFixture {

  private final ScriptedPeer bystander = peer("bystander", ORG1);
  private final PkiId self = idOf(mallory);
  private final ScriptedMessages elsewhere =
      new ScriptedMessages(simulation, ChannelId.of("elsewhere"));
  private int answered;

  /** The node requests StateInfos only from members that are alive. */
  @BeforeEach
  void allAreMembers() {
    bystander.connect(target);
    sendAlive(bystander);
    sendAlive(mallory);
    sendAlive(foreignPeer);
  }

  static Stream<Arguments> elements() {
    return Stream.of(
        row(
            "not decodable",
            Rejection.MALFORMED_MESSAGE,
            t -> Envelope.unsigned(Bytes.hex("ffffffff"))),
        row("a block", Rejection.UNEXPECTED_ELEMENT, t -> t.messages.unsigned(t.messages.block(1))),
        row(
            "no timestamp",
            Rejection.MISSING_PART,
            t -> t.mallory.sign(t.messages.stateInfoWithoutTimestamp(t.self))),
        row(
            "illegal tag",
            Rejection.ILLEGAL_TAG,
            t -> t.mallory.sign(tagged(Tag.EMPTY, t.messages.stateInfo(t.self))).envelope()),
        row(
            "MAC of another channel",
            Rejection.BAD_CHANNEL_MAC,
            t -> t.mallory.sign(t.elsewhere.stateInfo(t.self)).envelope()),
        row(
            "wrong signature",
            Rejection.READERS_RULE_NOT_MET,
            t -> withWrongSignature(t.stateInfoOf(t.mallory))),
        row(
            "unknown member",
            Rejection.UNKNOWN_MEMBER,
            t -> t.stateInfoOf(t.peer("unknown", ORG1))),
        row("outside the channel", Rejection.NOT_IN_CHANNEL, t -> t.stateInfoOf(t.foreignPeer)));
  }

  private static Arguments row(
      String name, Rejection reason, Function<BadSnapshotTest, Envelope> element) {
    return argumentSet(name, reason, element);
  }

  @ParameterizedTest
  @MethodSource("elements")
  void invalidElementIsRejected(Rejection reason, Function<BadSnapshotTest, Envelope> element) {
    respondWithValidOneAfter(element.apply(this));

    assertRejected(mallory, reason);
    assertThat(peersOf(target)).contains(idOf(bystander)).doesNotContain(self, idOf(foreignPeer));
    assertThat(blocksAt(target)).isEmpty();
  }

  @Test
  void elementThatIsNotNewerIsRejected() {
    sendSigned(mallory, messages.stateInfo(self, 5, 1));

    respondWithValidOneAfter(mallory.sign(messages.stateInfo(self, 4, 1)).envelope());

    assertRejected(mallory, Rejection.STALE_STATE_INFO);
    assertThat(peersOf(target)).contains(idOf(bystander));
  }

  @Test
  void unsolicitedSnapshotIsRejected() {
    awaitRequest();
    mallory.send(messages.snapshot());

    mallory.send(messages.snapshot(stateInfoOf(bystander)));
    assertRejected(mallory, Rejection.UNSOLICITED);
    assertThat(peersOf(target)).doesNotContain(idOf(bystander));
    respondWithValidOneAfter();

    assertThat(peersOf(target)).contains(idOf(bystander));
  }

  @Test
  void stateInfoRequestsAreAnsweredAtALimitedRate() {
    for (int i = 0; i < 100; i++) {
      mallory.send(messages.stateInfoRequest(self));
    }

    assertThat(mallory.received(Content.StateInfoSnapshot.class)).hasSizeBetween(2, 20);
    assertThat(rejections(target, self))
        .hasSize(100 - mallory.received(Content.StateInfoSnapshot.class).size())
        .containsOnly(Rejection.OVERLOADED);
    assertThat(mallory.isConnected()).isTrue();
  }

  /** Waits for the next request, and responds with these elements and a valid one. */
  private void respondWithValidOneAfter(Envelope... bad) {
    awaitRequest();
    Envelope[] elements = Arrays.copyOf(bad, bad.length + 1);
    elements[bad.length] = stateInfoOf(bystander);
    mallory.send(messages.snapshot(elements));
  }

  private void awaitRequest() {
    await(() -> mallory.received(Content.StateInfoPullRequest.class).size() > answered);
    answered++;
  }

  private Envelope stateInfoOf(ScriptedPeer author) {
    return author.sign(messages.stateInfo(idOf(author))).envelope();
  }
}
