// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.Offload;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.port.Scheduler;
import java.util.Optional;
import java.util.function.Function;

/**
 * What the connections depend on.
 *
 * @param comm the transport; its owner starts and closes it
 * @param codec encodes acknowledgements and messages that ask for one
 * @param crypto signs and verifies handshakes
 * @param timers calls {@link Connections#timer} when a timer is due
 * @param offload signs and verifies off the node loop, and passes the results to {@link
 *     Connections#jobDone}
 * @param randomness for nonces and the jitter of back-offs; used by nobody else
 * @param metrics gets an event for each link, dial, message and rejection
 * @param knownIdentity finds the stored identity of a peer
 */
@InternalApi
public record ConnectionPorts(
    Comm comm,
    MessageCodec codec,
    MessageCryptoService crypto,
    Scheduler<ConnectionTimer> timers,
    Offload<ConnectionJobResult> offload,
    Randomness randomness,
    GossipMetrics metrics,
    Function<PkiId, Optional<ValidatedIdentity>> knownIdentity) {}
