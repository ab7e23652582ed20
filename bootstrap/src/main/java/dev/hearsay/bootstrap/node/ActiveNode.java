// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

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
import dev.hearsay.http.report.ChannelStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * A node of the process from its start to its end, with the keys and certificates that were in its
 * files when it was created. {@link NodeFactory} creates it.
 *
 * @param service the node
 * @param self how it describes itself
 * @param port where it serves
 * @param admin carries out requests on it
 * @param channels returns the status of its channels
 * @param closer closes the node, and what belongs to it alone
 */
record ActiveNode(
    GossipService service,
    SelfDescription self,
    int port,
    AdminBackend admin,
    Supplier<List<ChannelStatus>> channels,
    Closer closer)
    implements AutoCloseable {
  /** How many members of each organization the next node contacts. */
  private static final int CONTACTS = 3;

  /**
   * Some members of each organization. The next node finds the others through them, also if it is
   * itself the bootstrap peer of them all. They are alive, unless all are dead: a node whose
   * certificate has ended takes them for that.
   */
  List<Seed> contacts() {
    NodeView view = service.view();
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
