// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.msp;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;

/**
 * A certificate, key or list in an MSP configuration, with its origin for error messages.
 *
 * @param origin the file, or the field of a channel configuration
 * @param content the bytes, usually PEM
 */
@InternalApi
public record MspPart(String origin, Bytes content) {

  /** An absent part. */
  public static final MspPart NONE = new MspPart("", Bytes.EMPTY);

  /** Whether the part is absent. */
  public boolean isNone() {
    return content.isEmpty();
  }
}
