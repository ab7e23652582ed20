// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.testkit.simulation.SentMessage;
import dev.hearsay.testkit.simulation.SimulationListener;

/**
 * A property that must hold after every event in a simulation. An invariant checks only the state
 * that an event touches, reports violations immediately, and uses bounded memory.
 */
@InternalApi
public abstract class Invariant implements SimulationListener {

  private final String name;
  private final ViolationReporter reporter;

  /** Creates an invariant that passes its violations to {@code reporter}. */
  protected Invariant(String name, ViolationReporter reporter) {
    this.name = name;
    this.reporter = reporter;
  }

  /**
   * Returns a short statement of the property, which becomes the {@code rule} of a {@link
   * Violation}.
   */
  public final String name() {
    return name;
  }

  /** Reports a violation that involves the given nodes. */
  protected final void report(String detail, String... nodes) {
    reporter.report(name, detail, nodes);
  }

  /** Reports a message that must not have been sent. {@code what} describes the message. */
  final void report(SentMessage sent, String what) {
    String from = sent.sender().name();
    report(from + " sent " + sent.receiver() + " " + what, from, sent.receiver());
  }
}
