// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.testkit.simulation.SimulationListener;

/**
 * Something that must hold after every event of a simulation. Checks only what an event touches,
 * reports violations at once, and uses bounded memory.
 */
@InternalApi
public interface Invariant extends SimulationListener {

  /** What must hold, in a few words: the {@code rule} of a {@link Violation}. */
  String name();
}
