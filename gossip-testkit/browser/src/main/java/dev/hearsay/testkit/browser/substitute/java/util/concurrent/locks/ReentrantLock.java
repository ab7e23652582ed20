// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser.substitute.java.util.concurrent.locks;

/** A no-op lock, which is sufficient because the browser runs a single thread. */
public final class ReentrantLock {

  /** Creates a lock. */
  public ReentrantLock() {}

  /** Does nothing. */
  public void lock() {}

  /** Does nothing. */
  public void unlock() {}
}
