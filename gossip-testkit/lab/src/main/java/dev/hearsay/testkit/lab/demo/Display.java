// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.demo;

import java.util.List;

/** Shows the progress of the demo. Used by a single thread. */
interface Display {

  /**
   * Shows the state of all nodes.
   *
   * @param status a one-line progress report
   */
  void show(DemoSnapshot snapshot, String status);

  /** Shows a line that stays visible regardless of later output. */
  void keep(String line);

  /**
   * Returns help text for the output of {@link #show}, or an empty list if the output is
   * self-explanatory.
   */
  List<String> explanation();

  /**
   * Returns whether the user can type commands. If so, the demo does not end automatically when its
   * goal is met.
   */
  boolean hasPrompt();

  /** Shows the response to a command until the next command is entered. */
  void showResponse(List<String> lines);

  /** Shows the final status. */
  void end(String status);
}
