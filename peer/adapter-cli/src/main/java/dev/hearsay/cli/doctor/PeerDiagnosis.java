// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.doctor;

import dev.hearsay.cli.doctor.GossipProbe.Answer.Failed;
import dev.hearsay.cli.doctor.GossipProbe.Answer.Handshake;
import dev.hearsay.cli.node.NodePreview;
import dev.hearsay.domain.handshake.HandshakeResult;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.TlsFailure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Contacts one address and, if that fails, finds out why. */
final class PeerDiagnosis {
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
  private final Endpoint endpoint;
  private final GossipProbe probe;

  /**
   * The result of contacting an address.
   *
   * @param org the organization that the peer claimed, or null if no peer identified itself
   * @param isSelf whether the peer claimed the identity of the examined node
   * @param finding the problem, or null if there is none; it applies only if the peer at the
   *     address is the expected one
   */
  record Contact(@Nullable OrgId org, boolean isSelf, @Nullable Finding finding) {
    /** Returns whether a peer identified itself as a member of another organization. */
    boolean isOutside(OrgId expected) {
      return org != null && !org.equals(expected);
    }

    private boolean isPeer() {
      return org != null || finding == null;
    }

    private boolean isReachable() {
      return finding == null || finding.problem() != Problem.PEER_UNREACHABLE;
    }
  }

  private PeerDiagnosis(
      NodePreview node, InstantSource clock, Endpoint endpoint, GossipProbe probe) {
    this.node = node;
    this.clock = clock;
    this.endpoint = endpoint;
    this.probe = probe;
  }

  /**
   * Contacts an endpoint on behalf of a node. Of several addresses, the result describes one at
   * which a peer identified itself, or else one that was reachable.
   */
  static Contact of(NodePreview node, InstantSource clock, Endpoint endpoint)
      throws InterruptedException {
    List<Contact> contacts =
        ConcurrentChecks.askEveryAddress(
            endpoint, address -> at(node, clock, address), Contact::isPeer);
    return contacts.getLast().isPeer()
        ? contacts.getLast()
        : contacts.stream().filter(Contact::isReachable).findFirst().orElse(contacts.getFirst());
  }

  private static Contact at(NodePreview node, InstantSource clock, Endpoint endpoint)
      throws InterruptedException {
    try (GossipProbe probe = new GossipProbe(node, clock, endpoint)) {
      probe.start();
      return new PeerDiagnosis(node, clock, endpoint, probe).contact(false);
    }
  }

  private Contact contact(boolean isRetry) throws InterruptedException {
    return switch (probe.contact()) {
      case Handshake handshake -> identified(handshake, org -> rejection(handshake, org));
      case Failed failure -> diagnose(failure, isRetry);
    };
  }

  // ---- The peer has identified itself

  /**
   * Describes the peer that sent a handshake.
   *
   * @param problem takes the name of the peer's organization
   */
  private Contact identified(Handshake handshake, Function<String, @Nullable Finding> problem) {
    PeerIdentity identity = handshake.claim().identity();
    Optional<OrgId> org =
        handshake.verdict() instanceof HandshakeResult.Accepted accepted
            ? Optional.of(accepted.peer().org())
            : node.adapters().claimedOrg(identity);
    return new Contact(
        org.orElse(null),
        node.crypto().pkiIdOf(identity).equals(Optional.of(node.crypto().self().pkiId())),
        problem.apply(org.map(OrgId::mspId).orElse("an unknown organization")));
  }

  /** Returns why one side rejects the other, or null if both sides accept each other. */
  private @Nullable Finding rejection(Handshake handshake, String org) {
    if (handshake.verdict() instanceof HandshakeResult.Rejected(Rejection reason, String detail)) {
      return switch (reason) {
        case TLS_BINDING_MISMATCH -> proxy(org);
        case EXPIRED_IDENTITY ->
            new Finding(Problem.CERTIFICATE_ENDS, "%s of %s: %s".formatted(endpoint, org, detail));
        default ->
            new Finding(
                Problem.OTHER_CONFIGURATION,
                "this node rejects %s of %s: %s, %s".formatted(endpoint, org, reason, detail));
      };
    }
    if (handshake.refusal().isEmpty()) {
      return null;
    }
    return OTHER_CLIENT_CERTIFICATE.matcher(handshake.refusal()).find()
        ? proxy(org)
        : new Finding(
            Problem.OTHER_CONFIGURATION,
            "%s of %s rejects this node: %s".formatted(endpoint, org, handshake.refusal()));
  }

  private Finding proxy(String org) {
    return new Finding(
        Problem.TLS_ENDED_BY_PROXY,
        "%s leads to a peer of %s, but TLS is terminated between this node and that peer"
            .formatted(endpoint, org));
  }

  // ---- No peer has identified itself

