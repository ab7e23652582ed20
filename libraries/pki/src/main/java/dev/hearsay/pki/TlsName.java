// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pki;

import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;

/**
 * The name that a TLS client uses for the host that it dials. Only the DNS lookup uses the host as
 * it was written, because there a final dot turns off the search domains.
 */
public final class TlsName {

  private TlsName() {}

  /** Returns the name that the server's certificate must have, which is without a final dot. */
  public static String of(String host) {
    return host.length() > 1 && host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
  }

  /** Returns whether a host is written as an IP address, which never matches a DNS name. */
  public static boolean isAddress(String host) {
    return host.contains(":") || host.matches("[0-9.]+");
  }

  /**
   * Makes a client send the name in the server name indication (SNI), as Fabric does. Netty and the
   * JDK would omit a single label. An IP address is not a server name, and Java servers would
   * reject a name with an underscore, so neither is sent.
   */
  public static void indicate(String host, SSLParameters client) {
    try {
      if (!isAddress(host)) {
        client.setServerNames(List.of(new SNIHostName(of(host))));
      }
    } catch (IllegalArgumentException notAllowed) {
      // The libraries do not send such a name either.
    }
  }
}
