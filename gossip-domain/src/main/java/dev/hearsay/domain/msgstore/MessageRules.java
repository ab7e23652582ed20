// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.msgstore;

import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.message.SignedMessage;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * Defines how a store identifies and compares its messages, and how it measures their size.
 *
 * @param keyOf returns a message's key. A store holds one message per key
 * @param supersedes tests whether a fresh message (the first argument) replaces the stored message
 *     with the same key. If not, the fresh message is rejected
 * @param weigher returns the size of a message in bytes, which is never negative
 * @param <K> the type of the keys
 * @param <M> the type of the messages
 */
public record MessageRules<K, M>(
    Function<M, K> keyOf, BiPredicate<M, M> supersedes, ToIntFunction<M> weigher) {

  /**
   * Returns the rules for signed messages. As with Fabric's comparator, the later message wins
   * (dissemination §5.1). The weight is the size of the envelope.
   *
   * @param keyOf a function that returns a message's key, which is usually the author, or the
   *     author and the channel if the store holds several channels
   * @param timeOf a function that returns the author's timestamp in a message
   */
  public static <K> MessageRules<K, SignedMessage> signed(
      Function<SignedMessage, K> keyOf, Function<SignedMessage, PeerTime> timeOf) {
    return new MessageRules<>(
        keyOf,
        (fresh, stored) -> timeOf.apply(fresh).isAfter(timeOf.apply(stored)),
        SignedMessage::weight);
  }
}
