// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.platform.Threads;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Reads subscriptions without blocking a thread, where that is possible. */
@InternalApi
public final class Subscriptions {
  private Subscriptions() {}

  /**
   * Passes the messages of a subscription to a handler until the subscription is closed.
   *
   * @param executor runs the handler, unless the application has wrapped the subscription. A
   *     wrapper can be read only by blocking, so it gets a thread of its own
   * @param onEnd runs if the subscription ends because the node has stopped
   * @param onFailure receives anything that reading or the handler throws, which ends the feed
   */
  public static <T> void feed(
      Subscription<T> messages,
      Executor executor,
      Consumer<T> handler,
      Runnable onEnd,
      Consumer<Throwable> onFailure) {
    if (messages instanceof SubscriptionQueue<T> queue) {
      queue.feed(
          executor,
          handler,
          onEnd,
          thrown -> {
            onFailure.accept(thrown);
            return false;
          });
      return;
    }
    Threads.start(
        "subscriber",
        () -> {
          try {
            messages.forEach(handler);
            onEnd.run();
          } catch (RuntimeException | Error thrown) {
            onFailure.accept(thrown);
          }
        });
  }
}
