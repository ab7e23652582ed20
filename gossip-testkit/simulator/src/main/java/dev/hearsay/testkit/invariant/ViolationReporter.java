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
   * @param rule the name of the violated invariant or goal
   * @param detail a one-line description of what happened
   * @param nodes the names of the nodes involved
   */
  void report(String rule, String detail, String... nodes);
}
