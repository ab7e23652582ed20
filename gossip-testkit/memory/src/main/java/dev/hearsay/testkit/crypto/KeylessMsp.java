// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.crypto;

import dev.hearsay.domain.id.Bytes;
import java.util.List;

/**
 * An organization's MSP in a channel configuration. An empty byte string denotes the initial CA.
 *
 * @param ca the number of the only trusted CA
 * @param revoked the names of the identities that the channel has revoked
 */
record KeylessMsp(int ca, List<String> revoked) {

  static final KeylessMsp FIRST = new KeylessMsp(KeylessIdentity.FIRST_CA);

  private static final String PREFIX = "keyless CA ";

  KeylessMsp(int ca) {
    this(ca, List.of());
  }

  Bytes serialized() {
    return Bytes.utf8(PREFIX + ca + (revoked.isEmpty() ? "" : " " + String.join(" ", revoked)));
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
    List<String> words = List.of(text.substring(PREFIX.length()).split(" ", -1));
    return new KeylessMsp(Integer.parseInt(words.getFirst()), words.subList(1, words.size()));
  }
}
