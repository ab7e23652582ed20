// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.config;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.domain.config.InvalidConfigException;
import dev.hearsay.wire.BoundedParser.TooManyFieldsException;

/**
 * Thrown when a channel configuration is malformed or requires an unsupported feature. The message
 * describes the problem in one short line, even if it quotes names from the configuration.
 */
public final class UnusableConfigException extends InvalidConfigException {

  private static final long serialVersionUID = 1L;

  UnusableConfigException(String message) {
    super(message);
  }

  UnusableConfigException(String message, Throwable cause) {
    super(message, cause);
  }

  /**
   * Returns an exception for a part that could not be parsed.
   *
   * @param ifMalformed the error message to use, unless parsing failed because the memory budget
   *     was exhausted
   */
  static UnusableConfigException unparsed(
      String ifMalformed, InvalidProtocolBufferException cause) {
    return cause instanceof TooManyFieldsException tooMany
        ? tooComplex(tooMany)
        : new UnusableConfigException(ifMalformed, cause);
  }

  /** Returns an exception for a configuration that exhausted the parser's memory budget. */
  static UnusableConfigException tooComplex(TooManyFieldsException cause) {
    return new UnusableConfigException(
        "the configuration is too complex: " + cause.getMessage(), cause);
  }
}
