// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import dev.hearsay.domain.InternalApi;

/** Receives the violations that invariants find. */
@FunctionalInterface
@InternalApi
public interface ViolationReporter {

  /**
   * Reports a violation.
   *
   * @param invariant the violated invariant
   * @param detail a one-line description of what happened
   * @param nodes the names of the nodes involved
   */
  void report(Invariant invariant, String detail, String... nodes);
}
