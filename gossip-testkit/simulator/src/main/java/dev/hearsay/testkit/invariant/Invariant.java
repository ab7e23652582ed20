// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.testkit.simulation.SimulationListener;

/**
 * A property that must hold after every event in a simulation. An invariant checks only the state
 * that an event touches, reports violations immediately, and uses bounded memory.
 */
@InternalApi
public interface Invariant extends SimulationListener {

  /**
   * Returns a short statement of the property, which becomes the {@code rule} of a {@link
   * Violation}.
   */
  String name();
}
