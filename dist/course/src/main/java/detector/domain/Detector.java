// SPDX-License-Identifier: Apache-2.0
package detector.domain;

import java.util.Set;

/** The driving port: what an application can ask of a failure detector. Not thread-safe. */
public interface Detector {

  /**
   * Does the work that is due. The first call sends a heartbeat to every peer. A later call does so
   * only if at least one second has passed since the previous heartbeats. Every call takes all
   * heartbeats that have arrived, and ignores those whose sender is not a peer.
   */
  void tick();

  /**
   * Returns the peers that have now been silent for more than five seconds. A peer's silence begins
   * when the detector is created, and begins again whenever {@link #tick} takes a heartbeat from
   * that peer, even if the peer is suspected.
   */
  Set<String> suspects();
}
