// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto;

import java.nio.file.Path;
import java.util.List;

/**
 * The identity of a node, and the organizations that it trusts besides those of its channels.
 *
 * @param mspFolder the MSP folder of the node ({@code peer.mspConfigPath})
 * @param mspId the MSP ID of its organization ({@code peer.localMspId})
 * @param trusted organizations that are trusted without a channel; none in a Fabric network
 * @param maxCachedMembers the number of valid identities to cache for each channel, of peers and as
 *     many of other signers; each takes a few kilobytes, and fewer are cached if they are larger
 */
public record CryptoSettings(
    Path mspFolder, String mspId, List<TrustedFolder> trusted, int maxCachedMembers) {

  private static final int DEFAULT_CACHED_MEMBERS = 4096;

  /** Copies the list. */
  public CryptoSettings {
    trusted = List.copyOf(trusted);
    if (maxCachedMembers < 2) {
      throw new IllegalArgumentException(
          "maxCachedMembers is " + maxCachedMembers + ": it must be at least 2");
    }
  }

  /** A node that trusts only its own organization until it joins channels. */
  public static CryptoSettings of(Path mspFolder, String mspId) {
    return new CryptoSettings(mspFolder, mspId, List.of(), DEFAULT_CACHED_MEMBERS);
  }

  /** These settings with other organizations that are trusted without a channel. */
  public CryptoSettings trusting(List<TrustedFolder> organizations) {
    return new CryptoSettings(mspFolder, mspId, organizations, maxCachedMembers);
  }

  /**
   * An organization that is trusted without a channel.
   *
   * @param folder its MSP folder, or that of one of its members
   * @param mspId its MSP ID
   */
  public record TrustedFolder(Path folder, String mspId) {}
}
