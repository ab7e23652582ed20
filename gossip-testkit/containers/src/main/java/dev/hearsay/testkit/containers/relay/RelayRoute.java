// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers.relay;

/**
 * One direction of the traffic between two nodes.
 *
 * @param from the name of the sender
 * @param to the name of the receiver
 */
record RelayRoute(String from, String to) {

  RelayRoute reversed() {
    return new RelayRoute(to, from);
  }
}
