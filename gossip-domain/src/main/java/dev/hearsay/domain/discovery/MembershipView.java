// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.PkiId;
import java.util.List;
import java.util.Optional;

/**
 * A read-only view of the network's members, for use by other packages. {@link Discovery}
 * implements this interface.
 */
@InternalApi
public interface MembershipView {

  /**
   * Returns the live members of all organizations, excluding this node, in a deterministic order.
   */
  List<NetworkMember> alive();

  /**
   * Returns the same members as {@link #alive()} in the same order, for use in peer selection. The
   * same list is returned as long as {@link #version()} is unchanged, so the members' metadata and
   * heartbeats may be out of date.
   */
  default List<NetworkMember> roster() {
    return alive();
  }

  /** Looks up a member, which may be alive, dead or this node itself. */
  Optional<NetworkMember> lookup(PkiId peer);

  /**
   * Returns whether the given member, which may be this node, is known and has an external
   * endpoint.
   */
  default boolean hasExternalEndpoint(PkiId peer) {
    return lookup(peer).filter(member -> !member.externalEndpoint().isNone()).isPresent();
  }

  /**
   * Returns a counter that increases whenever a member is marked alive, is declared dead, is
   * removed, gains or loses its external endpoint, or changes the endpoint at which it is reached.
   * The counter may also increase at other times.
   */
  long version();

  /**
   * Returns whether members have seen a higher incarnation of this node, and therefore reject its
   * heartbeats. If so, another process with the same identity is running, or was running until
   * recently.
   */
  default boolean isSelfOutdated() {
    return false;
  }
}
