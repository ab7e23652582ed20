// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.time.Now;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Messages that wait for an acknowledgement, by nonce and peer, so that no other peer can
 * acknowledge them. Each is completed exactly once. Their number is limited.
 */
final class PendingAcks {

  private record Key(long nonce, PkiId peer) {}

  private final ConnectionListener listener;
  private final int limit;
  private final Map<Key, Long> tokens = new LinkedHashMap<>();

  PendingAcks(ConnectionListener listener, int limit) {
    this.listener = listener;
    this.limit = limit;
  }

  boolean isFull() {
    return tokens.size() >= limit;
  }

  ResourceUsage fill() {
    return new ResourceUsage("pending acknowledgements", tokens.size(), limit);
  }

  boolean contains(long nonce, PkiId peer) {
    return tokens.containsKey(new Key(nonce, peer));
  }

  /**
   * Adds a message.
   *
   * @param token passed to the listener when the message is completed
   */
  void add(long nonce, PkiId peer, long token) {
    tokens.put(new Key(nonce, peer), token);
  }

  /**
   * Completes a message. Has no effect if it is unknown or completed already: a late
   * acknowledgement is no error.
   *
   * @param error empty for success
   */
  void complete(long nonce, PkiId peer, String error, Now now) {
    Long token = tokens.remove(new Key(nonce, peer));
    if (token != null) {
      listener.acknowledged(token, peer, error, now);
    }
  }

  /** Completes all messages to a peer. */
  void completeAll(PkiId peer, String error, Now now) {
    List.copyOf(tokens.keySet()).stream()
        .filter(key -> key.peer().equals(peer))
        .forEach(key -> complete(key.nonce(), key.peer(), error, now));
  }

  /** Completes all messages. */
  void completeAll(String error, Now now) {
    List.copyOf(tokens.keySet()).forEach(key -> complete(key.nonce(), key.peer(), error, now));
  }
}