  private Contact diagnose(Failed failure, boolean isRetry) throws InterruptedException {
    // With TLS 1.3, the connection may open before the remote side checks the client certificate.
    if (TlsCertificate.isRefusedAsClient(node.settings().tls(), failure.tls())) {
      return failed(
          Problem.CERTIFICATE_PURPOSE,
          "%s rejects this node's TLS certificate, which is not valid for client authentication: %s"
              .formatted(endpoint, failure.detail()));
    }
    if (failure.tls() == TlsFailure.CERTIFICATE_REJECTED) {
      return failed(Problem.CLIENT_CERTIFICATE_REFUSED, failure);
    }
    if (failure.connected() && NO_CLIENT_CERTIFICATE.matcher(failure.detail()).find()) {
      return failed(
          Problem.TLS_ENDED_BY_PROXY,
          "this node presents a TLS certificate to %s, but the peer reports that it received none"
              .formatted(endpoint));
    }
    return failure.connected() || isRetry
        ? failed(Problem.NO_GOSSIP_PEER, failure)
        : unconnected(failure);
  }

  /**
   * Diagnoses why a connection could not be established, by fetching the server's certificate over
   * a plain socket. If the transport does not run TLS directly over TCP, only its own report is
   * available.
   */
  private Contact unconnected(Failed failure) throws InterruptedException {
    int millis = (int) node.settings().dialTimeout().toMillis();
    TlsCertificate server = null;
    Socket socket = new Socket();
    try (socket) {
      // Wait longer if the server has presented a certificate before. Such a server may be slow,
      // but it will present the certificate again.
      socket.setSoTimeout(failure.tls() == null ? millis : 4 * millis);
      socket.connect(new InetSocketAddress(endpoint.hostToDial(), endpoint.port()), millis);
      if (node.settings().tls() != null) {
        server = TlsCertificate.presentedTo(socket, endpoint.host());
      }
    } catch (IOException | IllegalArgumentException unavailable) {
      // The diagnosis continues without the certificate.
    }
    if (server != null) {
      return inspect(server);
    }
    if (failure.tls() == TlsFailure.UNTRUSTED_CERTIFICATE) {
      return failed(Problem.TLS_ROOTS_MISSING, failure);
    }
    return failed(
        socket.isConnected() ? Problem.NO_GOSSIP_PEER : Problem.PEER_UNREACHABLE, failure);
  }

  private Contact inspect(TlsCertificate server) throws InterruptedException {
    if (clock.instant().isAfter(server.end())) {
      return failed(
          Problem.CERTIFICATE_ENDS,
          "the TLS certificate of %s expired at %s: %s".formatted(endpoint, server.end(), server));
    }
    if (clock.instant().isBefore(server.begin())) {
      return failed(
          Problem.CLOCK_OFF,
          "this machine's clock shows %s, but the TLS certificate of %s is valid from %s"
              .formatted(clock.instant(), endpoint, server.begin()));
    }
    if (!server.isForServers()) {
      return failed(
          Problem.CERTIFICATE_PURPOSE,
          "the TLS certificate of %s is not valid for server authentication: %s"
              .formatted(endpoint, server));
    }
    Optional<Finding> refusal = server.refusalBy(node.tlsRoots());
    if (refusal.isPresent()) {
      return refusal.get().problem() == Problem.TLS_ROOTS_MISSING
          ? untrusted(server)
          : failed(refusal.get().problem(), endpoint + ": " + refusal.get().evidence());
    }
    // If the certificate is valid, the first attempt may have timed out, because the first
    // handshakes in this process are slow and compete with each other for the CPU.
    return server.isFor(endpoint.host()) ? contact(true) : otherHost(server);
  }

  /**
   * Finds out who is behind an untrusted certificate: either a peer whose CA this node does not
   * know, or something other than the peer, such as a proxy.
   */
  private Contact untrusted(TlsCertificate server) throws InterruptedException {
    return switch (probe.listen(server.encoded())) {
      case Handshake handshake ->
          identified(
              handshake,
              org ->
                  handshake.claim().tlsCertHash().equals(server.hash())
                      ? unknownCa(endpoint + " of " + org, server)
                      : proxy(org));
      case Failed failure when !failure.connected() && !server.isFor(endpoint.host()) ->
          otherHost(server);
      // A peer that verifies its clients does not identify itself to a node that it does not trust.
      case Failed failure when failure.tls() == TlsFailure.CERTIFICATE_REJECTED ->
          new Contact(
              null, false, unknownCa(endpoint + ", or a proxy that terminates TLS there,", server));
      case Failed failure ->
          failed(
              Problem.TLS_ENDED_BY_PROXY,
              "the TLS certificate at %s does not belong to any known organization (%s), and no peer identified itself: %s"
                  .formatted(endpoint, server, failure.detail()));
    };
  }

  private static Finding unknownCa(String peer, TlsCertificate server) {
    return new Finding(
        Problem.TLS_ROOTS_MISSING,
        "%s has a TLS certificate from a CA that this node does not trust: %s"
            .formatted(peer, server));
  }

  private Contact otherHost(TlsCertificate server) {
    return failed(
        Problem.ENDPOINT_NOT_IN_CERTIFICATE,
        "the TLS certificate at %s is for %s".formatted(endpoint, server.hosts()));
  }

  private Contact failed(Problem problem, Failed failure) {
    return failure.connected()
        ? failed(problem, endpoint + ": " + failure.detail())
        : new Contact(null, false, Finding.unconnected(problem, endpoint, failure.detail()));
  }

  private static Contact failed(Problem problem, String evidence) {
    return new Contact(null, false, new Finding(problem, evidence));
  }
}
