// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.adversary;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.Randomness;
import java.util.List;
import java.util.Optional;

/** The information and actions available to an {@link AdversaryBehavior}. */
public interface AdversaryContext {

  /** Returns the adversary's identity. */
  ValidatedIdentity self();

  /** Returns the endpoint that the adversary advertises to other organizations. */
  Endpoint externalEndpoint();

  /** Returns the endpoint that the adversary advertises within its own organization. */
  Endpoint internalEndpoint();

  /** Returns the adversary's links to nodes, in the same order in every run. */
  List<PeerLink> links();

  /** Returns the channels of the adversary's organization. */
  List<ChannelId> channels();

  /** Returns the identities of all nodes, whether or not they are running. */
  List<ValidatedIdentity> nodes();

  /** Returns the timestamp that an honest member would use for its next message. */
  PeerTime nextTime();

  /** Returns the adversary's random stream. */
  Randomness randomness();

  /** Signs a message with the adversary's key, regardless of the message's claimed author. */
  Envelope sign(GossipMessage message);

  /** Encodes a message without a signature. */
  Envelope unsigned(GossipMessage message);

  /** Decodes an envelope, or returns empty if it cannot be decoded. */
  Optional<SignedMessage> decode(Envelope envelope);

  /**
   * Returns the adversary's heartbeat. The internal endpoint is included only for peers in the
   * adversary's own organization.
   */
  Envelope aliveMessage(PeerTime time, PeerLink to);

  /** Sends an envelope, or drops it if the link is full because the peer is not reading. */
  void send(PeerLink to, Envelope envelope);

  /** Sends an unsigned message. */
  default void send(PeerLink to, GossipMessage message) {
    send(to, unsigned(message));
  }

  /** Sends an envelope that violates the protocol, and counts the violation. */
  default void attack(PeerLink to, Envelope envelope) {
    send(to, envelope);
    countAttack();
  }

  /** Counts a protocol violation. */
  void countAttack();
}
