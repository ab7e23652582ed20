// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.trust;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.SignedMessage;

/**
 * A message to verify.
 *
 * @param message the message
 * @param claimed the peer that the message names as its author
 * @param signer the identity that must have signed the message
 */
public record MessageCheck(SignedMessage message, PkiId claimed, Signer signer) implements Check {

  /** The identity that must have signed a message. */
  public sealed interface Signer {
    /** An identity that has already been validated. */
    record Known(ValidatedIdentity identity) implements Signer {}

    /** An identity that is included in the message and must be validated first. */
    record Carried(PeerIdentity identity) implements Signer {}

    /** An identity whose signature must satisfy a channel's Readers policy. */
    record Reader(ValidatedIdentity identity, ChannelId channel) implements Signer {}
  }

  @Override
  public ChannelId policyOf() {
    return signer instanceof Signer.Reader reader ? reader.channel() : ChannelId.NONE;
  }

  @Override
  public boolean isRateLimited() {
    return true;
  }

  /**
   * Returns a copy of this check that validates the identity again. A check against a channel's
   * Readers policy is returned unchanged, because such a check always validates the identity.
   */
  MessageCheck withRevalidation() {
    return signer instanceof Signer.Known known
        ? new MessageCheck(message, claimed, new Signer.Carried(known.identity().identity()))
        : this;
  }
}
