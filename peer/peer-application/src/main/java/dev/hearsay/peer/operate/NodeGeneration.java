// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.operate;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.node.NodeView;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.peer.startup.FullNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * One node in the process, from startup to shutdown. It uses the keys and certificates that were on
 * disk when it was created.
 *
 * @param full the node
 * @param self the node's description of itself
 * @param port the port on which the node listens
 * @param statuses supplies the status of the node's channels
 * @param closer closes the node and the resources that only it uses
 */
public record NodeGeneration(
    FullNode full, SelfDescription self, int port, ChannelStatuses statuses, Closer closer)
    implements AutoCloseable {
  /** The number of members per organization that a replacement node contacts. */
  private static final int CONTACTS = 3;

  /** Returns the gossip node. */
  public GossipService service() {
    return full.service();
  }

  /**
   * Returns a few members of each organization, through which a replacement node discovers the
   * remaining members. This works even if the node being replaced is the bootstrap peer of all the
   * others. Live members are chosen if there are any. Otherwise, dead members are chosen, because a
   * node whose certificate has expired declares all members dead.
   */
  List<Seed> contacts() {
    NodeView view = service().view();
    Map<PkiId, OrgId> orgs = new HashMap<>();
    for (ValidatedIdentity identity : view.identities()) {
      orgs.put(identity.pkiId(), identity.org());
    }
    Map<OrgId, Integer> counts = new HashMap<>();
    List<Seed> contacts = new ArrayList<>();
    for (NetworkMember member : view.alive().isEmpty() ? view.dead() : view.alive()) {
      OrgId org = orgs.get(member.pkiId());
      boolean isOwn = self.org().equals(org);
      Endpoint endpoint = isOwn ? member.preferredEndpoint() : member.externalEndpoint();
      if (org != null && endpoint.isDialable() && counts.merge(org, 1, Integer::sum) <= CONTACTS) {
        contacts.add(isOwn ? new Seed.Bootstrap(endpoint) : new Seed.Anchor(endpoint, org));
      }
    }
    return contacts;
  }

  @Override
  public void close() {
    closer.close();
  }
}
