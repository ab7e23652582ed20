// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.settings;

import dev.hearsay.application.base.SetupException;

/**
 * Thrown when an embedded node cannot start because of its settings or files. The message is a
 * single line that says what is wrong and how to fix it.
 */
public final class ConfigurationException extends SetupException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception. Line breaks in the message are replaced with spaces. */
  public ConfigurationException(String line) {
    super(line);
  }

  /** Creates an exception with the given cause. */
  public ConfigurationException(String line, Throwable cause) {
    super(line, cause);
  }
}
