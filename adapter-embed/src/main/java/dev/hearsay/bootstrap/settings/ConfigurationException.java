// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.settings;

import dev.hearsay.application.base.SetupException;

/**
 * An embedded node cannot start with its settings or files. The message is one line that says what
 * is wrong and how to fix it.
 */
public final class ConfigurationException extends SetupException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception; line breaks in the message become spaces. */
  public ConfigurationException(String line) {
    super(line);
  }

  /** Creates an exception with its cause. */
  public ConfigurationException(String line, Throwable cause) {
    super(line, cause);
  }
}
