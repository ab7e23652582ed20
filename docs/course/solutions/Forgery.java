// SPDX-License-Identifier: Apache-2.0
package course;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.AliveMessage;
import dev.hearsay.domain.message.Content.Member;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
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
    PkiId nobody = new PkiId(Bytes.wrap(new byte[PkiId.LENGTH]));
    Member member = new Member(adversary.externalEndpoint(), Bytes.EMPTY, nobody);
    return adversary.sign(
        GossipMessage.of(new AliveMessage(member, adversary.nextTime(), PeerIdentity.NONE)));
  }

  /** Forges a new heartbeat from the other node, using the attacker's certificate. */
  public static Envelope impersonated(AdversaryContext adversary, SignedMessage genuine) {
    return adversary.sign(later(genuine, adversary.self().identity()));
  }

  /** Modifies the content of the genuine heartbeat but keeps its signature. */
  public static Envelope changed(AdversaryContext adversary, SignedMessage genuine) {
    Envelope changed = adversary.unsigned(later(genuine, PeerIdentity.NONE));
    return Envelope.signed(changed.payload(), genuine.envelope().signature());
  }

  /** Returns a newer heartbeat from the same node, so that it is not rejected as stale. */
  private static GossipMessage later(SignedMessage genuine, PeerIdentity certificate) {
    AliveMessage heartbeat = (AliveMessage) genuine.content();
    PeerTime time = heartbeat.time();
    PeerTime later = new PeerTime(time.incarnation(), time.sequence() + 1_000);
    return GossipMessage.of(new AliveMessage(heartbeat.membership(), later, certificate));
  }
}
