// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import dev.hearsay.bootstrap.it.SigningPeer;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.AliveMessage;
import dev.hearsay.domain.message.Content.PeerIdentityMessage;
import dev.hearsay.domain.message.Content.StateInfo;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.SignedMessage;

/** Finds the author of a message inside another message. */
final class MessageAuthor {
  private MessageAuthor() {}

  static PkiId of(Envelope envelope) {
    return switch (SigningPeer.CODEC.decode(envelope)) {
      case Decoded.Value<SignedMessage>(SignedMessage message) -> of(message);
      case Decoded.Failed<SignedMessage> failed -> throw new AssertionError(failed.toString());
    };
  }

  private static PkiId of(SignedMessage message) {
    return switch (message.content()) {
      case AliveMessage alive -> alive.membership().pkiId();
      case StateInfo info -> info.pkiId();
      case PeerIdentityMessage identity -> identity.pkiId();
      default -> throw new AssertionError("no author in " + message);
    };
  }
}
