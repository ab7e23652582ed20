// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;

/**
 * A listener for the events of an {@link OrdererClient}. It is called on the client's threads, so
 * an implementation should only queue the event and return. Calls for the same delivery never
 * overlap.
 */
public interface OrdererListener {

  /**
   * Reports that a block has arrived. It counts as one of the requested blocks, and has not been
   * verified.
   */
  void received(long delivery, Bytes block);

  /**
   * Reports that more bytes of a large block have arrived, as {@link CommListener#receiving} does
   * for a link. Without these reports, an orderer that is sending a large block seems to be silent.
   */
  default void receiving(long delivery, int bytes) {}

  /**
   * Reports that a delivery is about to end because of TLS, like {@link CommListener#tlsFailed}.
   */
  @InternalApi
  default void tlsFailed(long delivery, TlsFailure cause) {}

  /**
   * Reports that a delivery has ended or failed to start. Called once per delivery, unless the
   * delivery was canceled.
   *
   * @param detail a one-line description for the log
   */
  void ended(long delivery, DeliveryEnd cause, String detail);
}
