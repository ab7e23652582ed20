// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.testkit.simulation.SentMessage;
import dev.hearsay.testkit.simulation.Simulation;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/**
 * Checks that each heartbeat or StateInfo that a node forwards, either as a separate message or
 * inside a response, is byte-for-byte identical to a message that the original author sent.
 *
 * <p>The invariant remembers each node's last {@value #REMEMBERED} heartbeats and StateInfo
 * messages. Older messages are neither checked nor treated as violations, because a node that was
 * paused may legitimately forward very old ones. A message is also skipped if the invariant has not
 * recorded any message of that kind from the same author, as is the case when the author is an
 * adversary.
 */
final class OnlyVerifiedIsRelayed extends Invariant {

  static final int REMEMBERED = 512;

  private final Simulation simulation;
  private final Map<PkiId, SentStatements> alive = new HashMap<>();
  private final Map<PkiId, SentStatements> stateInfos = new HashMap<>();

  /** The most recent messages of one kind that an author has sent. */
  private static final class SentStatements {
    private final SequencedMap<Envelope.Key, PeerTime> times = new LinkedHashMap<>();
    private PeerTime forgotten = new PeerTime(0, 0);

    void add(Envelope.Key statement, PeerTime time) {
      times.put(statement, time);
      if (times.size() > REMEMBERED) {
        forgotten = times.pollFirstEntry().getValue();
      }
    }

    boolean mayContain(Envelope.Key statement, PeerTime time) {
      return !time.isAfter(forgotten) || times.containsKey(statement);
    }
  }

  OnlyVerifiedIsRelayed(Simulation simulation, ViolationReporter reporter) {
    super("only verified messages are forwarded", reporter);
    this.simulation = simulation;
  }

  @Override
  public void sent(SentMessage sent) {
    check(sent, sent.message());
  }

  private void check(SentMessage sent, SignedMessage message) {
    switch (message.content()) {
      case Content.AliveMessage(var member, PeerTime time, var _) ->
          check(sent, message.envelope().key(), member.pkiId(), time, alive);
      case Content.StateInfo state ->
          check(sent, message.envelope().key(), state.pkiId(), state.time(), stateInfos);
      case Content.MembershipRequest request -> checkAll(sent, List.of(request.selfInformation()));
      case Content.MembershipResponse response -> {
        checkAll(sent, response.alive());
        checkAll(sent, response.dead());
      }
      case Content.StateInfoSnapshot snapshot -> checkAll(sent, snapshot.elements());
      case Content _ -> {}
    }
  }

  private void checkAll(SentMessage sent, List<Envelope> elements) {
    elements.forEach(element -> check(sent, simulation.decode(element)));
  }

  private void check(
      SentMessage sent,
      Envelope.Key statement,
      PkiId author,
      PeerTime time,
      Map<PkiId, SentStatements> statements) {
    if (author.equals(sent.sender().pkiId())) {
      statements.computeIfAbsent(author, _ -> new SentStatements()).add(statement, time);
      return;
    }
    SentStatements ofAuthor = statements.get(author);
    if (ofAuthor != null && !ofAuthor.mayContain(statement, time)) {
      report(sent, "a message that " + author + " never sent");
    }
  }
}
