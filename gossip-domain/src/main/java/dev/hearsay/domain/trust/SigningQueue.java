// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.trust;

import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Secret;
import dev.hearsay.domain.message.SecretEnvelope;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.Offload;
import dev.hearsay.domain.port.SigningException;
import dev.hearsay.domain.time.Now;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A queue that encodes and signs this node's messages outside the node loop, in request order. Each
 * message is signed once, no matter how many peers receive it.
 *
 * <p>A heartbeat's secret is signed once and then reused until it changes, so that each peer has to
 * verify the secret's signature only once.
 *
 * <p>Confined to the node loop. The queue does not need a size limit of its own, because each
 * caller has at most one request outstanding.
 */
public class SigningQueue {

  private final MessageSigner signer;
  private final Offload<Completed> offload;
  private final Map<Long, Waiter> pending = new HashMap<>();
  private long lastNumber;
  private @Nullable Secret lastSecret;
  private @Nullable SecretEnvelope lastSignedSecret;

  private record Waiter(
      @Nullable Secret secret,
      BiConsumer<SignedMessage, Now> onSigned,
      BiConsumer<String, Now> onFailed) {}

  /** The result of an offloaded signing job, to be passed to {@link #complete}. */
  public sealed interface Completed {
    /** Returns the sequence number of the request. */
    long number();
  }

  /** The message was signed. */
  public record Signed(long number, SignedMessage message) implements Completed {}

  /**
   * The key could not be used.
   *
   * @param detail a one-line description for the log
   */
  public record Failed(long number, String detail) implements Completed {}

  /** Creates an empty queue. */
  public SigningQueue(MessageSigner signer, Offload<Completed> offload) {
    this.signer = signer;
    this.offload = offload;
  }

  /**
   * Queues a message for signing.
   *
   * @param draft the complete message, including its timestamp
   * @param secret the secret, which is for the local organization only and is signed separately
   * @param onSigned the callback that receives the signed message
   * @param onFailed the callback that receives a one-line description for the log if the key could
   *     not be used
   */
  public void sign(
      GossipMessage draft,
      Optional<Secret> secret,
      BiConsumer<SignedMessage, Now> onSigned,
      BiConsumer<String, Now> onFailed) {
    long number = ++lastNumber;
    pending.put(number, new Waiter(secret.orElse(null), onSigned, onFailed));
    Optional<SecretEnvelope> known =
        secret.filter(wanted -> wanted.equals(lastSecret)).map(_ -> lastSignedSecret);
    offload.submit(MessageSigner.LANE, () -> completed(number, draft, secret, known));
  }

  private Completed completed(
      long number, GossipMessage draft, Optional<Secret> secret, Optional<SecretEnvelope> known) {
    try {
      Optional<SecretEnvelope> signedSecret = known.or(() -> secret.map(signer::signSecret));
      return new Signed(number, signer.signWith(signedSecret, draft));
    } catch (SigningException failure) {
      return new Failed(number, String.valueOf(failure.getMessage()));
    }
  }

  /** Passes the result of a job to the caller that requested it. */
  public void complete(Completed completed, Now now) {
    Waiter waiter = pending.remove(completed.number());
    if (waiter == null) {
      return;
    }
    switch (completed) {
      case Signed(long number, SignedMessage message) -> {
        if (waiter.secret() != null) {
          lastSecret = waiter.secret();
          lastSignedSecret = message.envelope().secret().orElse(null);
        }
        waiter.onSigned().accept(message, now);
      }
      case Failed(long number, String detail) -> waiter.onFailed().accept(detail, now);
    }
  }
}
