// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.msp;

import dev.hearsay.domain.InternalApi;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The configuration of an organization's MSP. It is checked by {@link Msp#of}.
 *
 * @param mspId the MSP ID
 * @param authorities the authorities that issue identities
 * @param tlsAuthorities the authorities that issue TLS certificates
 * @param admins certificates of administrators, if they have no role of their own
 * @param revocations revocation lists
 * @param units rules for organizational units
 * @param hashes names of hashes
 */
@InternalApi
public record MspConfiguration(
    String mspId,
    Authorities authorities,
    Authorities tlsAuthorities,
    List<MspPart> admins,
    List<MspPart> revocations,
    Units units,
    Hashes hashes) {

  /** Copies the lists. */
  public MspConfiguration {
    admins = List.copyOf(admins);
    revocations = List.copyOf(revocations);
  }

  /**
   * Certificate authorities.
   *
   * @param roots root certificates
   * @param intermediates certificates of intermediate authorities
   */
  public record Authorities(List<MspPart> roots, List<MspPart> intermediates) {

    /** Copies the lists. */
    public Authorities {
      roots = List.copyOf(roots);
      intermediates = List.copyOf(intermediates);
    }
  }

  /**
   * Rules for the organizational units of certificates.
   *
   * @param required a member must have one of them, if there are any
   * @param rolesEnforced whether a member must have exactly one role
   * @param roles the unit of each role
   */
  public record Units(List<Unit> required, boolean rolesEnforced, Map<Role, Unit> roles) {

    /** No rules. */
    public static final Units NONE = new Units(List.of(), false, Map.of());

    /** Copies the lists. */
    public Units {
      required = List.copyOf(required);
      Map<Role, Unit> ordered = new EnumMap<>(Role.class);
      ordered.putAll(roles);
      roles = Collections.unmodifiableMap(ordered);
    }
  }

  /**
   * An organizational unit.
   *
   * @param name the name in certificates
   * @param certificate the authority that must issue the certificate; {@link MspPart#NONE} for any
   */
  public record Unit(String name, MspPart certificate) {}

  /**
   * Names of hashes; empty for the default.
   *
   * @param signatureFamily for ECDSA signatures: {@code SHA2}, the default, or {@code SHA3}
   * @param identity for identifiers: {@code SHA256}, the default, {@code SHA384}, {@code SHA3_256}
   *     or {@code SHA3_384}
   */
  public record Hashes(String signatureFamily, String identity) {

    /** The values that Fabric's tools use. */
    public static final Hashes DEFAULT = new Hashes("SHA2", "SHA256");
  }
}
