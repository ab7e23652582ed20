// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.doctor;

import dev.hearsay.application.base.ListenAddress;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.cli.doctor.PeerDiagnosis.Contact;
import dev.hearsay.cli.node.NodePreview;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.net.BindAddress;
import dev.hearsay.peer.NodeEndpoints;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The checks that contact the same peers as the node would: its bootstrap peers and the anchor
 * peers of its channels. If the node is running on this machine, its own endpoints are tested too.
 * All addresses are contacted concurrently, and an address is contacted again only to diagnose a
 * failure.
 */
final class PeerChecks {
  private final NodePreview node;
  private final InstantSource clock;
  private final Map<Endpoint, Contact> contacts = new LinkedHashMap<>();
  private final Set<Endpoint> reported = new HashSet<>();
  private final Set<Finding> findings = new LinkedHashSet<>();

  PeerChecks(NodePreview node, InstantSource clock) {
    this.node = node;
    this.clock = clock;
  }

  /** Returns the addresses that were contacted. */
  List<String> contacts() {
    return contacts.keySet().stream().map(Endpoint::text).toList();
  }

  /** An address to contact, together with a check that the expected peer is at that address. */
  private record Visit(Endpoint endpoint, Consumer<Contact> check) {}

  /**
   * Contacts all addresses.
   *
   * @return the findings, in the order of the addresses
   */
  List<Finding> find() throws InterruptedException {
    List<Visit> visits = visits();
    List<Endpoint> addresses = visits.stream().map(Visit::endpoint).distinct().toList();
    Iterator<Contact> results =
        ConcurrentChecks.ask(addresses, endpoint -> PeerDiagnosis.of(node, clock, endpoint))
            .iterator();
    addresses.forEach(endpoint -> contacts.put(endpoint, results.next()));
    visits.forEach(
        visit -> visit.check().accept(Objects.requireNonNull(contacts.get(visit.endpoint()))));
    return List.copyOf(findings);
  }

  private List<Visit> visits() {
    List<Visit> visits = new ArrayList<>();
    NodeEndpoints endpoints = node.settings().endpoints();
    Set<Endpoint> own = new LinkedHashSet<>(List.of(endpoints.internal(), endpoints.external()));
    own.remove(Endpoint.NONE);
    if (isRunningHere()) {
      for (Endpoint endpoint : own) {
        visits.add(new Visit(endpoint, contact -> checkOwn(endpoint, contact)));
      }
    }
    for (Endpoint endpoint : endpoints.bootstrap()) {
      if (!own.contains(endpoint)) {
        visits.add(new Visit(endpoint, contact -> checkBootstrap(endpoint, contact)));
      }
    }
    for (JoinBlock channel : node.channels()) {
      for (Organization org : channel.config().applicationOrgs()) {
        for (Endpoint endpoint : org.anchors()) {
          if (!own.contains(endpoint) && mayContact(org.org())) {
            visits.add(
                new Visit(
                    endpoint,
                    contact -> checkAnchor(channel.channel(), org.org(), endpoint, contact)));
          }
        }
      }
    }
    return visits;
  }

  private OrgId org() {
    return node.crypto().self().org();
  }

  /**
   * Returns whether the node would contact an organization. A node without an external endpoint
   * contacts only its own organization.
   */
  private boolean mayContact(OrgId other) {
    return other.equals(org()) || !node.settings().endpoints().external().isNone();
  }

  /** Returns whether something is listening for TCP connections on the node's listen address. */
  private boolean isRunningHere() {
    ListenAddress listen = node.settings().listen();
    try (Socket socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(BindAddress.localHost(listen.host()), listen.port()),
          (int) node.settings().dialTimeout().toMillis());
      return true;
    } catch (IOException | IllegalArgumentException closed) {
      return false;
    }
  }

  private void checkOwn(Endpoint endpoint, Contact contact) {
    Finding finding = contact.finding();
    if (contact.org() != null && !contact.isSelf()) {
      add(
          Problem.OWN_ENDPOINT_UNREACHABLE,
          "a process is listening on %s, but the node's endpoint %s leads to a different peer, which belongs to %s"
              .formatted(node.settings().listen(), endpoint, contact.org()));
    } else if (finding != null) {
      switch (finding.problem()) {
        case PEER_UNREACHABLE, NO_GOSSIP_PEER ->
            findings.add(
                finding.restated(
                    Problem.OWN_ENDPOINT_UNREACHABLE,
                    "a process is listening on %s, but the node is not reachable at its endpoint %s"
                        .formatted(node.settings().listen(), finding.evidence())));
        case ENDPOINT_NOT_IN_CERTIFICATE, CERTIFICATE_ENDS, CLOCK_OFF -> {
          // FileChecks has already reported these problems.
        }
        default -> findings.add(finding);
      }
    }
  }

  private void checkBootstrap(Endpoint endpoint, Contact contact) {
    if (contact.isOutside(org())) {
      add(
          Problem.BOOTSTRAP_PEER_OF_ANOTHER_ORGANIZATION,
          "the bootstrap peer %s belongs to %s, but this node belongs to %s"
              .formatted(endpoint, contact.org(), org()));
    } else {
      report(endpoint, "bootstrap peer", contact);
    }
  }

  private void checkAnchor(ChannelId channel, OrgId declared, Endpoint endpoint, Contact contact) {
    if (contact.isOutside(declared)) {
      add(
          Problem.ANCHOR_PEER_OF_ANOTHER_ORGANIZATION,
          "channel %s lists %s as an anchor peer of %s, but it belongs to %s"
              .formatted(channel, endpoint, declared, contact.org()));
    } else {
      report(endpoint, "anchor peer of %s in %s".formatted(declared, channel), contact);
    }
  }

  /** Records the problem found while contacting an address, once per address. */
  private void report(Endpoint endpoint, String role, Contact contact) {
    Finding finding = contact.finding();
    if (reported.add(endpoint) && finding != null) {
      findings.add(finding.restated(finding.problem(), role + ": " + finding.evidence()));
    }
  }

  private void add(Problem problem, String evidence) {
    findings.add(new Finding(problem, evidence));
  }
}
