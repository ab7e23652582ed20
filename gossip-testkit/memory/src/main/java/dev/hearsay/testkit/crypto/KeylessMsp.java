// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.crypto;

import dev.hearsay.domain.id.Bytes;

/**
 * An organization's MSP in a channel configuration. An empty byte string denotes the initial CA.
 *
 * @param ca the number of the only trusted CA
 */
record KeylessMsp(int ca) {

  static final KeylessMsp FIRST = new KeylessMsp(KeylessIdentity.FIRST_CA);

  private static final String PREFIX = "keyless CA ";

  Bytes serialized() {
    return Bytes.utf8(PREFIX + ca);
  }

  boolean hasIssued(KeylessIdentity identity) {
    return identity.ca() == ca;
  }

  /**
   * Parses an MSP.
   *
   * @throws IllegalArgumentException if the MSP is not in the keyless format
   */
  static KeylessMsp parse(Bytes msp) {
    if (msp.isEmpty()) {
      return FIRST;
    }
    String text = msp.toUtf8();
    if (!text.startsWith(PREFIX)) {
      throw new IllegalArgumentException("'" + text + "' does not name a CA");
    }
    return new KeylessMsp(Integer.parseInt(text.substring(PREFIX.length())));
  }
}
