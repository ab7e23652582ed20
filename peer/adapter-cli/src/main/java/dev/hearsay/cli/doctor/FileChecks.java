// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.doctor;

import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.application.service.HeapLimits;
import dev.hearsay.cli.node.LocalCertificate;
import dev.hearsay.cli.node.NodePreview;
import dev.hearsay.cli.node.NodeProfile;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.limit.PrintableText;
import dev.hearsay.domain.port.CertificateDates.Validity;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.peer.NodeEndpoints;
import dev.hearsay.wire.config.ConfigBlocks;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/**
 * The checks for problems that can be detected from a node's files alone, without any network
 * access.
 */
final class FileChecks {
  /** The tolerated clock skew between the machines of a network. */
  private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(1);

  private final NodeProfile settings;
  private final Instant now;
  private final List<Finding> findings = new ArrayList<>();

  FileChecks(NodeProfile settings, Instant now) {
    this.settings = settings;
    this.now = now;
  }

  private void add(Problem problem, String evidence) {
    findings.add(new Finding(problem, evidence));
  }

  private Optional<TlsCredentials> tls() {
    return Optional.ofNullable(settings.tls());
  }

  /** Returns the findings so far. */
  List<Finding> findings() {
    return List.copyOf(findings);
  }

  /** Checks the certificates, whether or not the node can use them. */
  void checkCertificates() {
    for (LocalCertificate certificate : settings.certificates()) {
      String name = "the %s certificate".formatted(certificate.use().words());
      checkDates(name, certificate.file(), certificate.noticeDate());
      Validity ca = certificate.earlierCa();
      if (ca != null && now.isAfter(ca.end().minus(ca.notice()))) {
        add(
            Problem.CERTIFICATE_ENDS,
            "the CA '%s' above %s is valid only until %s"
                .formatted(PrintableText.name(ca.name()), name, ca.end()));
      }
    }
    tls()
        .map(TlsCredentials::roots)
        .orElse(List.of())
        .forEach(file -> checkDates("the TLS CA certificate", file, now));
  }

  /**
   * Checks a certificate's validity period.
   *
   * @param noticeDate the time after which the certificate's upcoming expiration is reported
   */
  private void checkDates(String name, Path file, Instant noticeDate) {
    TlsCertificate.in(file)
        .ifPresent(certificate -> {
          Instant end = certificate.end();
          if (now.isAfter(end)) {
            add(Problem.CERTIFICATE_ENDS, "%s in %s expired at %s".formatted(name, file, end));
          } else if (now.isAfter(noticeDate)) {
            add(Problem.CERTIFICATE_ENDS, "%s in %s expires at %s".formatted(name, file, end));
          }
          checkClock(certificate.begin(), "%s in %s is valid from".formatted(name, file));
        });
  }

  /** Reports a clock problem if a timestamp that should be in the past is in the future. */
  private void checkClock(Instant past, String what) {
    if (now.plus(CLOCK_TOLERANCE).isBefore(past)) {
      add(Problem.CLOCK_OFF, "this machine's clock shows %s, but %s %s".formatted(now, what, past));
    }
  }

  /** Checks the configuration of a node that is able to start. */
  void checkConfiguration(NodePreview node) {

    checkKeepalive();
    Optional<TlsCertificate> server = tls().flatMap(tls -> TlsCertificate.in(tls.certificate()));
    server.ifPresent(this::checkServerCertificate);
    node.unusableBlocks().forEach(reason -> add(Problem.JOIN_BLOCK_UNUSABLE, reason));
    for (JoinBlock channel : node.channels()) {
      ConfigBlocks.creationTime(channel.block())
          .ifPresent(time -> checkClock(time, channel.source() + " was created at"));
      ConfigBlocks.maxBlockBytes(channel.block())
          .ifPresent(bytes -> checkBlockSize(channel.channel(), bytes));
      if (isMember(channel.config(), node.crypto())) {
        checkOrganizations(channel.config());
        server
            .filter(certificate -> !now.isAfter(certificate.end()) && certificate.isForServers())
            .ifPresent(certificate -> checkTlsRoots(channel.config(), certificate));
      } else {
        add(
            Problem.OTHER_CONFIGURATION,
            channel.source() + " " + whyNotMember(channel.config(), node));
      }
    }
  }

