// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.crypto;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An identity that is serialized as five lines of text: {@code keyless}, organization, name, CA and
 * expiration time.
 *
 * @param validated the identity in the form that nodes use
 * @param name distinguishes identities within an organization
 * @param ca the number of the issuing CA
 */
record KeylessIdentity(ValidatedIdentity validated, String name, int ca) {

  /** The number of the first CA of every organization. */
  static final int FIRST_CA = 1;

  private static final String FORMAT = "keyless";

  /**
   * Creates an identity with the given properties.
   *
   * @throws IllegalArgumentException if a name contains a line break
   */
  static KeylessIdentity of(OrgId org, String name, int ca, Instant notAfter) {
    requireOneLine(org.mspId());
    requireOneLine(name);
    List<String> lines =
        List.of(FORMAT, org.mspId(), name, Integer.toString(ca), notAfter.toString());
    PeerIdentity identity = new PeerIdentity(Bytes.utf8(String.join("\n", lines)));
    PkiId pkiId = new PkiId(KeylessAuthority.sha256(Bytes.EMPTY, identity.serialized()));
    return new KeylessIdentity(new ValidatedIdentity(pkiId, identity, org, notAfter), name, ca);
  }

  private static void requireOneLine(String text) {
    if (text.indexOf('\n') >= 0) {
      throw new IllegalArgumentException("'" + text + "' must not have a line break");
    }
  }

  OrgId org() {
    return validated.org();
  }

  /** Parses an identity. Returns empty if the identity is not in the keyless format. */
  static Optional<KeylessIdentity> parse(PeerIdentity identity) {
    List<String> lines = List.of(identity.serialized().toUtf8().split("\n", -1));
    if (lines.size() != 5 || !lines.getFirst().equals(FORMAT)) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          of(
              new OrgId(lines.get(1)),
              lines.get(2),
              Integer.parseInt(lines.get(3)),
              Instant.parse(lines.get(4))));
    } catch (DateTimeException | NumberFormatException e) {
      return Optional.empty();
    }
  }
}
