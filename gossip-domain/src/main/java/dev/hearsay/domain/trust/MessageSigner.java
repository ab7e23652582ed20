// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.trust;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Secret;
import dev.hearsay.domain.message.SecretEnvelope;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.SigningService;
import java.util.Optional;

/**
 * A signer that encodes and signs this node's messages. It is stateless and is called outside the
 * node loop.
 *
 * <p>Signing may throw a {@link dev.hearsay.domain.port.SigningException}.
 */
public final class MessageSigner {

  /**
   * The offload lane for signing jobs. Running all of them in one lane ensures that only one thread
   * uses the key at a time.
   */
  public static final String LANE = "signing";

  private final SigningService crypto;
  private final MessageCodec codec;

  /** Creates a signer that uses this node's key. */
  public MessageSigner(SigningService crypto, MessageCodec codec) {
    this.crypto = crypto;
    this.codec = codec;
  }

  /** Encodes and signs {@code draft}. The secret, if present, is signed separately. */
  public SignedMessage sign(GossipMessage draft, Optional<Secret> secret) {
    return signWith(secret.map(this::signSecret), draft);
  }

  /** Encodes and signs {@code draft}, and attaches an already signed secret. */
  public SignedMessage signWith(Optional<SecretEnvelope> signedSecret, GossipMessage draft) {
    Bytes payload = codec.encode(draft);
    Envelope envelope = Envelope.signed(payload, crypto.sign(payload));
    return new SignedMessage(signedSecret.map(envelope::withSecret).orElse(envelope), draft);
  }

  /** Encodes and signs a secret. The result can be reused until the secret changes. */
  public SecretEnvelope signSecret(Secret secret) {
    Bytes payload = codec.encodeSecret(secret);
    return new SecretEnvelope(payload, crypto.sign(payload));
  }
}
