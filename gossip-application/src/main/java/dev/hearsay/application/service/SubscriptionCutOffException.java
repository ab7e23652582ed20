// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

/**
 * Thrown when the node has closed a subscription that held too many blocks and was not being read.
 * Later blocks were not delivered. Subscribe again to receive new blocks.
 */
public final class SubscriptionCutOffException extends IllegalStateException {

  private static final long serialVersionUID = 1L;

  SubscriptionCutOffException() {
    super(
        "subscription closed: too many unread blocks for longer than readerTimeout; subscribe"
            + " again");
  }
}
