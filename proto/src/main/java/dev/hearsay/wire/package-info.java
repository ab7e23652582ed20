// SPDX-License-Identifier: Apache-2.0

/**
 * Fabric's wire format. The classes in {@code dev.hearsay.wire.gossip}, {@code common}, {@code
 * msp}, {@code orderer} and {@code peer} are generated from the schema. The classes in this package
 * convert between them and the domain, so that other modules do not depend on the protobuf gossip
 * messages.
 *
 * <ul>
 *   <li>{@link dev.hearsay.wire.ProtobufCodec} implements the domain's codec.
 *   <li>{@link dev.hearsay.wire.BoundedParser} parses all untrusted messages within a memory
 *       budget, except for transactions, which {@link dev.hearsay.wire.Transaction} reads in place.
 *   <li>{@code MessageDecoder} and {@code MessageEncoder} convert messages field by field.
 *   <li>{@link dev.hearsay.wire.EnvelopeCodec} writes and parses envelopes for transports.
 *   <li>{@link dev.hearsay.wire.ZeroCopy} converts byte fields without copying them.
 * </ul>
 */
@NullMarked
package dev.hearsay.wire;

import org.jspecify.annotations.NullMarked;
