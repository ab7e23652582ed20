// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.demo;

import java.util.List;

/** Shows the progress of the demo. Used by one thread. */
interface Display {

  /**
   * Shows the state of all nodes.
   *
   * @param status one line about the progress
   */
  void show(DemoSnapshot snapshot, String status);

  /** Shows a line that stays visible, whatever is shown later. */
  void keep(String line);

  /** Explains what {@link #show} shows; empty if that explains itself. */
  List<String> explanation();

  /** Whether the user can type commands. Then the demo goes on until it is ended. */
  boolean hasPrompt();

  /** Shows the response to a command until the next one. */
  void showResponse(List<String> lines);

  /** Shows the final status. */
  void end(String status);
}
