// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A bounded set of messages that are waiting for an acknowledgment. They are keyed by nonce and
 * peer, so that only the recipient can acknowledge a message. Each message is completed exactly
 * once, meaning that its outcome is reported to the listener.
 */
final class PendingAcks {

  private record Key(long nonce, PkiId peer) {}

  private record Pending(long token, long sentNanos, Duration timeout) {}

  private final ConnectionListener listener;
  private final int limit;
  private final Map<Key, Pending> messages = new LinkedHashMap<>();

  PendingAcks(ConnectionListener listener, int limit) {
    this.listener = listener;
    this.limit = limit;
  }

  boolean isFull() {
    return messages.size() >= limit;
  }

  boolean isBelowHalf() {
    return messages.size() < limit / 2;
  }

  ResourceUsage usage() {
    return new ResourceUsage("pending acknowledgments", messages.size(), limit);
  }

  boolean contains(long nonce, PkiId peer) {
    return messages.containsKey(new Key(nonce, peer));
  }

  /**
   * Adds a message.
   *
   * @param token the identifier that is passed to the listener when the message is completed
   */
  void add(long nonce, PkiId peer, long token, Duration timeout, Now now) {
    messages.put(new Key(nonce, peer), new Pending(token, now.elapsedNanos(), timeout));
  }

  /** Returns the time until a message's deadline, or zero if it is not pending. */
  Duration timeLeft(long nonce, PkiId peer, Now now) {
    Pending pending = messages.get(new Key(nonce, peer));
    return pending == null
        ? Duration.ZERO
        : pending.timeout().minus(now.since(pending.sentNanos()));
  }

  /**
   * Completes a message. Has no effect if the message is unknown or already completed, because a
   * late acknowledgment is not an error.
   *
   * @param error the reason for the failure; empty on success
   */
  void complete(long nonce, PkiId peer, String error, Now now) {
    Pending pending = messages.remove(new Key(nonce, peer));
    if (pending != null) {
      listener.acknowledged(pending.token(), peer, error, now);
    }
  }

  /** Completes all pending messages that were sent to a peer. */
  void completeAll(PkiId peer, String error, Now now) {
    List.copyOf(messages.keySet()).stream()
        .filter(key -> key.peer().equals(peer))
        .forEach(key -> complete(key.nonce(), key.peer(), error, now));
  }

  /** Completes all pending messages. */
  void completeAll(String error, Now now) {
    List.copyOf(messages.keySet()).forEach(key -> complete(key.nonce(), key.peer(), error, now));
  }
}
