// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import dev.hearsay.domain.id.Bytes;
import java.util.List;
import java.util.Random;

/** Byte strings in the form in which a node passes them: binary, and inside a larger buffer. */
final class Buffers {

  /** A size above gRPC's default message limit of 4 MiB, and far below Fabric's block limit. */
  static final int LARGE = 5 << 20;

  private static final Bytes MARGIN = Bytes.hex("ffffff");

  private Buffers() {}

  /** Returns random bytes, which are not valid UTF-8. The same arguments give the same bytes. */
  static Bytes binary(int size, long seed) {
    byte[] bytes = new byte[size];
    new Random(seed).nextBytes(bytes);
    bytes[0] = (byte) 0xff;
    bytes[size - 1] = 0;
    return Bytes.wrap(bytes);
  }

  /** Returns equal bytes that are a view of the middle of a larger array. */
  static Bytes view(Bytes bytes) {
    return Bytes.concat(List.of(MARGIN, bytes, MARGIN)).slice(MARGIN.length(), bytes.length());
  }

  /** Returns equal bytes that are unaffected if an adapter overwrites the original's array. */
  static Bytes copy(Bytes bytes) {
    return Bytes.wrap(bytes.toArray());
  }
}
