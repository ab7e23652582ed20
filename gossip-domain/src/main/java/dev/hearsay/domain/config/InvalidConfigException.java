// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.config;

import dev.hearsay.domain.limit.PrintableText;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a channel configuration is malformed, unsupported or not allowed. The message is
 * always one short line, even if it quotes names from the configuration.
 */
public class InvalidConfigException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  private static final int MAX_MESSAGE_LENGTH = 1000;

  /** Creates an exception without a cause. */
  public InvalidConfigException(String message) {
    this(message, null);
  }

  /** Creates an exception with the parser's error as its cause. */
  public InvalidConfigException(String message, @Nullable Throwable cause) {
    super(PrintableText.of(message, MAX_MESSAGE_LENGTH), cause);
  }
}
