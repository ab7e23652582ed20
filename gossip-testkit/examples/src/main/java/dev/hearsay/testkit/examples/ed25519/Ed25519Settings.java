// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.ed25519;

import dev.hearsay.domain.id.OrgId;
import java.nio.file.Path;
import java.util.List;

/**
 * The location of a node's identity, and the organizations that the node trusts before it joins a
 * channel.
 *
 * @param mspFolder the node's MSP directory
 * @param org the node's organization
 * @param trusted the other organizations that are trusted without a shared channel
 */
public record Ed25519Settings(Path mspFolder, OrgId org, List<TrustedFolder> trusted) {

  /** Makes an unmodifiable copy of the list. */
  public Ed25519Settings {
    trusted = List.copyOf(trusted);
  }

  /**
   * Returns the settings for a node that trusts only its own organization until it joins a channel.
   */
  public static Ed25519Settings of(Path mspFolder, OrgId org) {
    return new Ed25519Settings(mspFolder, org, List.of());
  }

  /**
   * An organization that is trusted without a shared channel.
   *
   * @param mspFolder the MSP directory of the organization or of one of its nodes
   * @param org the organization
   */
  public record TrustedFolder(Path mspFolder, OrgId org) {}
}
