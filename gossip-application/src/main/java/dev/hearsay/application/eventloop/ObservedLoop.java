// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.eventloop;

import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.time.Now;
import java.time.Duration;

/**
 * An event loop that calls an observer after each action.
 *
 * @param observer runs on the loop, and must not throw
 */
public record ObservedLoop(EventLoop loop, Runnable observer) implements EventLoop {
  @Override
  public void after(Duration delay, Runnable action) {
    loop.after(delay, () -> observe(action));
  }

  @Override
  public void call(Runnable action) {
    loop.call(() -> observe(action));
  }

  private void observe(Runnable action) {
    try {
      action.run();
    } finally {
      observer.run();
    }
  }

  @Override
  public Now now() {
    return loop.now();
  }

  @Override
  public Randomness randomness() {
    return loop.randomness();
  }

  @Override
  public boolean isCurrentThread() {
    return loop.isCurrentThread();
  }

  @Override
  public Duration blockedFor() {
    return loop.blockedFor();
  }

  @Override
  public void cancelTimers() {
    loop.cancelTimers();
  }
}
