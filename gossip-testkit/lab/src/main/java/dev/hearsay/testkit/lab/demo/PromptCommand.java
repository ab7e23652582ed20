// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.demo;

/** A command typed at the demo's prompt. */
public sealed interface PromptCommand {
  /** Stops a node without notifying other nodes. */
  record Kill(String node) implements PromptCommand {}

  /** Starts a stopped node. */
  record Start(String node) implements PromptCommand {}

  /** Pauses a node, as if its process hung. */
  record Pause(String node) implements PromptCommand {}

  /** Resumes a paused node. */
  record Resume(String node) implements PromptCommand {}

  /** Publishes blocks immediately. */
  record Publish(int blocks) implements PromptCommand {}

  /** Shows which members a node knows. */
  record Peers(String node) implements PromptCommand {}

  /** Explains the commands and the display. */
  record Help() implements PromptCommand {}

  /** Ends the demo. */
  record Quit() implements PromptCommand {}

  /** An empty line. */
  record Empty() implements PromptCommand {}

  /**
   * A line that is not a valid command.
   *
   * @param message what is wrong and what to type instead
   */
  record Invalid(String message) implements PromptCommand {}
}
