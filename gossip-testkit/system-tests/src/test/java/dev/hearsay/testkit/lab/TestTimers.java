// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.lab;

import dev.hearsay.application.node.NodeSettings;
import java.time.Duration;

/** Settings for tests whose nodes run in real time. */
public final class TestTimers {
  private TestTimers() {}

  /**
   * Shortens the protocol's intervals but keeps the default expiration timeout, so that nodes on a
   * busy machine do not declare each other dead. A stopped node is still detected quickly, because
   * it is unreachable.
   */
  public static NodeSettings shortIntervals() {
    Duration expiration = NodeSettings.defaults().discovery().aliveExpirationTimeout();
    NodeSettings fast = NodeSettings.defaults().faster(5);
    return fast.with(fast.discovery().with(values -> values.aliveExpirationTimeout = expiration));
  }
}
