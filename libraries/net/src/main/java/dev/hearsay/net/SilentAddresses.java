// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.net;

import java.net.SocketAddress;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * The addresses that gave no TCP answer when a transport last dialed them, or that accepted the
 * connection and then used up the dial, for {@link DialOrder}. A dial has time for only a few
 * silent addresses, so without this memory they would hide the working ones on every attempt.
 * Thread-safe.
 */
public final class SilentAddresses {
  static final int MAX_ADDRESSES = 4_096;

  /** The number of each address's latest timeout, with the oldest first. */
  private final SequencedMap<SocketAddress, Long> timeouts = new LinkedHashMap<>();

  private long count;

  /** Records that an address did not answer within its time. */
  public synchronized void timedOut(SocketAddress address) {
    timeouts.putLast(address, ++count);
    if (timeouts.size() > MAX_ADDRESSES) {
      timeouts.pollFirstEntry();
    }
  }

  /** Records that an address accepted a connection. */
  public synchronized void answered(SocketAddress address) {
    timeouts.remove(address);
  }

  /** Returns 0 unless an address is silent. The more recent its timeout, the higher its rank. */
  synchronized long rankOf(SocketAddress address) {
    return timeouts.getOrDefault(address, 0L);
  }
}
