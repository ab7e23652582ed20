// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.generate;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What {@code hearsay crypto generate} needs from the composition root. Iterating over this object
 * yields the names of the key algorithms, for use in help text.
 *
 * <p>If a request is invalid, the methods throw an {@link IllegalArgumentException} with a one-line
 * message.
 */
public interface CertificateFiles extends Iterable<String> {
  /**
   * A network to generate or update.
   *
   * @param out the directory of the network
   * @param ordererOrg the MSP ID of an organization with one orderer, or null for none
   * @param algorithm the name of the algorithm for identity keys
   * @param hosts the arguments of {@code --san}
   */
  record Request(
      Path out,
      List<Peers> orgs,
      @Nullable String ordererOrg,
      String algorithm,
      List<String> hosts) {}

  /** An organization and its number of peers. */
  record Peers(String mspId, int count) {}

  /**
   * Writes a new network.
   *
   * @param ifMissing whether to write nothing, instead of failing, if the directory is not empty
   * @return the directories of the organizations that were written, by MSP ID
   */
  Map<String, Path> generate(Request network, boolean ifMissing);

  /** Adds the nodes that a network lacks, and returns their directories by name. */
  Map<String, Path> extend(Request network);

  /** Replaces the certificates of nodes, and returns their directories by name. */
  Map<String, Path> renew(Request network, List<String> nodes);
}
