// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.msgstore;

import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.message.SignedMessage;
import java.util.function.Function;

/**
 * Defines how a store identifies and compares its messages, and how it measures their size.
 *
 * @param <K> the type of the keys
 * @param <M> the type of the messages
 */
public interface MessageRules<K, M> {

  /** Returns the message's key. A store holds one message per key. */
  K keyOf(M message);

  /**
   * Returns whether {@code fresh} replaces {@code stored}, which has the same key. If not, {@code
   * fresh} is rejected.
   */
  boolean supersedes(M fresh, M stored);

  /** Returns the size of the message in bytes, which is never negative. */
  int weigh(M message);

  /**
   * Returns the rules for signed messages. As with Fabric's comparator, the later message wins
   * (dissemination §5.1). The weight is the size of the envelope.
   *
   * @param keyOf a function that returns a message's key, which is usually the author, or the
   *     author and the channel if the store holds several channels
   * @param timeOf a function that returns the author's timestamp in a message
   */
  static <K> MessageRules<K, SignedMessage> signed(
      Function<SignedMessage, K> keyOf, Function<SignedMessage, PeerTime> timeOf) {
    return new MessageRules<>() {
      @Override
      public K keyOf(SignedMessage message) {
        return keyOf.apply(message);
      }

      @Override
      public boolean supersedes(SignedMessage fresh, SignedMessage stored) {
        return timeOf.apply(fresh).isAfter(timeOf.apply(stored));
      }

      @Override
      public int weigh(SignedMessage message) {
        return message.weight();
      }
    };
  }
}
