// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.trust;

import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Secret;
import dev.hearsay.domain.message.SignedMessage;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A message whose signature has been verified. Instances are created only by {@link
 * MessageVerifier} and by the cache that holds the verifier's results, so code that receives an
 * instance does not need to verify the message again.
 */
public final class VerifiedMessage {

  private final SignedMessage signed;
  private final ValidatedIdentity author;
  private final @Nullable Secret secret;

  VerifiedMessage(SignedMessage signed, ValidatedIdentity author, @Nullable Secret secret) {
    this.signed = signed;
    this.author = author;
    this.secret = secret;
  }

  /** Returns the message and its bytes. */
  public SignedMessage signed() {
    return signed;
  }

  /** Returns the content of the message. */
  public Content content() {
    return signed.content();
  }

  /** Returns the original bytes. */
  public Envelope envelope() {
    return signed.envelope();
  }

  /** Returns the author who signed the message. */
  public ValidatedIdentity author() {
    return author;
  }

  /** Returns the secret, if there is one. Its signature has also been verified. */
  public Optional<Secret> secret() {
    return Optional.ofNullable(secret);
  }

  @Override
  public String toString() {
    return "Verified[" + signed + " by " + author.pkiId() + "]";
  }
}
