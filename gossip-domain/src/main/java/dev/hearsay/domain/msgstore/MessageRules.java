// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.msgstore;

import dev.hearsay.domain.message.MessageComparator;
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
   * Returns the rules for signed messages. Fabric's comparator decides which message wins, and the
   * weight is the size of the envelope (dissemination §5.1).
   *
   * @param keyOf a function that returns a message's key, which is usually the author, or the
   *     author and the channel if the store holds several channels
   */
  static <K> MessageRules<K, SignedMessage> signed(Function<SignedMessage, K> keyOf) {
    MessageComparator comparator = new MessageComparator(0);
    return new MessageRules<>() {
      @Override
      public K keyOf(SignedMessage message) {
        return keyOf.apply(message);
      }

      @Override
      public boolean supersedes(SignedMessage fresh, SignedMessage stored) {
        return comparator.compare(fresh.content(), stored.content())
            == MessageComparator.Relation.INVALIDATES;
      }

      @Override
      public int weigh(SignedMessage message) {
        return message.weight();
      }
    };
  }
}
