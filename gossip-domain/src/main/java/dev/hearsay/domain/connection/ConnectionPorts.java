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
 * The dependencies of the connection layer.
 *
 * @param comm the transport, which is started and closed by its owner
 * @param codec the codec that encodes acknowledgments and the messages that request them
 * @param crypto the service that signs and verifies handshakes
 * @param timers the scheduler that calls {@link Connections#timer} when a timer fires
 * @param offload the executor that signs and verifies handshakes outside the node loop and passes
 *     the results to {@link Connections#jobDone}
 * @param randomness a dedicated random stream for nonces and backoff jitter
 * @param metrics the listener that receives an event for each link, dial, message and rejection
 * @param knownIdentity a function that looks up a peer's stored identity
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
