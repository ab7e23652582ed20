// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.wire.der.Der;
import java.util.ArrayList;
import java.util.List;

/** The ways in which the contracts corrupt valid bytes. */
final class Damage {

  private Damage() {}

  /** Returns variants of a signature, none of which is valid. */
  static List<Bytes> toSignature(Bytes signature) {
    int length = signature.length();
    return List.of(
        Bytes.EMPTY,
        Bytes.hex("00"),
        signature.slice(0, length - 1),
        signature.slice(1, length - 1),
        append(signature, Bytes.hex("00")),
        flipBit(signature, 0),
        flipBit(signature, length / 2 * Byte.SIZE),
        flipLastBit(signature));
  }

  /**
   * Returns truncated and altered copies, damaged at about {@code places} evenly spaced offsets.
   */
  static List<Bytes> throughout(Bytes valid, int places) {
    List<Bytes> damaged = new ArrayList<>();
    for (int at = 0; at < valid.length(); at += 1 + valid.length() / places) {
      damaged.add(valid.slice(0, at));
      damaged.add(flipBit(valid, at * Byte.SIZE));
    }
    return damaged;
  }

  /** Returns an ECDSA signature with a redundant zero in front of its first number. */
  static Bytes withPaddedNumber(Bytes signature) {
    List<byte[]> numbers = Der.children(signature.toArray(), Der.SEQUENCE);
    Bytes first = Bytes.wrap(Der.content(numbers.getFirst(), Der.INTEGER).orElseThrow());
    byte[] padded = Der.primitive(Der.INTEGER, append(Bytes.hex("00"), first).toArray());
    return Bytes.wrap(Asn1.sequence(padded, numbers.getLast()));
  }

  static Bytes flipBit(Bytes bytes, int bit) {
    byte[] copy = bytes.toArray();
    copy[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
    return Bytes.wrap(copy);
  }

  /** Changes the last byte, if there is one. */
  static Bytes flipLastBit(Bytes bytes) {
    return bytes.isEmpty() ? bytes : flipBit(bytes, (bytes.length() - 1) * Byte.SIZE);
  }

  static Bytes append(Bytes bytes, Bytes more) {
    return Bytes.concat(List.of(bytes, more));
  }
}
