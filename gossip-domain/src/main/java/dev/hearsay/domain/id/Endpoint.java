// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.id;

import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.Nullable;

/**
 * The address of a peer, as a string.
 *
 * <p>As in Fabric, endpoints are compared as strings, so the text is kept exactly as it was
 * configured or received. A received endpoint may be malformed, so check {@link #isDialable()}
 * before calling {@link #host()} or {@link #port()}. IPv6 literals are enclosed in brackets.
 */
public final class Endpoint implements Comparable<Endpoint> {

  /**
   * The absence of an endpoint. A peer without an external endpoint is invisible to other
   * organizations.
   */
  public static final Endpoint NONE = new Endpoint("");

  private static final int MAX_PORT = 65_535;

  private final String text;

  /** Whether the text is empty. Cached because it is checked for every outgoing message. */
  private final boolean none;

  private final String pinnedAddress;

  /**
   * Creates an endpoint without validating it.
   *
   * @param text {@code host:port}, or an empty string for no endpoint
   */
  public Endpoint(String text) {
    this(text, "");
  }

  private Endpoint(String text, String pinnedAddress) {
    this.text = text;
    this.none = text.isEmpty();
    this.pinnedAddress = pinnedAddress;
  }

  /** Returns the endpoint {@code host:port}. */
  public static Endpoint of(String host, int port) {
    return new Endpoint((host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port);
  }

  /**
   * Parses an endpoint from configuration.
   *
   * @throws IllegalArgumentException if the text is not {@code host:port} with a port from 1 to
   *     65535
   */
  public static Endpoint parse(String text) {
    Endpoint endpoint = new Endpoint(text);
    if (!endpoint.isDialable()) {
      throw new IllegalArgumentException(
          "endpoint '" + text + "' is not host:port with a port from 1 to 65535");
    }
    return endpoint;
  }

  /**
   * Returns the text exactly as it was configured or received, or an empty string for no endpoint.
   */
  public String text() {
    return text;
  }

  /** Returns whether this is {@link #NONE}. */
  public boolean isNone() {
    return none;
  }

  /** Returns whether the text is {@code host:port} with a port from 1 to 65535. */
  public boolean isDialable() {
    int colon = text.lastIndexOf(':');
    if (colon < 1 || hasSpace()) {
      return false;
    }
    boolean literal = text.lastIndexOf(':', colon - 1) >= 0;
    boolean bracketed = text.charAt(0) == '[' && text.charAt(colon - 1) == ']';
    if (literal != bracketed || (!literal && text.lastIndexOf('[', colon - 1) >= 0)) {
      return false;
    }
    int port = portAfter(colon);
    return port >= 1 && port <= MAX_PORT;
  }

  private boolean hasSpace() {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) <= ' ') {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the number that follows the index {@code colon}, or -1 if the text there does not
   * consist of one to five digits.
   */
  private int portAfter(int colon) {
    int digits = text.length() - colon - 1;
    if (digits == 0 || digits > 5) {
      return -1;
    }
    int port = 0;
    for (int i = colon + 1; i < text.length(); i++) {
      int digit = text.charAt(i) - '0';
      if (digit < 0 || digit > 9) {
        return -1;
      }
      port = 10 * port + digit;
    }
    return port;
  }

  /**
   * Returns the host name or address, without the brackets around an IPv6 literal.
   *
   * @throws IllegalStateException if the endpoint is not dialable
   */
  public String host() {
    requireDialable();
    String host = text.substring(0, text.lastIndexOf(':'));
    return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
  }

  /**
   * Returns the port.
   *
   * @throws IllegalStateException if the endpoint is not dialable
   */
  public int port() {
    requireDialable();
    return portAfter(text.lastIndexOf(':'));
  }

  /**
   * Returns an equal endpoint that asks a transport to dial only one of the host's addresses. TLS
   * still verifies the host name. A transport that ignores the request dials the name as usual.
   */
  @InternalApi
  public Endpoint pinnedTo(String address) {
    return new Endpoint(text, address);
  }

  /** Returns the address that was passed to {@link #pinnedTo}, or an empty string. */
  @InternalApi
  public String pinnedAddress() {
    return pinnedAddress;
  }

  /** Returns the pinned address if there is one, and otherwise the {@link #host}. */
  @InternalApi
  public String hostToDial() {
    return pinnedAddress.isEmpty() ? host() : pinnedAddress;
  }

  private void requireDialable() {
    if (!isDialable()) {
      throw new IllegalStateException("endpoint '" + text + "' is not host:port");
    }
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return this == other || (other instanceof Endpoint that && text.equals(that.text));
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }

  @Override
  public int compareTo(Endpoint other) {
    return text.compareTo(other.text);
  }

  @Override
  public String toString() {
    return text;
  }
}
