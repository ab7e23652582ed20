// SPDX-License-Identifier: Apache-2.0
package detector;

import com.google.inject.AbstractModule;
import java.net.InetSocketAddress;
import java.util.Map;

/** The composition root: connects one node's detector to the system clock and to UDP. */
public final class DetectorModule extends AbstractModule {

  /** Wires the node {@code self}. The map has the addresses of all nodes, including this one. */
  public DetectorModule(String self, Map<String, InetSocketAddress> addresses) {
    // TODO exercise 10, part 4
  }
}
