// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.generate;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * An organization to generate.
 *
 * @param mspId its MSP ID, for example {@code Org1MSP}
 * @param domain the domain used in the names of its directory, CAs and members, for example {@code
 *     org1}
 * @param nodes the number of peers or orderers, from 1 to {@value #MAX_NODES}
 */
public record OrganizationPlan(String mspId, String domain, int nodes) {

  /** The maximum number of nodes per organization. */
  public static final int MAX_NODES = 1000;

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9.-]{0,62}");

  /**
   * Validates the names, which become part of directory names and certificates.
   *
   * @throws IllegalArgumentException if a name contains anything but letters, digits, dots and
   *     hyphens, or the number of nodes is out of range
   */
  public OrganizationPlan {
    requireName(mspId);
    requireName(domain);
    if (nodes < 1 || nodes > MAX_NODES) {
      throw new IllegalArgumentException(
          mspId + " has " + nodes + " nodes: the number must be between 1 and " + MAX_NODES);
    }
  }

  private static void requireName(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "'"
              + name
              + "' is not a valid organization name: use letters, digits, dots, and hyphens");
    }
  }

  /**
   * Returns a plan whose domain is derived from the MSP ID. For example, {@code Org1MSP} becomes
   * {@code org1}.
   */
  public static OrganizationPlan of(String mspId, int nodes) {
    return new OrganizationPlan(mspId, domainOf(mspId), nodes);
  }

  private static String domainOf(String mspId) {
    String name = mspId.toLowerCase(Locale.ROOT);
    return name.length() > 3 && name.endsWith("msp") ? name.substring(0, name.length() - 3) : name;
  }
}
