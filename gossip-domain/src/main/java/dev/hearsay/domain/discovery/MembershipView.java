// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.PkiId;
import java.util.List;
import java.util.Optional;

/** The members of the network, for other packages to read. {@link Discovery} implements it. */
@InternalApi
public interface MembershipView {

  /**
   * The living members of all organizations, without this node, in an order that is the same in
   * every run.
   */
  List<NetworkMember> alive();

  /**
   * The same members in the same order, to select some of them: the same list as long as {@link
   * #version()} is the same, while their metadata and alive messages may be newer in {@link
   * #alive()}.
   */
  default List<NetworkMember> roster() {
    return alive();
  }

  /** A member, alive or dead, or this node itself. */
  Optional<NetworkMember> lookup(PkiId peer);

  /** Whether a peer is a member with an external endpoint, or this node has one. */
  default boolean hasExternalEndpoint(PkiId peer) {
    return lookup(peer).filter(member -> !member.externalEndpoint().isNone()).isPresent();
  }

  /**
   * A number that grows at least whenever a member becomes alive or dead or is removed, gains or
   * loses its external endpoint, or changes the endpoint at which it is reached.
   */
  long version();

  /**
   * Whether members know a greater incarnation of this node, and reject its alive messages: another
   * process with its identity is alive, or was until lately.
   */
  default boolean isSelfOutdated() {
    return false;
  }
}
