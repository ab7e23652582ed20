// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import dev.hearsay.wire.orderer.BroadcastResponse;

/**
 * The protobuf library on the test's class path. The test process creates the channel's blocks, and
 * generated protobuf classes refuse to run on a library that is older than their generator.
 */
final class ProtobufRuntime {
  private ProtobufRuntime() {}

  /**
   * Checks that Hearsay's generated classes can be loaded.
   *
   * @throws IllegalStateException if the library is too old
   */
  static void requireSupported() {
    try {
      var _ = BroadcastResponse.getDefaultInstance();
    } catch (LinkageError e) {
      throw new IllegalStateException(
          ("the protobuf-java on the test class path is too old for Hearsay (%s): remove the"
               + " version that your project sets, or give dev.hearsay:hearsay-bom precedence over"
               + " other BOMs")
              .formatted(e.getCause() == null ? e : e.getCause().getMessage()),
          e);
    }
  }
}
