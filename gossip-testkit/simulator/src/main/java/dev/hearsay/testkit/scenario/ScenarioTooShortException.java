// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import dev.hearsay.domain.InternalApi;

/** Thrown when a scenario's duration leaves no time for its faults. */
@InternalApi
public final class ScenarioTooShortException extends IllegalArgumentException {

  private static final long serialVersionUID = 1L;

  ScenarioTooShortException(String message) {
    super(message);
  }
}
