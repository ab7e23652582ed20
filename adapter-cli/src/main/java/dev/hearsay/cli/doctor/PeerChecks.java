// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.doctor;

import dev.hearsay.application.base.ListenAddress;
import dev.hearsay.application.base.NodeEndpoints;
import dev.hearsay.cli.doctor.GossipProbe.Answer;
import dev.hearsay.cli.node.NodePreview;
import dev.hearsay.crypto.msp.ParsedIdentity;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.handshake.HandshakeResult;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.grpc.GrpcTransports;
import dev.hearsay.grpc.TransportSecurity.MutualTls;
import dev.hearsay.ledger.ChannelFile;
import java.io.IOException;
import java.net.InetAddress;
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
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The checks that contact the same peers as the node would: its bootstrap peers and the anchor
 * peers of its channels. If the node is running on this machine, its own endpoints are tested too.
 * All addresses are contacted concurrently, and an address is contacted again only to diagnose a
 * failure.
 */
final class PeerChecks implements AutoCloseable {
  /**
   * Matches the errors that Fabric peers and Hearsay nodes return if a client presents no
   * certificate.
   */
  private static final Pattern NO_CLIENT_CERTIFICATE =
      Pattern.compile("no.TLS.certificate", Pattern.CASE_INSENSITIVE);

  /**
   * Matches the errors that peers return if a client's TLS certificate differs from the one in its
   * gossip handshake.
   */
  private static final Pattern OTHER_CLIENT_CERTIFICATE =
      Pattern.compile("in remote hash of TLS cert|TLS_BINDING_MISMATCH");

  private final NodePreview node;
  private final InstantSource clock;
  private final GrpcTransports transports = new GrpcTransports(1, ConcurrentChecks.MAX_CONCURRENT);
  private final GossipProbe probe;
  private final Map<Endpoint, Contact> contacts = new LinkedHashMap<>();
  private final Set<Endpoint> reported = new HashSet<>();
  private final Set<Finding> findings = new LinkedHashSet<>();

  /**
   * The result of contacting an address.
   *
   * @param identity the identity that the peer claimed, or null if no peer identified itself
   * @param findings the problems found during the contact; they apply only if the peer at the
   *     address is the expected one
   */
  private record Contact(@Nullable ParsedIdentity identity, List<Finding> findings) {
    static Contact failed(Problem mistake, String evidence) {
      return new Contact(null, List.of(new Finding(mistake, evidence)));
    }

    Optional<ParsedIdentity> peer() {
      return Optional.ofNullable(identity);
    }

    /** Returns the peer's organization if it differs from the expected organization. */
    Optional<OrgId> otherThan(OrgId expected) {
      return peer().map(ParsedIdentity::org).filter(org -> !org.equals(expected));
    }
  }

  PeerChecks(NodePreview node, InstantSource clock) {
    this.node = node;
    this.clock = clock;
    this.probe = newProbe(node.tlsRoots());
  }

