// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import dev.hearsay.application.node.Input;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.SignedMessage;
import java.util.HexFormat;

/**
 * A hash of the time and type of every input to every node, and of all bytes that arrive on links.
 * Runs with the same hash were identical. The hash is not cryptographic.
 */
final class TraceHash {

  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  private long hash;

  void add(long elapsedNanos, String node, Input input) {
    mix(elapsedNanos);
    mix(node.hashCode());
    if (input
        instanceof Input.Received(var link, Decoded.Value<SignedMessage>(var message), int _)) {
      mix(link.number());
      mix(message.envelope().hashCode());
    } else {
      mix(input.getClass().getName().hashCode());
    }
  }

  private void mix(long value) {
    long mixed = (hash ^ value) * MULTIPLIER;
    hash = mixed ^ (mixed >>> 29);
  }

  /** Returns the hash in hexadecimal. */
  String value() {
    return HexFormat.of().toHexDigits(hash);
  }
}
