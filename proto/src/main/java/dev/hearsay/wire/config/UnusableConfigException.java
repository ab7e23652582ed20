// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.config;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.domain.config.InvalidConfigException;
import dev.hearsay.wire.BoundedParser.TooManyFieldsException;

/**
 * A channel configuration is malformed or requires something unsupported. The message says what, in
 * one short line, even if it quotes names from the configuration.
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
   * Reports a part that could not be parsed.
   *
   * @param ifMalformed the message, unless the cause is that the memory budget is used up
   */
  static UnusableConfigException unparsed(
      String ifMalformed, InvalidProtocolBufferException cause) {
    return cause instanceof TooManyFieldsException tooMany
        ? tooComplex(tooMany)
        : new UnusableConfigException(ifMalformed, cause);
  }

  /** Reports that the memory budget for parsing the configuration is used up. */
  static UnusableConfigException tooComplex(TooManyFieldsException cause) {
    return new UnusableConfigException(
        "the configuration is too complex: " + cause.getMessage(), cause);
  }
}
