// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.DataDigest;
import dev.hearsay.domain.message.Content.DataMessage;
import dev.hearsay.domain.message.Content.DataRequest;
import dev.hearsay.domain.message.Content.DataUpdate;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.testkit.memory.LinkCondition;
import dev.hearsay.testkit.memory.Passage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A member of the prefix tree lies: it names blocks that do not exist, brings wrong bytes, or asks
 * for everything. It is a healthy node whose messages are changed on their way.
 */
@Tag("slow")
class PrefixTreeLiarsTest extends PrefixTreeFixture {

  private static final long NOT_PUBLISHED = 1_000;

  private final List<SimulatedNode> honest = new ArrayList<>(organization());
  private final SimulatedNode publisher = honest.getFirst();
  private final SimulatedNode liar = honest.remove(1);
  private final SimulatedChannel channel = join(simulation.nodes());
  private final ScriptedMessages messages =
      new ScriptedMessages(simulation, SimulatedChannel.CHANNEL);

  /** Sends for each message of the liar what {@code lie} makes of it. */
  private void lie(Function<Content, List<GossipMessage>> lie) {
    lie(Duration.ZERO, lie);
  }

  /** The same, with a pause between the messages that replace one message. */
  private void lie(Duration pause, Function<Content, List<GossipMessage>> lie) {
    LinkCondition condition =
        new LinkCondition() {
          @Override
          public List<Passage> pass(Passage passage) {
            List<GossipMessage> sent = lie.apply(simulation.decode(passage.envelope()).content());
            return sent.isEmpty()
                ? List.of(passage)
                : IntStream.range(0, sent.size())
                    .mapToObj(i -> after(pause.multipliedBy(i), sent.get(i), passage))
                    .toList();
          }
        };
    honest.forEach(to -> simulation.network().impose(liar.name(), to.name(), condition, () -> {}));
  }

  private Passage after(Duration delay, GossipMessage message, Passage original) {
    Passage replaced = original.replacedBy(messages.unsigned(message));
    return delay.isZero() ? replaced : replaced.later(delay).outOfOrder();
  }

  /** To whom questions for blocks that do not exist are sent. */
  private List<String> askedForNothing() {
    List<String> asked = new ArrayList<>();
    simulation.listen(
        new SimulationListener() {
          @Override
          public void sent(SentMessage sent) {
            if (sent.content() instanceof DataRequest question
                && question
                    .digests()
                    .containsAll(ScriptedMessages.names(NOT_PUBLISHED, NOT_PUBLISHED))) {
              asked.add(sent.receiver());
            }
          }
        });
    return asked;
  }

  @Test
  void namesOfBlocksThatDoNotExistCostQuestionsToTheLiarOnly() {
    List<String> asked = askedForNothing();
    lie(content ->
        content instanceof DataDigest
            ? List.of(messages.digest(0, NOT_PUBLISHED, NOT_PUBLISHED))
            : List.of());

    publish(channel, publisher);

    assertThat(asked).isNotEmpty().containsOnly(liar.name());
    assertThat(slowestDelivery(honest)).isLessThan(PUSHED);
  }

  @Test
  void wrongBytesDelayOthersByAQuestionOrTwo() {
    lie(content ->
        switch (content) {
          case DataMessage block -> List.of(messages.invalidBlock(block.payload().number()));
          case DataUpdate answer when answer.nonce() == 0 ->
              List.of(messages.update(0, messages.invalidBlock(1)));
          default -> List.of();
        });

    publish(channel, publisher);

    assertThat(rejected(honest, Rejection.BAD_BLOCK)).isNotEmpty();
    assertThat(slowestDelivery(honest)).isBetween(PUSHED, ASKED_FOR);
  }

  @Test
  void whoeverAsksForEverythingGetsALimitedNumberOfBytesAndDelaysNobody() {
    blockBytes = 60 * 1024;
    // With a pause, because a block that is still being sent is not sent again anyway.
    lie(
        Duration.ofMillis(5),
        content ->
            content instanceof DataDigest
                ? Collections.nCopies(20, messages.request(0, 1, BLOCKS))
                : List.of());

    publish(channel, publisher);

    assertThat(rejected(honest, Rejection.OVERLOADED)).isNotEmpty();
    assertThat(slowestDelivery(honest)).isLessThan(PUSHED);
  }
}
