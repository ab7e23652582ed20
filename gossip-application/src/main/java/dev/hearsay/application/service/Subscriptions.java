// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.loop.LoopScope;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.platform.Threads;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Connects subscriptions to the state machines of a channel. */
@InternalApi
public final class Subscriptions {

  private Subscriptions() {}

  /**
   * Passes the messages of a subscription to a handler until the scope is closed. If reading or the
   * handler throws, the scope fails.
   *
   * @param executor runs the handler, unless the application has wrapped the subscription. A
   *     wrapper can be read only by blocking, so it gets a thread of its own
   * @param onEnd runs if the subscription ends because the node has stopped
   */
  public static <T> void feed(
      Subscription<T> messages,
      LoopScope scope,
      Executor executor,
      Consumer<T> handler,
      Runnable onEnd) {
    scope.onClose(messages::close);
    if (messages instanceof SubscriptionQueue<T> queue) {
      queue.feed(
          executor,
          handler,
          onEnd,
          thrown -> {
            fail(scope, thrown);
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
            fail(scope, thrown);
          }
        });
  }

  private static void fail(LoopScope scope, Throwable thrown) {
    scope.when(CompletableFuture.failedStage(thrown), never -> {});
  }
}
