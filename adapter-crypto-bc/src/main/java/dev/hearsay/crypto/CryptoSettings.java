// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto;

import java.nio.file.Path;
import java.util.List;

/**
 * The location of a node's identity, and the organizations that the node trusts in addition to the
 * members of its channels.
 *
 * @param mspFolder the node's MSP directory ({@code peer.mspConfigPath})
 * @param mspId the MSP ID of the node's organization ({@code peer.localMspId})
 * @param trusted the organizations that are trusted without a shared channel; empty in a Fabric
 *     network
 * @param maxCachedMembers the number of valid peer identities to cache per channel. A second cache
 *     of the same size holds other signers, such as clients and orderers. A typical entry takes a
 *     few kilobytes; if the entries are larger than that, fewer of them are cached
 */
public record CryptoSettings(
    Path mspFolder, String mspId, List<TrustedFolder> trusted, int maxCachedMembers) {

  static final int DEFAULT_CACHED_MEMBERS = 4096;

  /** Copies the list and checks that the cache size is at least 2. */
  public CryptoSettings {
    trusted = List.copyOf(trusted);
    if (maxCachedMembers < 2) {
      throw new IllegalArgumentException(
          "maxCachedMembers is " + maxCachedMembers + ": it must be at least 2");
    }
  }

  /**
   * Returns the settings for a node that trusts only its own organization until it joins a channel.
   */
  public static CryptoSettings of(Path mspFolder, String mspId) {
    return new CryptoSettings(mspFolder, mspId, List.of(), DEFAULT_CACHED_MEMBERS);
  }

  /**
   * Returns a copy of these settings in which the given organizations are the ones trusted without
   * a shared channel.
   */
  public CryptoSettings trusting(List<TrustedFolder> organizations) {
    return new CryptoSettings(mspFolder, mspId, organizations, maxCachedMembers);
  }

  /**
   * An organization that is trusted without a shared channel.
   *
   * @param folder the MSP directory of the organization or of one of its members
   * @param mspId the organization's MSP ID
   */
  public record TrustedFolder(Path folder, String mspId) {}
}
