// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.network;

import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;

/**
 * What a node keeps when it is restarted: identity and endpoints.
 *
 * @param org its organization
 * @param member its name, keys and certificates
 * @param internalEndpoint where its own organization reaches it
 * @param externalEndpoint where other organizations reach it; {@link Endpoint#NONE} hides it from
 *     them
 */
public record NodeSlot(
    OrgId org, Member member, Endpoint internalEndpoint, Endpoint externalEndpoint) {

  /** Where nodes with sockets serve. */
  public static final String LOOPBACK = "127.0.0.1";

  /** The name of the node, unique in its network. */
  public String name() {
    return member.name();
  }

  /** Whether this node should learn of the other one (discovery §9). */
  boolean shouldSee(NodeSlot other) {
    return org.equals(other.org)
        || (!externalEndpoint.isNone() && !other.externalEndpoint.isNone());
  }
}
