// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.config;

import dev.hearsay.domain.id.PeerIdentity;

/**
 * An orderer in a Byzantine fault tolerant (BFT) channel. The orderer's block signatures identify
 * it by a number instead of by its full identity.
 *
 * @param number the unsigned number that appears in block signatures
 * @param identity the identity that the orderer signs with
 */
public record Consenter(int number, PeerIdentity identity) {}