  private String whyNotMember(ChannelConfig channel, NodePreview node) {
    if (!channel.hasMember(own())) {
      return "does not list %s, so the node can join only if a later block adds the organization"
          .formatted(own());
    }
    if (node.adapters().requiredLevel().compareTo(channel.rules().level()) > 0) {
      return "does not accept this node's certificate: its key is Ed25519, which requires the"
          + " channel capability V3_0";
    }
    return "does not accept this node's certificate: the CAs that it lists for %s differ from the CAs in %s, or the organization's peers do not have read access"
        .formatted(own(), settings.mspFolder());
  }

  private void checkBlockSize(ChannelId channel, long allowedBytes) {
    HeapLimits heap = HeapLimits.ofThisProcess();
    int configured = settings.maxMessageBytes();
    int accepted = heap.largestBlock(configured);
    if (accepted < allowedBytes) {
      add(
          Problem.BLOCKS_TOO_LARGE,
          "channel %s allows blocks of %s MiB, but the node accepts only %s MiB because of %s"
              .formatted(
                  channel,
                  Math.ceilDiv(allowedBytes, 1 << 20),
                  accepted >> 20,
                  accepted == configured
                      ? "peer.maxRecvMsgSize"
                      : "its heap of " + (heap.heapBytes() >> 20) + " MiB"));
    }
  }

  private void checkKeepalive() {
    if (settings.pingInterval().compareTo(settings.minPingInterval()) < 0) {
      add(
          Problem.KEEPALIVE_TOO_FREQUENT,
          ("this node sends a keepalive ping every %s s (peer.keepalive.client.interval); peers"
                  + " with the same configuration allow only one every %s s"
                  + " (peer.keepalive.minInterval)")
              .formatted(
                  settings.pingInterval().toSeconds(), settings.minPingInterval().toSeconds()));
    }
  }

  private void checkServerCertificate(TlsCertificate server) {
    NodeEndpoints endpoints = settings.endpoints();
    for (Endpoint endpoint :
        new LinkedHashSet<>(List.of(endpoints.internal(), endpoints.external()))) {
      if (endpoint.isDialable() && !server.isFor(endpoint.host())) {
        add(
            Problem.ENDPOINT_NOT_IN_CERTIFICATE,
            "the node's endpoint is %s, but its TLS certificate is for %s"
                .formatted(endpoint, server.hosts()));
      }
    }
    if (!server.isForServers()) {
      add(
          Problem.CERTIFICATE_PURPOSE,
          "the node's TLS certificate is not valid for server authentication: " + server);
    }
  }

  private OrgId own() {
    return settings.org();
  }

  private void checkOrganizations(ChannelConfig channel) {
    List<Organization> others =
        channel.applicationOrgs().stream().filter(org -> !org.org().equals(own())).toList();
    boolean hasOwnAnchor =
        channel.applicationOrgs().stream()
            .anyMatch(org -> org.org().equals(own()) && !org.anchors().isEmpty());
    for (Organization other : others) {
      if (!hasOwnAnchor && other.anchors().isEmpty()) {
        add(
            Problem.ANCHOR_PEERS_MISSING,
            "channel %s has no anchor peer for either %s or %s"
                .formatted(channel.channel(), own(), other.org()));
      }
    }
  }

  private static boolean isMember(ChannelConfig channel, MessageCryptoService crypto) {
    Bytes message = Bytes.utf8("hearsay doctor");
    return crypto.verifyByChannel(
        channel.channel(), crypto.self().identity(), crypto.sign(message), message);
  }

  private void checkTlsRoots(ChannelConfig channel, TlsCertificate server) {
    for (Organization org : channel.applicationOrgs()) {
      if (org.tlsCertificates().isEmpty()) {
        add(
            Problem.TLS_ROOTS_MISSING,
            "the configuration of channel %s has no TLS CA for %s"
                .formatted(channel.channel(), org.org()));
      } else if (org.org().equals(own())) {
        server
            .refusalBy(org.tlsCertificates())
            .ifPresent(refusal -> addRefusal(refusal, channel, server));
      }
    }
  }

  private void addRefusal(Finding refusal, ChannelConfig channel, TlsCertificate server) {
    if (refusal.problem() == Problem.TLS_ROOTS_MISSING) {
      add(
          Problem.TLS_ROOTS_MISSING,
          ("in the configuration of channel %s, none of the TLS CAs of %s issued this node's"
                  + " certificate %s")
              .formatted(channel.channel(), own(), server));
    } else if (findings.stream().noneMatch(found -> found.problem() == refusal.problem())) {
      add(refusal.problem(), "peers refuse this node's certificate: " + refusal.evidence());
    }
  }
}
