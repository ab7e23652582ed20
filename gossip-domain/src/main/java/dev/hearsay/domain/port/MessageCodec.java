// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Secret;
import dev.hearsay.domain.message.SignedMessage;
import java.util.Optional;

/**
 * An encoder and decoder for messages. Implementations are thread-safe and stateless.
 *
 * <p>Decoding never throws: any input produces either a value or a {@link Decoded.Failed}. Decoded
 * values are views of the input bytes. Unknown fields are not decoded, but they survive forwarding
 * because the original bytes are kept alongside the decoded message.
 *
 * <p>Not promised: a canonical encoding. Equal messages may be encoded differently.
 */
public interface MessageCodec {

  /** Decodes the payload of an envelope. */
  Decoded<SignedMessage> decode(Envelope envelope);

  /**
   * Encodes a message. The result is both the data to sign and the payload of the message's
   * envelope.
   *
   * @throws IllegalArgumentException if a required PKI-ID is missing
   */
  Bytes encode(GossipMessage message);

  /** Decodes the payload of a secret envelope. */
  Decoded<Secret> decodeSecret(Bytes payload);

  /** Encodes the payload of a secret envelope. */
  Bytes encodeSecret(Secret secret);

  /** Decodes an envelope, for transports that carry plain bytes. */
  Decoded<Envelope> decodeEnvelope(Bytes bytes);

  /** Encodes an envelope, for transports that carry plain bytes. */
  Bytes encodeEnvelope(Envelope envelope);

  /**
   * Returns the unsigned number of the latest configuration block that a block names. For a
   * configuration block, that is its own number. Returns 0 if the block has another format than
   * this codec's, and never throws.
   */
  long lastConfigurationOf(Bytes block);

  /**
   * Returns the unsigned sequence number of the configuration in a block, or empty if this codec
   * cannot read one. Never throws.
   */
  Optional<Long> configSequenceOf(Bytes block);
}
