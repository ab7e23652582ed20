// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;

/**
 * Detects whether a call ends in a default method of a crypto role, even behind forwarding wrappers
 * and proxies, which reflection cannot see through. The call passes one of the arguments defined
 * here, and the default method responds by throwing. The arguments are compared by reference, so
 * input from the network can never match them.
 */
final class DefaultMethodProbe {

  /** A name that is not well formed, so no node can join this channel. */
  static final ChannelId CHANNEL = ChannelId.of("SECURITY-CHECK-PROBE");

  /** Bytes that are not a block. */
  static final Bytes BLOCK = Bytes.utf8("security check probe");

  private static final int MAX_CAUSE_DEPTH = 32;

  private DefaultMethodProbe() {}

  /** Called by a default method with its argument. Has no effect unless the call is a probe. */
  @SuppressWarnings("ReferenceEquality")
  static void signalIfProbe(Object argument) {
    if (argument == CHANNEL || argument == BLOCK) {
      throw new DefaultReached();
    }
  }

  /** Whether {@code call} ends in a default method. An adapter may reject it with any exception. */
  static boolean reachesDefault(Runnable call) {
    try {
      call.run();
      return false;
    } catch (RuntimeException thrown) {
      // Proxies wrap the exceptions of their targets.
      Throwable cause = thrown;
      for (int depth = 0; cause != null && depth < MAX_CAUSE_DEPTH; depth++) {
        if (cause instanceof DefaultReached) {
          return true;
        }
        cause = cause.getCause();
      }
      return false;
    }
  }

  /** The response of a default method to a probe. */
  static final class DefaultReached extends RuntimeException {
    private static final long serialVersionUID = 1L;

    DefaultReached() {
      super("the crypto adapter does not implement this method");
    }
  }
}
