// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.recording;

import dev.hearsay.application.node.Input;
import java.util.Map;

/**
 * The names of inputs in a {@link ReplayReport} and in the JSON output of {@code hearsay replay}.
 * Other programs parse these names, so an input keeps its original name here even if its class is
 * renamed.
 */
final class InputNames {

  /** The original names of renamed classes. */
  private static final Map<String, String> ORIGINAL_NAMES =
      Map.of(
          "MessageVerified", "Checked",
          "BlockVerified", "BlockChecked",
          "HandshakeVerified", "HandshakeJudged",
          "Failed", "SigningFailed");

  private InputNames() {}

  /**
   * Returns the name of an input. Commands and some job results are named after their own types.
   */
  static String of(Input input) {
    return switch (input) {
      case Input.Commanded(long ignored, Input.Command command) -> of(command.getClass());
      case Input.ConnectionJobDone(var result) -> of(result.getClass());
      case Input.MessageSigned(var completed) -> of(completed.getClass());
      default -> of(input.getClass());
    };
  }

  /** Returns the name of an input, command or result class. */
  static String of(Class<?> type) {
    String name = type.getSimpleName();
    return ORIGINAL_NAMES.getOrDefault(name, name);
  }
}
