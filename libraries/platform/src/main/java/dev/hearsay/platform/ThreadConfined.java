// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.platform;

import dev.hearsay.domain.InternalApi;
import java.util.concurrent.Executor;

/**
 * An adapter that passes every call to its own thread. A caller that needs another thread anyway
 * can use the adapter's thread, which saves two context switches per call.
 */
public interface ThreadConfined {

  /**
   * Returns the executor on which calls run directly. Its tasks must not wait for anything else.
   */
  @InternalApi
  Executor executor();
}
