// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.delivery;

/**
 * The loggers of this package. Log configurations refer to these names, so they apply even in nodes
 * that do not use the two classes.
 */
final class LoggerNames {
  static final String DELIVERY = "dev.hearsay.application.delivery.OrdererDelivery";
  static final String ELECTION = "dev.hearsay.application.delivery.ElectedDelivery";

  private LoggerNames() {}
}
