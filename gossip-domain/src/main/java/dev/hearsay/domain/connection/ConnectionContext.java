// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.CertificateRefusal;
import dev.hearsay.domain.port.Comm;
import java.time.Duration;
import java.util.Optional;

/** The state and dependencies shared by the classes that implement {@link Connections}. */
record ConnectionContext(
    ConnectionSettings settings,
    ValidatedIdentity self,
    ConnectionPorts ports,
    ConnectionListener listener,
    LinkTable links) {

  Comm comm() {
    return ports.comm();
  }

  boolean isSelf(PkiId peer) {
    return peer.equals(self.pkiId());
  }

  /** Returns a peer's organization, or empty if the peer's identity is unknown. */
  Optional<OrgId> orgOf(PkiId peer) {
    return ports.knownIdentity().apply(peer).map(ValidatedIdentity::org);
  }

  void emit(GossipEvent event) {
    ports.metrics().on(event);
  }

  /** Reports and counts a rejection. */
  void countRejection(Rejection reason, String source, String detail) {
    emit(new GossipEvent.Rejected(reason, source, detail));
  }

  /**
   * Requests more messages on a link, unless the link is closed or enough have already been
   * requested.
   */
  void requestMore(Link link) {
    if (link.isReading()) {
      int missing = link.receiveWindow().refill();
      if (missing > 0) {
        comm().request(link.id(), missing);
      }
    }
  }

  void schedule(Duration delay, ConnectionTimer timer) {
    ports.timers().schedule(delay, timer);
  }

  /** Notifies the listener in a later step, because the listener may be sending a request now. */
  void reportDisconnected(PkiId peer) {
    schedule(Duration.ZERO, new ConnectionTimer.Disconnected(peer));
  }

  /** Counts a failed dial or ping as a rejection if this node refused the TLS certificate. */
  void countIfCertificateWasRefused(String address, String detail) {
    if (CertificateRefusal.TLS.isIn(detail)) {
      countRejection(Rejection.TLS_HANDSHAKE_FAILED, address, detail);
    }
  }
}
