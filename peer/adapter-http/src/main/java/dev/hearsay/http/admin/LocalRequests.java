// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.admin;

import static dev.hearsay.http.operations.JsonResponse.sendError;
import static java.net.HttpURLConnection.HTTP_FORBIDDEN;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandler;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Protects a server on the loopback interface from malicious web pages, which could use a local
 * browser to send requests to the server. Such a request either has an {@code Origin} header that
 * names another site, or is addressed to another site's host name that has been made to resolve to
 * this machine.
 */
final class LocalRequests {
  private static final Pattern LOCAL_HOST =
      Pattern.compile("(localhost|127(\\.\\d{1,3}){3}|\\[(::|(0:){7})1])(:\\d{1,5})?");

  private LocalRequests() {}

  /** Wraps a handler so that non-local requests are rejected with status 403. */
  static HttpHandler only(HttpHandler handler) {
    return onlyIf(LocalRequests::isLocal, handler);
  }

  /**
   * Wraps a handler so that requests whose origin is another site are rejected with status 403. Any
   * host name is allowed, because the handler also serves clients other than browsers.
   */
  static HttpHandler withoutForeignOrigin(HttpHandler handler) {
    return onlyIf(headers -> !hasForeignOrigin(headers), handler);
  }

  /**
   * Wraps a handler so that all requests from web pages are rejected with status 403. Unlike {@link
   * #withoutForeignOrigin}, this also stops DNS rebinding on a server that accepts any host name.
   * Browsers send an origin with every method except GET and HEAD.
   */
  static HttpHandler withoutOrigin(HttpHandler handler) {
    return exchange -> {
      if (exchange.getRequestHeaders().containsKey("Origin")) {
        sendError(exchange, HTTP_FORBIDDEN, "web pages may not make this request");
      } else {
        handler.handle(exchange);
      }
    };
  }

  private static HttpHandler onlyIf(Predicate<Headers> isAllowed, HttpHandler handler) {
    return exchange -> {
      if (isAllowed.test(exchange.getRequestHeaders())) {
        handler.handle(exchange);
      } else {
        sendError(
            exchange,
            HTTP_FORBIDDEN,
            "only requests to localhost or 127.0.0.1 are allowed; from another machine, forward the port: ssh -L %1$s:127.0.0.1:%1$s MACHINE"
                .formatted(exchange.getLocalAddress().getPort()));
      }
    };
  }

  private static boolean isLocal(Headers headers) {
    String host = headers.getFirst("Host");
    return host != null
        && LOCAL_HOST.matcher(host.toLowerCase(Locale.ROOT)).matches()
        && !hasForeignOrigin(headers);
  }

  private static boolean hasForeignOrigin(Headers headers) {
    String origin = headers.getFirst("Origin");
    return origin != null && !origin.equalsIgnoreCase("http://" + headers.getFirst("Host"));
  }
}
