// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PeerIdentity;

/**
 * A peer's signature over its StateInfo for a channel. It is used to evaluate policies that require
 * a peer's signature.
 *
 * @param message the signed bytes
 * @param signature the signature
 * @param identity the signer
 */
public record PeerSignature(Bytes message, Bytes signature, PeerIdentity identity) {}
