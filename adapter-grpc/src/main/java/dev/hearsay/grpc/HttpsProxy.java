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
 * The proxy through which a node reaches others, by the rules of Fabric's client (orderer delivery
 * §4.1). It gets the names of the hosts, and looks them up.
 */
final class HttpsProxy {

  /** Any scheme, user and password, host with or without a port, and a path. */
  private static final Pattern URL =
      Pattern.compile("(?:[a-zA-Z][a-zA-Z0-9+.-]*://)?(?:([^/?#]*)@)?([^/?#@]+)(?:[/?#].*)?");

  private static final Pattern MALFORMED_ESCAPE = Pattern.compile("%(?![0-9a-fA-F]{2})");

  private static final String EXAMPLE = "write one such as http://proxy.example:3128";
  private static final String DEFAULT_PORT = ":443";
  private static final Pattern NETWORK = Pattern.compile("([^/]+)(?:/(\\d{1,3}))?");

  private final String url;
  private final String exceptions;

  private HttpsProxy(String url, String exceptions) {
    this.url = url;
    this.exceptions = exceptions;
  }

  /**
   * The proxy for all hosts but this machine; with an empty address, they are reached directly.
   *
   * @throws IllegalArgumentException if the address is malformed; the message does not repeat it,
   *     since it can contain a password
   */
  static HttpsProxy at(String url) {
    HttpsProxy proxy = new HttpsProxy(url, "");
    if (!url.isEmpty() && proxy.address().isEmpty()) {
      throw new IllegalArgumentException("the address of the proxy is malformed: " + EXAMPLE);
    }
    return proxy;
  }

  /** The proxy that the environment of a process names, if any. */
  static HttpsProxy in(Map<String, String> environment) {
    return new HttpsProxy(either(environment, "HTTPS_PROXY"), either(environment, "NO_PROXY"));
  }

  private static String either(Map<String, String> environment, String name) {
    String value = environment.getOrDefault(name, "");
    return value.isEmpty() ? environment.getOrDefault(name.toLowerCase(Locale.ROOT), "") : value;
  }

  // ---- which hosts

  /** Whether {@code target} is reached through the proxy. This machine never is. */
  boolean isFor(Endpoint target) {
    String host = target.host().toLowerCase(Locale.ROOT);
    InetAddress address = NetUtil.createInetAddressFromIpAddressString(host);
    return !url.isEmpty()
        && !host.equals("localhost")
        && (address == null || !address.isLoopbackAddress())
        && Stream.of(exceptions.toLowerCase(Locale.ROOT).split(","))
            .map(String::strip)
            .noneMatch(exception -> excepts(exception, Endpoint.of(host, target.port())));
  }

  /** Whether an element of {@code NO_PROXY} is for this host, and for this port if it has one. */
  private static boolean excepts(String element, Endpoint target) {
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

  /** Whether an address, or a network such as {@code 10.0.0.0/8}, contains this address. */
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

  // ---- the way through it

  /**
   * Where the proxy is.
   *
   * @throws IllegalArgumentException if the variable names none; the message does not repeat it,
   *     since it can contain a password
   */
  Endpoint endpoint() {
    return address()
        .orElseThrow(() ->
            new IllegalArgumentException("the variable HTTPS_PROXY names no proxy: " + EXAMPLE));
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
   * The way to {@code target}.
   *
   * @param proxy an address of {@link #endpoint}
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
