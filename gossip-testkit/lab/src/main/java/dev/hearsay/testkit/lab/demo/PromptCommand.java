// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.demo;

/** A command typed at the prompt of the demo. */
public sealed interface PromptCommand {
  /** Stops a node without notifying other nodes. */
  record Kill(String node) implements PromptCommand {}

  /** Starts a stopped node. */
  record Start(String node) implements PromptCommand {}

  /** Pauses a node, as if its process hung. */
  record Pause(String node) implements PromptCommand {}

  /** Ends the pause of a node. */
  record Resume(String node) implements PromptCommand {}

  /** Publishes blocks at once. */
  record Publish(int blocks) implements PromptCommand {}

  /** Shows which members a node knows. */
  record Peers(String node) implements PromptCommand {}

  /** Explains the commands and what is shown. */
  record Help() implements PromptCommand {}

  /** Ends the demo. */
  record Quit() implements PromptCommand {}

  /** An empty line. */
  record Empty() implements PromptCommand {}

  /**
   * A line that is no valid command.
   *
   * @param message what is wrong and what to type instead
   */
  record Invalid(String message) implements PromptCommand {}
}
