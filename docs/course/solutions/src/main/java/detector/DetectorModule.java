// SPDX-License-Identifier: Apache-2.0
package detector;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import detector.adapter.UdpNetwork;
import detector.domain.Clock;
import detector.domain.Detector;
import detector.domain.HeartbeatDetector;
import detector.domain.Network;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;

/** The composition root: connects one node's detector to the system clock and to UDP. */
public final class DetectorModule extends AbstractModule {
  private final String self;
  private final Map<String, InetSocketAddress> addresses;

  /** Wires the node {@code self}. The map has the addresses of all nodes, including this one. */
  public DetectorModule(String self, Map<String, InetSocketAddress> addresses) {
    this.self = self;
    this.addresses = Map.copyOf(addresses);
  }

  @Provides
  Clock clock() {
    return () -> System.nanoTime() / 1_000_000;
  }

  /** The socket stays open until the process exits. */
  @Provides
  @Singleton
  Network network() throws IOException {
    return new UdpNetwork(addresses).join(self);
  }

  @Provides
  @Singleton
  Detector detector(Clock clock, Network network) {
    List<String> peers = addresses.keySet().stream().filter(name -> !name.equals(self)).toList();
    return new HeartbeatDetector(peers, clock, network);
  }
}
