// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.fault;

/**
 * The implementation of one {@link FaultKind}. Its only state is the faults that it has started.
 */
@FunctionalInterface
interface FaultAction {

  /**
   * Starts a fault.
   *
   * <p>Implementations call {@link FaultContext#count} for each actual effect, such as a lost
   * message or a killed node. A fault that has no effect is not counted.
   *
   * @return an action that ends the fault by undoing this particular fault's effects and nothing
   *     else; it is called exactly once
   */
  Runnable begin(FaultContext context, Fault fault);
}