  private GossipProbe newProbe(List<Bytes> tlsRoots) {
    return new GossipProbe(node.settings().transport(), transports, tlsRoots, node.crypto(), clock);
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
    Iterator<Contact> results = ConcurrentChecks.ask(addresses, this::contact).iterator();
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
    for (ChannelFile channel : node.channels()) {
      for (Organization org : channel.config().applicationOrgs()) {
        for (Endpoint endpoint : org.anchors()) {
          if (!own.contains(endpoint) && mayContact(org.org())) {
            visits.add(
                new Visit(endpoint, contact -> checkAnchor(channel, org.org(), endpoint, contact)));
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

  // ---- checking who is at each address

  /** Returns whether something is listening on the node's listen address. */
  private boolean isRunningHere() {
    ListenAddress listen = node.settings().listen();
    try (Socket socket = new Socket()) {
      InetAddress address = InetAddress.getByName(listen.host());
      socket.connect(
          new InetSocketAddress(
              address.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : address,
              listen.port()),
          dialMillis());
      return true;
    } catch (IOException | IllegalArgumentException closed) {
      return false;
    }
  }

  private int dialMillis() {
    return (int) node.settings().transport().timeouts().dial().toMillis();
  }

  private void checkOwn(Endpoint endpoint, Contact contact) {
    PkiId self = node.crypto().self().pkiId();
    Optional<ParsedIdentity> other =
        contact
            .peer()
            .filter(peer -> !node.crypto().pkiIdOf(peer.identity()).equals(Optional.of(self)));
    if (other.isPresent()) {
      add(
          Problem.OWN_ENDPOINT_UNREACHABLE,
          "a process is listening on %s, but the node's endpoint %s leads to a different peer, which belongs to %s"
              .formatted(node.settings().listen(), endpoint, other.get().org()));
      return;
    }
    for (Finding finding : contact.findings()) {
      switch (finding.problem()) {
        case PEER_UNREACHABLE, NO_GOSSIP_PEER ->
            add(
                Problem.OWN_ENDPOINT_UNREACHABLE,
                "a process is listening on %s, but the node is not reachable at its endpoint %s"
                    .formatted(node.settings().listen(), finding.evidence()));
        case ENDPOINT_NOT_IN_CERTIFICATE, CERTIFICATE_ENDS, CLOCK_OFF -> {
          // FileChecks has already reported these problems.
        }
        default -> findings.add(finding);
      }
    }
  }

  private void checkBootstrap(Endpoint endpoint, Contact contact) {
    Optional<OrgId> other = contact.otherThan(org());
    if (other.isPresent()) {
      add(
          Problem.BOOTSTRAP_PEER_OF_ANOTHER_ORGANIZATION,
          "the bootstrap peer %s belongs to %s, but this node belongs to %s"
              .formatted(endpoint, other.get(), org()));
    } else {
      report(endpoint, "bootstrap peer", contact);
    }
  }

  private void checkAnchor(
      ChannelFile channel, OrgId declared, Endpoint endpoint, Contact contact) {
    Optional<OrgId> other = contact.otherThan(declared);
    if (other.isPresent()) {
      add(
          Problem.ANCHOR_PEER_OF_ANOTHER_ORGANIZATION,
          "channel %s lists %s as an anchor peer of %s, but it belongs to %s"
              .formatted(channel.channel(), endpoint, declared, other.get()));
    } else {
      String role = "anchor peer of %s in %s".formatted(declared, channel.channel());
      report(endpoint, role, contact);
    }
  }

  /**
   * Records the problems found while contacting an address. They are recorded only once per
   * address.
   */
  private void report(Endpoint endpoint, String role, Contact contact) {
    if (reported.add(endpoint)) {
      contact
          .findings()
          .forEach(finding -> add(finding.problem(), role + ": " + finding.evidence()));
    }
  }

  private void add(Problem mistake, String evidence) {
    findings.add(new Finding(mistake, evidence));
  }

  // ---- contacting peers

  private Contact contact(Endpoint endpoint) throws InterruptedException {
    return switch (probe.contact(endpoint)) {
      case Answer.Handshake handshake -> identified(endpoint, handshake);
      case Answer.NoHandshake(String detail) -> silent(endpoint, detail);
      case Answer.NoConnection(String detail) -> unconnected(endpoint, detail);
    };
  }

  private static Contact identified(Endpoint endpoint, Answer.Handshake handshake) {
    Optional<ParsedIdentity> peer = ParsedIdentity.parse(handshake.claim().identity());
    String org = peer.map(ParsedIdentity::org).map(OrgId::mspId).orElse("an unknown organization");
    List<Finding> findings = new ArrayList<>();
    if (handshake.verdict() instanceof HandshakeResult.Rejected(Rejection reason, String detail)) {
      findings.add(rejected(endpoint, org, reason, detail));
    } else if (!handshake.refusal().isEmpty()) {
      findings.add(refused(endpoint, org, handshake.refusal()));
    }
    return new Contact(peer.orElse(null), findings);
  }

  private static Finding refused(Endpoint endpoint, String org, String refusal) {
    return OTHER_CLIENT_CERTIFICATE.matcher(refusal).find()
        ? proxy(endpoint, org)
        : new Finding(
            Problem.OTHER_CONFIGURATION,
            "%s of %s rejects this node: %s".formatted(endpoint, org, refusal));
  }

  private static Finding rejected(Endpoint endpoint, String org, Rejection reason, String detail) {
    return switch (reason) {
      case TLS_BINDING_MISMATCH -> proxy(endpoint, org);
      case EXPIRED_IDENTITY ->
          new Finding(Problem.CERTIFICATE_ENDS, "%s of %s: %s".formatted(endpoint, org, detail));
      default ->
          new Finding(
              Problem.OTHER_CONFIGURATION,
              "this node rejects %s of %s: %s, %s".formatted(endpoint, org, reason, detail));
    };
  }

  private static Finding proxy(Endpoint endpoint, String org) {
    return new Finding(
        Problem.TLS_ENDED_BY_PROXY,
        "%s leads to a peer of %s, but TLS is terminated between this node and that peer"
            .formatted(endpoint, org));
  }

  private Contact silent(Endpoint endpoint, String detail) {
    // With TLS 1.3, the connection may open before the remote side checks the client certificate.
    Optional<Contact> refused = certificateRefused(endpoint, detail);
    if (refused.isPresent()) {
      return refused.get();
    }
    return NO_CLIENT_CERTIFICATE.matcher(detail).find()
        ? Contact.failed(
            Problem.TLS_ENDED_BY_PROXY,
            "this node presents a TLS certificate to %s, but the peer reports that it received none"
                .formatted(endpoint))
        : Contact.failed(Problem.NO_GOSSIP_PEER, "%s: %s".formatted(endpoint, detail));
  }

  /**
   * Returns the problem with this node's TLS certificate, or empty if the remote side did not
   * reject the certificate.
   */
  private Optional<Contact> certificateRefused(Endpoint endpoint, String detail) {
    if (TlsCertificate.isRefusedAsClient(node.settings().transport().security(), detail)) {
      return Optional.of(
          Contact.failed(
              Problem.CERTIFICATE_PURPOSE,
              "%s rejects this node's TLS certificate, which is not valid for client authentication: %s"
                  .formatted(endpoint, detail)));
    }
    return detail.contains("does not accept this node's TLS certificate")
        ? Optional.of(
            Contact.failed(
                Problem.CLIENT_CERTIFICATE_REFUSED, "%s: %s".formatted(endpoint, detail)))
        : Optional.empty();
  }

  private boolean isSecured() {
    return node.settings().transport().security() instanceof MutualTls;
  }

  /** Diagnoses why a connection could not be established. */
  private Contact unconnected(Endpoint endpoint, String detail) throws InterruptedException {
    TlsCertificate server;
    try (Socket socket = new Socket()) {
      // Wait longer if the server has presented a certificate before. Such a server may be slow,
      // but it will present the certificate again.
      socket.setSoTimeout(detail.contains("TLS certificate") ? 4 * dialMillis() : dialMillis());
      try {
        socket.connect(new InetSocketAddress(endpoint.host(), endpoint.port()), dialMillis());
      } catch (IOException | IllegalArgumentException closed) {
        return Contact.failed(Problem.PEER_UNREACHABLE, "%s: %s".formatted(endpoint, detail));
      }
      if (!isSecured()) {
        return Contact.failed(Problem.NO_GOSSIP_PEER, "%s: %s".formatted(endpoint, detail));
      }
      server = TlsCertificate.presentedTo(socket, endpoint.host());
    } catch (IOException noTls) {
      return Contact.failed(Problem.NO_GOSSIP_PEER, "%s: %s".formatted(endpoint, detail));
    }
    return refusedTls(endpoint, server, detail);
  }

  private Contact refusedTls(Endpoint endpoint, TlsCertificate server, String detail)
      throws InterruptedException {
    Optional<Contact> refused = certificateRefused(endpoint, detail);
    if (refused.isPresent()) {
      return refused.get();
    }
    if (clock.instant().isAfter(server.end())) {
      return Contact.failed(
          Problem.CERTIFICATE_ENDS,
          "the TLS certificate of %s expired at %s: %s".formatted(endpoint, server.end(), server));
    }
    if (clock.instant().isBefore(server.begin())) {
      return Contact.failed(
          Problem.CLOCK_OFF,
          "this machine's clock shows %s, but the TLS certificate of %s is valid from %s"
              .formatted(clock.instant(), endpoint, server.begin()));
    }
    if (!server.isForServers()) {
      return Contact.failed(
          Problem.CERTIFICATE_PURPOSE,
          "the TLS certificate of %s is not valid for server authentication: %s"
              .formatted(endpoint, server));
    }
    if (!server.isIssuedBy(node.tlsRoots())) {
      return ofUnknownAuthority(endpoint, server);
    }
    return server.isFor(endpoint.host()) ? retry(endpoint) : otherHost(endpoint, server);
  }

  /**
   * Contacts a server again after its certificate has turned out to be valid. The first attempt may
   * have timed out, because the first handshakes in this process are slow and compete with each
   * other for the CPU.
   */
  private Contact retry(Endpoint endpoint) throws InterruptedException {
    return switch (probe.contact(endpoint)) {
      case Answer.Handshake handshake -> identified(endpoint, handshake);
      case Answer.NoHandshake(String detail) -> silent(endpoint, detail);
      case Answer.NoConnection(String detail) ->
          Contact.failed(Problem.NO_GOSSIP_PEER, "%s: %s".formatted(endpoint, detail));
    };
  }

  private static Contact otherHost(Endpoint endpoint, TlsCertificate server) {
    return Contact.failed(
        Problem.ENDPOINT_NOT_IN_CERTIFICATE,
        "the TLS certificate at %s is for %s".formatted(endpoint, server.hosts()));
  }

  /**
   * Finds out who is behind an untrusted certificate: either a peer whose CA this node does not
   * know, or something other than the peer, such as a proxy.
   */
  private Contact ofUnknownAuthority(Endpoint endpoint, TlsCertificate server)
      throws InterruptedException {
    try (GossipProbe accepting = newProbe(List.of(server.encoded()))) {
      return switch (accepting.listen(endpoint)) {
        case Answer.Handshake handshake -> {
          Optional<ParsedIdentity> peer = ParsedIdentity.parse(handshake.claim().identity());
          String org = peer.map(ParsedIdentity::org).map(OrgId::mspId).orElse("no organization");
          yield new Contact(
              peer.orElse(null),
              List.of(
                  handshake.claim().tlsCertHash().equals(server.hash())
                      ? new Finding(
                          Problem.TLS_ROOTS_MISSING,
                          "%s of %s has a TLS certificate from a CA that this node does not trust: %s"
                              .formatted(endpoint, org, server))
                      : proxy(endpoint, org)));
        }
        case Answer.NoConnection ignored when !server.isFor(endpoint.host()) ->
            otherHost(endpoint, server);
        case Answer.NoConnection(String detail) -> stranger(endpoint, server, detail);
        case Answer.NoHandshake(String detail) -> stranger(endpoint, server, detail);
      };
    }
  }

  private static Contact stranger(Endpoint endpoint, TlsCertificate server, String detail) {
    return Contact.failed(
        Problem.TLS_ENDED_BY_PROXY,
        ("the TLS certificate at %s does not belong to any known organization (%s), and no peer"
                + " identified itself: %s")
            .formatted(endpoint, server, detail));
  }

  @Override
  public void close() {
    probe.close();
    transports.close();
  }
}
