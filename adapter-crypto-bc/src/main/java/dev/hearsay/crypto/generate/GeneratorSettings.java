// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.generate;

import java.net.IDN;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bouncycastle.util.IPAddress;

/**
 * The network to generate.
 *
 * @param folder the target folder; it must be empty or not exist
 * @param peerOrganizations the organizations with peers
 * @param ordererOrganizations the organizations with orderers
 * @param algorithm the algorithm of identity keys
 * @param hosts host names and IP addresses for the TLS certificates of nodes, in addition to the
 *     node's name, {@code localhost} and the loopback addresses; international names are kept in
 *     their ASCII form
 */
public record GeneratorSettings(
    Path folder,
    List<OrganizationPlan> peerOrganizations,
    List<OrganizationPlan> ordererOrganizations,
    KeyAlgorithm algorithm,
    List<String> hosts) {

  /** Labels as host names have them, with the underscores of container networks. */
  private static final Pattern NAME =
      Pattern.compile("(\\*\\.)?(?!-)[\\w-]{1,63}(?<!-)(\\.(?!-)[\\w-]{1,63}(?<!-))*+");

  /** An address, or what is left of one: no top-level domain is a number. */
  private static final Pattern NUMERIC = Pattern.compile("(.*\\.)?\\d+");

  private static final int MAX_NAME_LENGTH = 253;

  /**
   * Copies the lists.
   *
   * @throws IllegalArgumentException if there is no organization, two have the same name, or a host
   *     is neither a name nor an address
   */
  public GeneratorSettings {
    peerOrganizations = List.copyOf(peerOrganizations);
    ordererOrganizations = List.copyOf(ordererOrganizations);
    hosts = hosts.stream().map(GeneratorSettings::host).toList();
    requireDifferentNames(peerOrganizations, ordererOrganizations);
  }

  /** The text for the certificate. */
  private static String host(String text) {
    if (IPAddress.isValid(text)) {
      return text;
    }
    String name = ascii(text);
    // The length comes first, because the pattern recurses for each label.
    if (name.length() > MAX_NAME_LENGTH
        || !NAME.matcher(name).matches()
        || NUMERIC.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "'%s' is neither a host name nor an IP address: write it without port, brackets and blanks"
              .formatted(text));
    }
    return name;
  }

  /** Empty if there is no ASCII form. */
  private static String ascii(String name) {
    try {
      return IDN.toASCII(name);
    } catch (IllegalArgumentException impossible) {
      return "";
    }
  }

  private static void requireDifferentNames(
      List<OrganizationPlan> peers, List<OrganizationPlan> orderers) {
    if (peers.isEmpty() && orderers.isEmpty()) {
      throw new IllegalArgumentException("there is no organization to generate: name at least one");
    }
    Set<String> names = new HashSet<>();
    Stream.concat(peers.stream(), orderers.stream())
        .flatMap(plan -> Stream.of(plan.mspId() + " (MSP)", plan.domain()))
        .filter(name -> !names.add(name))
        .findFirst()
        .ifPresent(name -> {
          throw new IllegalArgumentException(
              "two organizations are called " + name + ": give each its own name");
        });
  }
}
