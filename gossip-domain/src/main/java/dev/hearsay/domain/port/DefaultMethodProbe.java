// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;

/**
 * A probe that detects whether a call to a crypto adapter ends up in an interface's default method
 * instead of an override. Unlike reflection, the probe works through forwarding wrappers and
 * proxies. The caller passes one of the sentinel arguments defined here, and the default method
 * responds by throwing. The sentinels are compared by reference, so input from the network can
 * never match them.
 *
 * <p>This class exists only for compatibility, so do not copy it. The probed methods were added
 * after adapters had been released, and had to be default methods. In a new port, make every method
 * abstract, as {@link StrictCryptoService} does.
 */
final class DefaultMethodProbe {

  /** A channel with a malformed name, so that no node can ever join it. */
  static final ChannelId CHANNEL = ChannelId.of("SECURITY-CHECK-PROBE");

  /** Bytes that are not a block. */
  static final Bytes BLOCK = Bytes.utf8("security check probe");

  private static final int MAX_CAUSE_DEPTH = 32;

  private DefaultMethodProbe() {}

  /**
   * Throws if {@code argument} is a sentinel, and otherwise does nothing. Default methods call this
   * with their argument.
   */
  @SuppressWarnings("ReferenceEquality")
  static void signalIfProbe(Object argument) {
    if (argument == CHANNEL || argument == BLOCK) {
      throw new DefaultReached();
    }
  }

  /**
   * Returns whether {@code call} reaches a default method. An adapter may reject the call with any
   * exception.
   */
  static boolean reachesDefault(Runnable call) {
    try {
      call.run();
      return false;
    } catch (RuntimeException thrown) {
      // Proxies wrap the exceptions that their targets throw.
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

  /** The exception that a default method throws in response to a probe. */
  static final class DefaultReached extends RuntimeException {
    private static final long serialVersionUID = 1L;

    DefaultReached() {
      super("the crypto adapter does not implement this method");
    }
  }
}
