// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.config;

import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.policy.Policy;
import dev.hearsay.domain.policy.Policy.OfGroups;
import dev.hearsay.domain.policy.Policy.OfSigners;
import dev.hearsay.domain.policy.Policy.Share;
import dev.hearsay.domain.policy.PolicyGroup;
import dev.hearsay.domain.policy.Principal.InRole;
import dev.hearsay.domain.policy.Principal.Role;
import dev.hearsay.domain.policy.Signers;
import java.util.List;

/**
 * The policies that determine who may read a channel and who signs its blocks.
 *
 * @param policies the policies of the channel's root group
 * @param level the features that the channel's capabilities enable
 * @param consenters the orderers whose block signatures contain a number instead of a full
 *     identity; empty if the channel has no such orderers
 */
public record ChannelRules(PolicyGroup policies, ChannelLevel level, List<Consenter> consenters) {

  /** The name of the group of organizations that share the ledger. */
  public static final String APPLICATION = "Application";

  /** The name of the group of organizations that order transactions into blocks. */
  public static final String ORDERER = "Orderer";

  private static final String READERS = "Readers";
  private static final String WRITERS = "Writers";
  private static final String BLOCK_VALIDATION = "BlockValidation";

  /** Makes an unmodifiable copy of the list of consenters. */
  public ChannelRules {
    consenters = List.copyOf(consenters);
  }

  /**
   * Returns the default rules: every valid member of an application organization may read the
   * channel, and any member of an orderer organization may sign blocks.
   */
  public static ChannelRules ofMembers(
      List<Organization> applicationOrgs, List<Organization> ordererOrgs) {
    PolicyGroup application = members(READERS, applicationOrgs);
    PolicyGroup orderer = members(WRITERS, ordererOrgs);
    PolicyGroup root =
        PolicyGroup.EMPTY
            .withGroup(
                APPLICATION, application.withPolicy(READERS, new OfGroups(READERS, Share.ANY)))
            .withGroup(
                ORDERER, orderer.withPolicy(BLOCK_VALIDATION, new OfGroups(WRITERS, Share.ANY)));
    return new ChannelRules(root, ChannelLevel.V3_0, List.of());
  }

  /**
   * Returns a group with one subgroup per organization. In each subgroup, the policy named {@code
   * policy} is satisfied by any member of that organization.
   */
  private static PolicyGroup members(String policy, List<Organization> organizations) {
    PolicyGroup group = PolicyGroup.EMPTY;
    for (Organization organization : organizations) {
      Policy anyMember = OfSigners.one(new InRole(organization.org(), Role.MEMBER));
      group =
          group.withGroup(
              organization.org().mspId(), PolicyGroup.EMPTY.withPolicy(policy, anyMember));
    }
    return group;
  }

  /** Returns whether the given signers may read the channel. */
  public boolean mayRead(Signers signers) {
    return policies.group(APPLICATION).isFulfilled(READERS, signers);
  }

  /** Returns whether signatures from the given signers make a block valid. */
  public boolean mayOrder(Signers signers) {
    return policies.group(ORDERER).isFulfilled(BLOCK_VALIDATION, signers);
  }
}
