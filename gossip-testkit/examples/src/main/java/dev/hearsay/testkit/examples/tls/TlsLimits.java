// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.tls;

/**
 * Limits on the memory and connections that remote nodes can make a node use.
 *
 * @param messageBytes the maximum message size; a larger message is not read, and its link is
 *     closed
 * @param firstMessageBytes the maximum size of a link's first message, whose sender is not yet
 *     authenticated
 * @param unsentBytes the number of bytes that a link queues before {@link TlsComm#write} returns
 *     false
 * @param connections the maximum number of inbound connections; additional connections are closed
 * @param connectionsPerAddress the maximum number of inbound connections from one IP address
 */
public record TlsLimits(
    int messageBytes,
    int firstMessageBytes,
    int unsentBytes,
    int connections,
    int connectionsPerAddress) {

  /**
   * The defaults: 100 MiB per message (as in Fabric), 64 KiB for the first message, 64 KiB of
   * unsent data, 1000 connections and 256 connections per address.
   */
  public static final TlsLimits DEFAULTS =
      new TlsLimits(100 * 1024 * 1024, 64 * 1024, 64 * 1024, 1000, 256);

  /** Checks that all limits are positive. */
  public TlsLimits {
    requirePositive("messageBytes", messageBytes);
    requirePositive("firstMessageBytes", firstMessageBytes);
    requirePositive("unsentBytes", unsentBytes);
    requirePositive("connections", connections);
    requirePositive("connectionsPerAddress", connectionsPerAddress);
  }

  private static void requirePositive(String name, int value) {
    if (value < 1) {
      throw new IllegalArgumentException(name + " is " + value + ": it must be positive");
    }
  }
}
