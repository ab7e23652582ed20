// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.network;

import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;

/**
 * The identity and endpoints that a node keeps across restarts.
 *
 * @param org the node's organization
 * @param member the node's name, keys and certificates
 * @param internalEndpoint the endpoint used within the node's organization
 * @param externalEndpoint the endpoint used by other organizations, or {@link Endpoint#NONE} to
 *     hide the node from them
 */
public record NodeSlot(
    OrgId org, Member member, Endpoint internalEndpoint, Endpoint externalEndpoint) {

  /** The address that socket-based nodes listen on. */
  public static final String LOOPBACK = "127.0.0.1";

  /** Returns the node's name, which is unique within its network. */
  public String name() {
    return member.name();
  }

  /** Returns whether this node should discover {@code other} (discovery §9). */
  boolean shouldSee(NodeSlot other) {
    return org.equals(other.org)
        || (!externalEndpoint.isNone() && !other.externalEndpoint.isNone());
  }
}
