// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.SecretEnvelope;

/**
 * Computes the size of an envelope on a real connection: its protobuf encoding plus the five-byte
 * gRPC message prefix. HTTP/2, TLS and TCP overhead is not included.
 */
@InternalApi
public final class WireSize {

  private static final int GRPC_PREFIX = 5;

  private WireSize() {}

  /** Returns the size of {@code envelope} on a connection, in bytes. */
  public static int of(Envelope envelope) {
    return GRPC_PREFIX + encoded(envelope);
  }

  /** Returns the size of the protobuf encoding of {@code envelope}, in bytes. */
  public static int encoded(Envelope envelope) {
    return field(envelope.payload())
        + field(envelope.signature())
        + envelope.secret().map(WireSize::secret).orElse(0);
  }

  private static int secret(SecretEnvelope secret) {
    return delimited(field(secret.payload()) + field(secret.signature()));
  }

  /** Returns the encoded size of a field. Empty fields are not encoded. */
  private static int field(Bytes bytes) {
    return bytes.isEmpty() ? 0 : delimited(bytes.length());
  }

  private static int delimited(int length) {
    return 1 + varint(length) + length;
  }

  private static int varint(int value) {
    int bits = Integer.SIZE - Integer.numberOfLeadingZeros(value | 1);
    return (bits + 6) / 7;
  }
}
