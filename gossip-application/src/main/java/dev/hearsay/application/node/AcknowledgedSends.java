// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.time.Now;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Sends a message to several random peers, counts their acknowledgments, and reports the result
 * once. Owned by the node loop.
 */
final class AcknowledgedSends {

  /** Sends the message to one peer and waits for its acknowledgment. */
  @FunctionalInterface
  interface Sender {
    void sendAcked(PeerAddress target, long token, Now now);
  }

  private final Randomness randomness;
  private final Consumer<Output> outputs;
  private final Map<Long, Sending> running = new HashMap<>();
  private long lastToken;

  AcknowledgedSends(Randomness randomness, Consumer<Output> outputs) {
    this.randomness = randomness;
    this.outputs = outputs;
  }

  /** Sends the message to those of its candidates that are still eligible. */
  void begin(
      long ticket,
      Command.SendByCriteria command,
      Predicate<PkiId> isEligible,
      Sender sender,
      Now now) {
    List<PeerAddress> candidates =
        command.candidates().stream().filter(each -> isEligible.test(each.peer())).toList();
    if (candidates.size() < command.minAck()) {
      outputs.accept(new Output.Replied(ticket, new Reply.TooFewPeers(candidates.size())));
      return;
    }
    List<PeerAddress> targets =
        randomness.choose(candidates, command.maxPeers(), candidate -> true);
    long token = newToken();
    if (targets.isEmpty()) {
      outputs.accept(new Output.Replied(ticket, new Reply.Acked(AckReport.NOBODY)));
      return;
    }
    running.put(token, new Sending(ticket, targets.size(), command.minAck()));
    for (PeerAddress target : targets) {
      sender.sendAcked(target, token, now);
    }
  }

  /** Returns a token that no other acknowledged send of this node has. */
  long newToken() {
    return ++lastToken;
  }

  /** Counts an acknowledgment or an error. Does nothing if the result has already been reported. */
  void acknowledged(long token, String error) {
    Sending sending = running.get(token);
    if (sending == null) {
      return;
    }
    sending.count(error);
    if (sending.isComplete()) {
      running.remove(token);
      outputs.accept(new Output.Replied(sending.ticket, new Reply.Acked(sending.report())));
    }
  }

  /** The acknowledgment counts for one message. */
  private static final class Sending {
    private final long ticket;
    private final int minAck;
    private int missing;
    private int successes;
    private final TreeMap<String, Integer> failures = new TreeMap<>();

    Sending(long ticket, int asked, int minAck) {
      this.ticket = ticket;
      this.missing = asked;
      this.minAck = minAck;
    }

    void count(String error) {
      missing--;
      if (error.isEmpty()) {
        successes++;
      } else {
        failures.merge(error, 1, Integer::sum);
      }
    }

    boolean isComplete() {
      return missing == 0 || (minAck > 0 && successes == minAck);
    }

    AckReport report() {
      return new AckReport(successes, failures);
    }
  }
}
