// SPDX-License-Identifier: Apache-2.0
package course;

import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.testkit.adversary.AdversaryContext;

/**
 * Heartbeats forged by a malicious member. Each method receives another node's genuine heartbeat
 * and returns the envelope that the attacker sends to a third node.
 */
public final class Forgery {

  private Forgery() {}

  /** Replays the genuine heartbeat. */
  public static Envelope repeated(AdversaryContext adversary, SignedMessage genuine) {
    return genuine.envelope();
  }

  /** Forges a heartbeat from a nonexistent peer. */
  public static Envelope invented(AdversaryContext adversary, SignedMessage genuine) {
    return genuine.envelope(); // TODO exercise 7
  }

  /** Forges a new heartbeat from the other node, using the attacker's certificate. */
  public static Envelope impersonated(AdversaryContext adversary, SignedMessage genuine) {
    return genuine.envelope(); // TODO exercise 7
  }

  /** Modifies the content of the genuine heartbeat but keeps its signature. */
  public static Envelope changed(AdversaryContext adversary, SignedMessage genuine) {
    return genuine.envelope(); // TODO exercise 7
  }
}
