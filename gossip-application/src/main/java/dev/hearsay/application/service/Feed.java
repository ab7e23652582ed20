// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.domain.InternalApi;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A subscription that can be read without blocking a thread. Thread-safe. */
@InternalApi
public interface Feed<T> extends Subscription<T> {

  /**
   * Passes the messages to a handler one at a time, and uses no thread while there are none.
   *
   * @param onEnd runs when there is nothing more to read
   * @param recovers receives whatever reading or the handler throws, and returns whether to
   *     continue
   */
  void feed(
      Executor executor,
      Consumer<? super T> handler,
      Runnable onEnd,
      Predicate<Throwable> recovers);
}
