// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

/** Receives a node's outputs on behalf of the application. */
@FunctionalInterface
public interface Replies {

  /** Handles an output. Called on the node loop, so implementations must never block or throw. */
  void accept(Output output);
}
