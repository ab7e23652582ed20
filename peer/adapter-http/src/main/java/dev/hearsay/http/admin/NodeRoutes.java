// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.admin;

import static dev.hearsay.http.operations.JsonResponse.sendError;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.net.HttpURLConnection.HTTP_OK;
import static java.net.HttpURLConnection.HTTP_UNAVAILABLE;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.hearsay.http.operations.JsonResponse;
import dev.hearsay.http.operations.LogSpecHandler;
import dev.hearsay.http.operations.ProcessInfo;
import dev.hearsay.http.report.NodeReport;
import dev.hearsay.http.report.ObservedNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** The admin API routes that expose the state of a node. */
public final class NodeRoutes {
  private static final String MEMBER = "/members/";

  private NodeRoutes() {}

  /** Responds with a part of the state. */
  @FunctionalInterface
  private interface Route {
    void send(HttpExchange exchange, NodeReport report) throws IOException;
  }

  /**
   * Returns the handlers by path.
   *
   * @param node supplies the current node, or empty if no node is running
   */
  public static Map<String, HttpHandler> of(
      Supplier<Optional<ObservedNode>> node, ProcessInfo process) {
    Map<String, Route> routes =
        Map.ofEntries(
            Map.entry("/node", json(report -> report.node(process.version().number()))),
            Map.entry("/members", json(NodeReport::members)),
            Map.entry("/channels", json(NodeReport::channels)),
            Map.entry("/identities", json(NodeReport::identities)),
            Map.entry("/links", json(NodeReport::links)),
            Map.entry("/rejections", json(NodeReport::rejections)),
            Map.entry(MEMBER, NodeRoutes::sendMember));
    Map<String, HttpHandler> handlers = new TreeMap<>();
    routes.forEach((path, route) ->
        handlers.put(path, ReadOnly.of(exchange -> send(exchange, node.get(), route))));
    handlers.put("/logspec", new LogSpecHandler(process.logLevels()));
    return handlers;
  }

  private static Route json(Function<NodeReport, Map<String, Object>> part) {
    return (exchange, report) -> JsonResponse.send(exchange, HTTP_OK, part.apply(report));
  }

  private static void send(HttpExchange exchange, Optional<ObservedNode> node, Route route)
      throws IOException {
    if (node.isEmpty()) {
      sendError(exchange, HTTP_UNAVAILABLE, "the node is starting");
    } else {
      route.send(exchange, new NodeReport(node.get()));
    }
  }

  private static void sendMember(HttpExchange exchange, NodeReport report) throws IOException {
    String text = exchange.getRequestURI().getPath().substring(MEMBER.length());
    List<Map<String, Object>> found = report.findMembers(text);
    if (found.size() == 1) {
      JsonResponse.send(exchange, HTTP_OK, found.getFirst());
    } else {
      sendError(
          exchange,
          HTTP_NOT_FOUND,
          found.isEmpty()
              ? "no other member has the name or ID prefix '%s'; 'hearsay members' lists the members"
                  .formatted(text)
              : "'%s' matches %s members; give more digits of the ID"
                  .formatted(text, found.size()));
    }
  }
}
