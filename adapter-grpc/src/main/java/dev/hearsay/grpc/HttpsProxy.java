// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.id.Endpoint;
import io.grpc.HttpConnectProxiedSocketAddress;
import io.grpc.netty.shaded.io.netty.util.NetUtil;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The proxy for a node's outbound connections, following the rules of Fabric's client (orderer
 * delivery §4.1). Host names are sent to the proxy, which resolves them.
 */
final class HttpsProxy {

  /**
   * Matches an optional scheme, optional credentials, a host with an optional port, and an optional
   * path.
   */
  private static final Pattern URL =
      Pattern.compile("(?:[a-zA-Z][a-zA-Z0-9+.-]*://)?(?:([^/?#]*)@)?([^/?#@]+)(?:[/?#].*)?");

  private static final Pattern MALFORMED_ESCAPE = Pattern.compile("%(?![0-9a-fA-F]{2})");

  private static final String EXAMPLE = "use a URL such as http://proxy.example:3128";
  private static final String DEFAULT_PORT = ":443";
  private static final Pattern NETWORK = Pattern.compile("([^/]+)(?:/(\\d{1,3}))?");

  private final String url;
  private final String exceptions;

  private HttpsProxy(String url, String exceptions) {
    this.url = url;
    this.exceptions = exceptions;
  }

  /**
   * Returns a proxy for all hosts except the local machine. If the URL is empty, all hosts are
   * reached directly.
   *
   * @throws IllegalArgumentException if the URL is malformed; the message omits the URL, because it
   *     may contain a password
   */
  static HttpsProxy at(String url) {
    HttpsProxy proxy = new HttpsProxy(url, "");
    if (!url.isEmpty() && proxy.address().isEmpty()) {
      throw new IllegalArgumentException("the proxy URL is malformed: " + EXAMPLE);
    }
    return proxy;
  }

  /** Returns the proxy that the environment variables specify, if any. */
  static HttpsProxy in(Map<String, String> environment) {
    return new HttpsProxy(either(environment, "HTTPS_PROXY"), either(environment, "NO_PROXY"));
  }

  private static String either(Map<String, String> environment, String name) {
    String value = environment.getOrDefault(name, "");
    return value.isEmpty() ? environment.getOrDefault(name.toLowerCase(Locale.ROOT), "") : value;
  }

  // ---- proxy selection

  /**
   * Returns whether {@code target} is reached through the proxy. The local machine is always
   * reached directly.
   */
  boolean isFor(Endpoint target) {
    String host = target.host().toLowerCase(Locale.ROOT);
    InetAddress address = NetUtil.createInetAddressFromIpAddressString(host);
    return !url.isEmpty()
        && !host.equals("localhost")
        && (address == null || !address.isLoopbackAddress())
        && Stream.of(exceptions.toLowerCase(Locale.ROOT).split(","))
            .map(String::strip)
            .noneMatch(exception -> isExcluded(exception, Endpoint.of(host, target.port())));
  }

  /**
   * Returns whether a {@code NO_PROXY} entry matches the target's host and, if the entry has a
   * port, the target's port.
   */
  private static boolean isExcluded(String element, Endpoint target) {
    Endpoint withPort = new Endpoint(element);
    return element.equals("*")
        || (withPort.isDialable()
            ? withPort.port() == target.port() && covers(withPort.host(), target.host())
            : covers(element, target.host()));
  }

  private static boolean covers(String exception, String host) {
    InetAddress address = NetUtil.createInetAddressFromIpAddressString(host);
    if (address != null) {
      return contains(exception, address.getAddress());
    }
    String domain = exception.startsWith("*.") ? exception.substring(1) : exception;
    return !domain.isEmpty()
        && (host.equals(domain) || host.endsWith(domain.startsWith(".") ? domain : "." + domain));
  }

  /**
   * Returns whether the given address matches a {@code NO_PROXY} entry that is either an IP address
   * or a network such as {@code 10.0.0.0/8}.
   */
  private static boolean contains(String exception, byte[] address) {
    Matcher parts = NETWORK.matcher(exception);
    byte[] network =
        parts.matches() ? NetUtil.createByteArrayFromIpAddressString(parts.group(1)) : null;
    if (network == null || network.length != address.length) {
      return false;
    }
    int bits = Byte.SIZE * address.length;
    int free = parts.group(2) == null ? 0 : bits - Integer.parseInt(parts.group(2));
    return new BigInteger(1, address)
        .shiftRight(free)
        .equals(new BigInteger(1, network).shiftRight(free));
  }

  // ---- connecting through the proxy

  /**
   * Returns the proxy's endpoint.
   *
   * @throws IllegalArgumentException if the environment variable is not a valid proxy URL; the
   *     message omits the value, because it may contain a password
   */
  Endpoint endpoint() {
    return address()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "the HTTPS_PROXY environment variable does not specify a proxy: " + EXAMPLE));
  }

  private Optional<Endpoint> address() {
    Matcher parts = URL.matcher(url);
    if (!parts.matches() || hasMalformedEscape(parts.group(1))) {
      return Optional.empty();
    }
    Endpoint named = new Endpoint(parts.group(2));
    return Optional.of(named.isDialable() ? named : new Endpoint(named + DEFAULT_PORT))
        .filter(Endpoint::isDialable);
  }

  private static boolean hasMalformedEscape(@Nullable String credentials) {
    return credentials != null && MALFORMED_ESCAPE.matcher(credentials).find();
  }

  /**
   * Returns the socket address that reaches {@code target} through the proxy.
   *
   * @param proxy a resolved address of {@link #endpoint}
   */
  SocketAddress to(Endpoint target, InetSocketAddress proxy) {
    HttpConnectProxiedSocketAddress.Builder way =
        HttpConnectProxiedSocketAddress.newBuilder()
            .setProxyAddress(proxy)
            .setTargetAddress(InetSocketAddress.createUnresolved(target.host(), target.port()));
    Matcher parts = URL.matcher(url);
    if (parts.matches() && parts.group(1) != null) {
      String[] credentials = parts.group(1).split(":", 2);
      way.setUsername(decoded(credentials[0]))
          .setPassword(credentials.length == 1 ? "" : decoded(credentials[1]));
    }
    return way.build();
  }

  private static String decoded(String text) {
    return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
  }
}
