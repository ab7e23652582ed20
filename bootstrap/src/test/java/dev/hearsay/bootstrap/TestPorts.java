// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap;

import dev.hearsay.testkit.lab.network.FreePorts;
import java.util.List;

/**
 * Free ports of the loopback address for servers in tests. No port is returned twice, not even to
 * tests in other processes that run at the same time.
 */
public final class TestPorts {
  private static final FreePorts FREE = new FreePorts("127.0.0.1");

  private TestPorts() {}

  /** A free port. */
  public static int next() {
    return take(1).getFirst();
  }

  /** Different free ports. */
  public static List<Integer> take(int count) {
    return FREE.take(count);
  }
}
