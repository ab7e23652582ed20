// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.msp;

import dev.hearsay.domain.InternalApi;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The configuration of an organization's MSP. {@link Msp#of} validates it.
 *
 * @param mspId the MSP ID
 * @param authorities the CAs that issue identities
 * @param tlsAuthorities the CAs that issue TLS certificates
 * @param admins the admin certificates, needed if administrators have no role of their own
 * @param revocations the CRLs
 * @param units the rules for organizational units
 * @param hashes the names of the hash functions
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

  /** Returns this configuration with an additional CRL. */
  public MspConfiguration withRevocations(MspPart crl) {
    List<MspPart> crls = Stream.concat(revocations.stream(), Stream.of(crl)).toList();
    return new MspConfiguration(mspId, authorities, tlsAuthorities, admins, crls, units, hashes);
  }

  /**
   * A set of CA certificates.
   *
   * @param roots the root CA certificates
   * @param intermediates the intermediate CA certificates
   */
  public record Authorities(List<MspPart> roots, List<MspPart> intermediates) {

    /** Copies the lists. */
    public Authorities {
      roots = List.copyOf(roots);
      intermediates = List.copyOf(intermediates);
    }
  }

  /**
   * The rules for the organizational units in certificates.
   *
   * @param required a member must belong to at least one of these units, unless the list is empty
   * @param rolesEnforced whether a member must have exactly one role
   * @param roles the unit that identifies each role
   */
  public record Units(List<Unit> required, boolean rolesEnforced, Map<Role, Unit> roles) {

    /** The rules of an MSP that does not check organizational units. */
    public static final Units NONE = new Units(List.of(), false, Map.of());

    /** Copies the list and the map. */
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
   * @param name the unit's name in certificates
   * @param certificate the certificate of the CA that must be the issuer, or {@link MspPart#NONE}
   *     to allow any CA
   */
  public record Unit(String name, MspPart certificate) {}

  /**
   * The names of an MSP's hash functions. An empty name selects the default.
   *
   * @param signatureFamily the hash family for ECDSA signatures: {@code SHA2} (the default) or
   *     {@code SHA3}
   * @param identity the hash function for identifiers: {@code SHA256} (the default), {@code
   *     SHA384}, {@code SHA3_256} or {@code SHA3_384}
   */
  public record Hashes(String signatureFamily, String identity) {

    /** The values that Fabric's tools use. */
    public static final Hashes DEFAULT = new Hashes("SHA2", "SHA256");
  }
}
