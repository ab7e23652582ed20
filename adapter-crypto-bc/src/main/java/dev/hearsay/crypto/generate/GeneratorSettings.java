// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.generate;

import dev.hearsay.crypto.msp.Role;
import java.net.IDN;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bouncycastle.util.IPAddress;

/**
 * A description of the network to generate.
 *
 * @param folder the target directory, which must be empty or not exist yet
 * @param peerOrganizations the peer organizations
 * @param ordererOrganizations the orderer organizations
 * @param algorithm the algorithm for identity keys
 * @param hosts host names and IP addresses to include in each node's TLS certificate, in addition
 *     to the node's name, {@code localhost} and the loopback addresses; internationalized names are
 *     stored in their ASCII form
 */
public record GeneratorSettings(
    Path folder,
    List<OrganizationPlan> peerOrganizations,
    List<OrganizationPlan> ordererOrganizations,
    KeyAlgorithm algorithm,
    List<String> hosts) {

  /**
   * Matches host names. Underscores are allowed, because they are common in the host names of
   * container networks.
   */
  private static final Pattern NAME =
      Pattern.compile("(\\*\\.)?(?!-)[\\w-]{1,63}(?<!-)(\\.(?!-)[\\w-]{1,63}(?<!-))*+");

  /**
   * Matches a complete or truncated IP address. This cannot match a host name, because a top-level
   * domain is never numeric.
   */
  private static final Pattern NUMERIC = Pattern.compile("(.*\\.)?\\d+");

  private static final int MAX_NAME_LENGTH = 253;

  /**
   * Copies the lists and validates the settings.
   *
   * @throws IllegalArgumentException if there are no organizations, two organizations have the same
   *     name, or a host is neither a host name nor an IP address
   */
  public GeneratorSettings {
    peerOrganizations = List.copyOf(peerOrganizations);
    ordererOrganizations = List.copyOf(ordererOrganizations);
    hosts = hosts.stream().map(GeneratorSettings::host).toList();
    requireDifferentNames(peerOrganizations, ordererOrganizations);
  }

  /** Validates a host and returns it in the form used in certificates. */
  static String host(String text) {
    if (IPAddress.isValid(text)) {
      return text;
    }
    String name = ascii(text);
    // Check the length first, because the regex engine recurses for each dot-separated label in the
    // name.
    if (name.length() > MAX_NAME_LENGTH
        || !NAME.matcher(name).matches()
        || NUMERIC.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "'%s' is neither a host name nor an IP address: omit any port, brackets, and spaces"
              .formatted(text));
    }
    return name;
  }

  /** Returns the ASCII form of a name, or an empty string if it has none. */
  private static String ascii(String name) {
    try {
      return IDN.toASCII(name);
    } catch (IllegalArgumentException impossible) {
      return "";
    }
  }

  /** Returns the directories of all organizations, starting with the peer organizations. */
  Stream<OrganizationFolder> organizations() {
    return Stream.concat(
        peerOrganizations.stream().map(plan -> new OrganizationFolder(folder, plan, Role.PEER)),
        ordererOrganizations.stream()
            .map(plan -> new OrganizationFolder(folder, plan, Role.ORDERER)));
  }

  /** Returns the names of all nodes, such as {@code peer0.org1}. */
  Set<String> nodeNames() {
    return organizations()
        .flatMap(organization -> organization.nodes().stream())
        .map(GeneratedNetwork.Member::name)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  static void requireNode(Set<String> nodeNames, String name) {
    if (!nodeNames.contains(name)) {
      throw new IllegalArgumentException(
          "'%s' is not a node of the specified organizations: use a name such as %s"
              .formatted(name, nodeNames.iterator().next()));
    }
  }

  private static void requireDifferentNames(
      List<OrganizationPlan> peers, List<OrganizationPlan> orderers) {
    if (peers.isEmpty() && orderers.isEmpty()) {
      throw new IllegalArgumentException(
          "there is no organization to generate: specify at least one");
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
