// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.connection.Link.Purpose;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.time.Now;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The probes that determine whether a peer is listening at an endpoint, and which peer it is.
 *
 * <p>A ping does not require a handshake. To identify the peer, this node dials it, exchanges
 * handshakes and closes the link. A request for an endpoint that is already being probed shares
 * that probe's result.
 *
 * <p>Pings have their own queue, so that pings to a large number of dead members cannot delay dials
 * to live ones.
 */
final class EndpointProbes {

  private final ConnectionContext context;
  private final Dialer dialer;
  private final DialQueue<Endpoint> pings;
  private final Map<Long, Endpoint> running = new LinkedHashMap<>();
  private long count;

  EndpointProbes(ConnectionContext context, Dialer dialer) {
    this.context = context;
    this.dialer = dialer;
    this.pings = new DialQueue<>(context.settings().dialing(), this::startPing);
  }

  /** Pings an endpoint. An endpoint that cannot be pinged is reported as not answering. */
  void ping(Endpoint endpoint, Now now) {
    if (!endpoint.isDialable() || !pings.submit(endpoint)) {
      context.listener().probed(endpoint, false, now);
    }
  }

  private void startPing(Endpoint endpoint) {
    running.put(++count, endpoint);
    context.comm().ping(count, endpoint);
  }

  /** Handles a ping result from the transport. Unknown tokens are ignored. */
  void pinged(long token, boolean answered, String detail, Now now) {
    Endpoint endpoint = running.remove(token);
    if (endpoint != null) {
      pings.ended(endpoint);
      context.countIfCertificateWasRefused(endpoint.text(), detail);
      context.listener().probed(endpoint, answered, now);
    }
  }

  /** Dials an endpoint to learn the identity of the peer listening there. */
  void identify(Endpoint endpoint, Now now) {
    if (!endpoint.isDialable()) {
      context.listener().identifyFailed(endpoint, Rejection.MALFORMED_ENDPOINT, "", now);
    } else if (!dialer.submit(new Purpose.Identify(endpoint, endpoint.pinnedAddress()))) {
      context
          .listener()
          .identifyFailed(endpoint, Rejection.OVERLOADED, "too many pending dials", now);
    }
  }

  /** Reports the identity of the peer that a probe has authenticated. */
  void identified(Purpose.Identify dial, ValidatedIdentity identity, Now now) {
    dialer.succeeded(dial);
    context.listener().proved(identity, now);
    context.listener().identified(dial.endpoint(), identity, now);
  }

  /** Reports that a probe's dial or the subsequent handshake has failed. */
  void identifyFailed(Purpose.Identify dial, Rejection reason, String detail, Now now) {
    dialer.failed(dial, false, reason.explained(detail), now);
    context.listener().identifyFailed(dial.endpoint(), reason, detail, now);
  }

  /** Prevents any more pings from starting. */
  void stop() {
    pings.stop();
  }
}
