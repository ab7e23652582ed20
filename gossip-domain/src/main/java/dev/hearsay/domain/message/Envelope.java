// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.message;

import dev.hearsay.domain.id.Bytes;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A serialized message and its signature, exactly as they were received or created.
 *
 * <p>Envelopes are stored, forwarded and pulled without re-encoding the payload, because
 * re-encoding would break the signature of a message that has unknown fields. The secret can be
 * removed without affecting the rest of the envelope.
 */
public final class Envelope {

  private final Bytes payload;
  private final Bytes signature;
  private final @Nullable SecretEnvelope secret;
  private final int weight;
  private int hash;

  /**
   * This envelope without its secret. The copy is created lazily and then cached, because it is
   * sent to many peers.
   */
  private @Nullable Envelope cachedWithoutSecret;

  private Envelope(Bytes payload, Bytes signature, @Nullable SecretEnvelope secret) {
    this.payload = payload;
    this.signature = signature;
    this.secret = secret;
    this.weight = weigh(payload, signature, secret);
  }

  private static int weigh(Bytes payload, Bytes signature, @Nullable SecretEnvelope secret) {
    int outer = payload.length() + signature.length();
    return secret == null ? outer : outer + secret.payload().length() + secret.signature().length();
  }

  /**
   * Creates an envelope without a signature. Point-to-point messages are unsigned, because the
   * connection authenticates the sender.
   */
  public static Envelope unsigned(Bytes payload) {
    return new Envelope(payload, Bytes.EMPTY, null);
  }

  /** Creates an envelope with a signature over its payload. */
  public static Envelope signed(Bytes payload, Bytes signature) {
    return new Envelope(payload, signature, null);
  }

  /** Returns a copy of this envelope with the given secret. */
  public Envelope withSecret(SecretEnvelope addition) {
    return new Envelope(payload, signature, addition);
  }

  /** Returns this envelope without its secret, for sending to other organizations. */
  public Envelope withoutSecret() {
    if (secret == null) {
      return this;
    }
    Envelope known = cachedWithoutSecret;
    if (known == null) {
      known = new Envelope(payload, signature, null);
      cachedWithoutSecret = known;
    }
    return known;
  }

  /**
   * Returns an equal envelope that does not retain larger backing arrays, for long-term storage.
   * Returns this object if it is already compact.
   */
  @SuppressWarnings("ReferenceEquality") // compact() returns the same object if it copies nothing.
  public Envelope compact() {
    Bytes ownPayload = payload.compact();
    Bytes ownSignature = signature.compact();
    SecretEnvelope ownSecret = secret == null ? null : secret.compact();
    return ownPayload == payload && ownSignature == signature && ownSecret == secret
        ? this
        : new Envelope(ownPayload, ownSignature, ownSecret);
  }

  /** Returns the serialized message, which is the data that the signature covers. */
  public Bytes payload() {
    return payload;
  }

  /** Returns the signature over the payload, which is empty for an unsigned message. */
  public Bytes signature() {
    return signature;
  }

  /** Returns the secret, if there is one. */
  public Optional<SecretEnvelope> secret() {
    return Optional.ofNullable(secret);
  }

  /**
   * Returns the size that counts toward queue limits: the total bytes of the payload, signature and
   * secret.
   */
  public int weight() {
    return weight;
  }

  /**
   * Returns a key that is the same for all copies of a message. The key consists of the payload and
   * signature, without the secret.
   */
  public Key key() {
    return new Key(payload, signature);
  }

  /**
   * Returns whether this envelope and {@code other} are copies of the same message, ignoring their
   * secrets.
   */
  public boolean isCopyOf(Envelope other) {
    return payload.equals(other.payload) && signature.equals(other.signature);
  }

  /**
   * The signed part of an envelope, used to detect duplicates before anything is decoded or
   * verified.
   *
   * @param payload the signed bytes
   * @param signature the signature over the payload
   */
  public record Key(Bytes payload, Bytes signature) {

    @Override
    public boolean equals(@Nullable Object other) {
      return this == other
          || (other instanceof Key that
              && payload.equals(that.payload)
              && signature.equals(that.signature));
    }

    @Override
    public int hashCode() {
      return 31 * payload.hashCode() + signature.hashCode();
    }
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return this == other
        || (other instanceof Envelope that
            && payload.equals(that.payload)
            && signature.equals(that.signature)
            && Objects.equals(secret, that.secret));
  }

  @Override
  public int hashCode() {
    int h = hash;
    if (h == 0) {
      h = Objects.hash(payload, signature, secret);
      hash = h;
    }
    return h;
  }

  @Override
  public String toString() {
    return "Envelope["
        + payload
        + (signature.isEmpty() ? ", unsigned" : "")
        + (secret == null ? "]" : ", secret]");
  }
}
