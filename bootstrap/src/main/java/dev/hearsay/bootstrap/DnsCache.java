// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap;

import java.security.Security;
import java.util.Optional;

/**
 * The JVM's cache of host name lookups. By default, the JVM remembers an address for 30 seconds and
 * a failed lookup for 10 seconds, regardless of the DNS record's TTL. A node would be unable to
 * reach a peer for that long after the peer has started or moved, both of which are routine for
 * containers. A node looks up a name only when it dials, so it gains little from the cache.
 */
final class DnsCache {
  private static final String TTL = "networkaddress.cache.ttl";
  private static final String NEGATIVE_TTL = "networkaddress.cache.negative.ttl";

  /** The value of {@link #NEGATIVE_TTL} in the JDK's own {@code java.security} file. */
  private static final String JDK_NEGATIVE_TTL = "10";

  private DnsCache() {}

  /**
   * Caches addresses for one second and failures not at all, unless the operator has chosen other
   * values. Call this before the first lookup, because the JVM reads the settings only once.
   */
  static void shorten() {
    if (Security.getProperty(TTL) == null) {
      Security.setProperty(TTL, System.getProperty("sun.net.inetaddr.ttl", "1"));
    }
    if (Optional.ofNullable(Security.getProperty(NEGATIVE_TTL)).stream()
        .allMatch(JDK_NEGATIVE_TTL::equals)) {
      Security.setProperty(NEGATIVE_TTL, System.getProperty("sun.net.inetaddr.negative.ttl", "0"));
    }
  }
}
