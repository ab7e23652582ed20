// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

/**
 * The features of Fabric networks that a crypto adapter may leave out. Such an adapter must fail
 * closed: {@link CryptoContract} lets it reject valid input that needs the feature, but still
 * requires it to reject every forgery.
 *
 * <p>This enum can grow in any release, so a {@code switch} over it needs a {@code default} branch.
 */
public enum CryptoFeature {
  /** Members whose certificates were issued by an intermediate CA. */
  INTERMEDIATE_CAS,

  /** CAs that restrict the names in the certificates that they issue. */
  NAME_CONSTRAINTS,

  /** CAs and members that use one of Fabric's other algorithms, such as a CA with an RSA key. */
  MIXED_ALGORITHMS,

  /** MSPs and policies that require organizational units other than the roles of NodeOUs. */
  ORGANIZATIONAL_UNITS,

  /** BFT channels, whose block signatures identify an orderer by its consenter number. */
  BFT_CONSENTERS
}
