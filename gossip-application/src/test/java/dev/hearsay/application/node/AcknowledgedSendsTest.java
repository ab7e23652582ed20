// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.loop.SeededRandomness;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Output.Replied;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AcknowledgedSendsTest {

  private static final Now NOW = new Now(0, Instant.EPOCH);

  private final OutputLog recorded = new OutputLog();
  private final List<PeerAddress> asked = new ArrayList<>();
  private final List<PkiId> gone = new ArrayList<>();
  private long token;
  private boolean refuseAtOnce;
  private final AcknowledgedSends sends = new AcknowledgedSends(new SeededRandomness(7), recorded);

  private void ask(PeerAddress target, long given, Now now) {
    asked.add(target);
    token = given;
    if (refuseAtOnce) {
      sends.acknowledged(given, "unreachable");
    }
  }

  @Test
  void numberOfAskedPeersIsLimited() {
    begin(5, 3, 1);

    assertThat(asked).hasSize(3).doesNotHaveDuplicates();
  }

  @Test
  void reportIsSentWithTheLastRequiredAcknowledgement() {
    begin(3, 3, 2);
    sends.acknowledged(token, "");
    assertThat(recorded.replies()).isEmpty();
    sends.acknowledged(token, "");

    assertThat(recorded.replies()).containsExactly(report(2));
  }

  @Test
  void lateAcknowledgementsAreIgnored() {
    begin(3, 3, 1);
    sends.acknowledged(token, "");
    sends.acknowledged(token, "");
    sends.acknowledged(token, "timed out");

    assertThat(recorded.replies()).containsExactly(report(1));
  }

  @Test
  void failuresAreCountedByTheirText() {
    begin(3, 3, 3);
    sends.acknowledged(token, "timed out");
    sends.acknowledged(token, "no room");
    sends.acknowledged(token, "timed out");

    assertThat(recorded.replies()).containsExactly(report(0, "no room", 1, "timed out", 2));
  }

  @Test
  void allAnswersAreAwaitedIfNoAcknowledgementIsRequired() {
    begin(2, 2, 0);
    sends.acknowledged(token, "timed out");
    assertThat(recorded.replies()).isEmpty();
    sends.acknowledged(token, "");

    assertThat(recorded.replies()).containsExactly(report(1, "timed out", 1));
  }

  @Test
  void withoutCandidatesTheReportIsEmpty() {
    begin(0, 3, 0);

    assertThat(recorded.replies()).containsExactly(report(0));
  }

  @Test
  void immediateFailuresAreCounted() {
    refuseAtOnce = true;
    begin(3, 3, 1);

    assertThat(asked).hasSize(3);
    assertThat(recorded.replies()).containsExactly(report(0, "unreachable", 3));
  }

  @Test
  void candidateThatIsNoLongerEligibleIsNotAsked() {
    gone.add(new PkiId(Bytes.utf8("peer0")));
    begin(2, 2, 1);

    assertThat(asked).extracting(PeerAddress::peer).containsExactly(new PkiId(Bytes.utf8("peer1")));
  }

  @Test
  void nothingIsSentIfTooFewCandidatesAreEligible() {
    gone.add(new PkiId(Bytes.utf8("peer0")));
    begin(2, 2, 2);

    assertThat(asked).isEmpty();
    assertThat(recorded.replies()).containsExactly(new Replied(9, new Reply.TooFewPeers(1)));
  }

  private void begin(int candidates, int maxPeers, int minAck) {
    List<PeerAddress> addresses =
        IntStream.range(0, candidates)
            .mapToObj(i -> new PeerAddress(new PkiId(Bytes.utf8("peer" + i)), Endpoint.NONE))
            .toList();
    sends.begin(
        9,
        new Command.SendByCriteria(
            GossipMessage.of(new Content.Empty()),
            0,
            addresses,
            ChannelId.NONE,
            maxPeers,
            minAck,
            Duration.ofSeconds(1)),
        peer -> !gone.contains(peer),
        this::ask,
        NOW);
  }

  private static Replied report(int successes, Object... failures) {
    TreeMap<String, Integer> counts = new TreeMap<>();
    for (int i = 0; i < failures.length; i += 2) {
      counts.put((String) failures[i], (Integer) failures[i + 1]);
    }
    return new Replied(9, new Reply.Acked(new AckReport(successes, counts)));
  }
}
