// SPDX-License-Identifier: Apache-2.0
package detector.domain;

/** A driven port that tells the time. Not promised: that the time starts at zero or is positive. */
public interface Clock {

  /** Returns the current time in milliseconds. */
  long millis();
}
