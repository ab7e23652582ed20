// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.config;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.wire.BoundedParser.TooManyFieldsException;

/**
 * A channel configuration is malformed or requires something unsupported. The message says what, in
 * one short line, even if it quotes names from the configuration.
 */
public final class UnusableConfigException extends IllegalArgumentException {

  private static final long serialVersionUID = 1L;

  private static final int MAX_MESSAGE_LENGTH = 1000;

  UnusableConfigException(String message) {
    super(oneShortLine(message));
  }

  UnusableConfigException(String message, Throwable cause) {
    super(oneShortLine(message), cause);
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

  private static String oneShortLine(String message) {
    StringBuilder line = new StringBuilder();
    message
        .codePoints()
        .limit(MAX_MESSAGE_LENGTH)
        .forEach(c -> line.appendCodePoint(Character.isISOControl(c) ? '?' : c));
    return line.length() < message.length() ? line + "..." : line.toString();
  }
}
