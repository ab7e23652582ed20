// SPDX-License-Identifier: Apache-2.0
package course;

import java.time.Duration;

/** The settings that determine when a silent node is declared dead. */
public final class FailureDetector {

  private FailureDetector() {}

  /** Returns the interval between a node's heartbeats. */
  public static Duration interval() {
    return Duration.ofSeconds(2);
  }

  /** Returns how long a node may go without a new heartbeat before it is declared dead. */
  public static Duration timeout() {
    return Duration.ofSeconds(8);
  }
}
