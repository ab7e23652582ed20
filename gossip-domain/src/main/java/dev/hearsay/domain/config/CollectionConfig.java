// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.config;

import dev.hearsay.domain.policy.Policy;
import dev.hearsay.domain.policy.PolicyGroup;
import dev.hearsay.domain.policy.Signers;

/**
 * A private data collection, as defined by its chaincode.
 *
 * @param name the collection's name within the chaincode
 * @param members the policy that determines who may have the data
 * @param blockToLive the unsigned number of blocks for which the data remains readable after the
 *     block that contains its transaction; 0 for no limit
 */
public record CollectionConfig(String name, Policy.OfSigners members, long blockToLive) {

  private static final String MEMBERS = "Members";

  /** Returns whether the given signer is authorized to receive the data. */
  public boolean admits(Signers signer) {
    return PolicyGroup.EMPTY.withPolicy(MEMBERS, members).isFulfilled(MEMBERS, signer);
  }
}
