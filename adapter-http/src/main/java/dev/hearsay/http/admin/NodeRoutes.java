// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.admin;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.hearsay.http.operations.JsonResponse;
import dev.hearsay.http.operations.LogSpecHandler;
import dev.hearsay.http.operations.ProcessInfo;
import dev.hearsay.http.report.NodeReport;
import dev.hearsay.http.report.ObservedNode;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The admin API routes that expose the state of a node. */
public final class NodeRoutes {
  private static final String MEMBER = "/members/";

  private final Supplier<Optional<ObservedNode>> node;

  private NodeRoutes(Supplier<Optional<ObservedNode>> node) {
    this.node = node;
  }

  /** Renders one part of the state as a JSON object. */
  @FunctionalInterface
  private interface Part {
    Map<String, Object> of(NodeReport report) throws InterruptedException;
  }

  /**
   * Returns the handlers by path.
   *
   * @param node supplies the current node, or empty if no node is running
   */
  public static Map<String, HttpHandler> of(
      Supplier<Optional<ObservedNode>> node, ProcessInfo process) {
    NodeRoutes routes = new NodeRoutes(node);
    Map<String, HttpHandler> handlers = new TreeMap<>();
    handlers.put("/node", routes.showing(report -> report.node(process.version().number())));
    handlers.put("/members", routes.showing(NodeReport::members));
    handlers.put("/channels", routes.showing(NodeReport::channels));
    handlers.put("/identities", routes.showing(NodeReport::identities));
    handlers.put("/links", routes.showing(NodeReport::links));
    handlers.put("/rejections", routes.showing(NodeReport::rejections));
    handlers.put(MEMBER, ReadOnly.of(routes::sendMember));
    handlers.put("/logspec", new LogSpecHandler(process.logLevels()));
    return handlers;
  }

  private HttpHandler showing(Part part) {
    return ReadOnly.of(exchange -> {
      Optional<NodeReport> report = node.get().map(NodeReport::new);
      if (report.isEmpty()) {
        sendStarting(exchange);
        return;
      }
      try {
        JsonResponse.send(exchange, HttpURLConnection.HTTP_OK, part.of(report.get()));
      } catch (InterruptedException closed) {
        Thread.currentThread().interrupt();
      }
    });
  }

  private static void sendStarting(HttpExchange exchange) throws IOException {
    JsonResponse.sendError(exchange, HttpURLConnection.HTTP_UNAVAILABLE, "the node is starting");
  }

  private void sendMember(HttpExchange exchange) throws IOException {
    Optional<ObservedNode> running = node.get();
    if (running.isEmpty()) {
      sendStarting(exchange);
      return;
    }
    String text = exchange.getRequestURI().getPath().substring(MEMBER.length());
    List<Map<String, Object>> found = new NodeReport(running.get()).findMembers(text);
    if (found.size() == 1) {
      JsonResponse.send(exchange, HttpURLConnection.HTTP_OK, found.getFirst());
    } else {
      JsonResponse.sendError(
          exchange,
          HttpURLConnection.HTTP_NOT_FOUND,
          found.isEmpty()
              ? "no other member has the name or ID prefix '%s'; 'hearsay members' lists the members"
                  .formatted(text)
              : "'%s' matches %s members; give more digits of the ID"
                  .formatted(text, found.size()));
    }
  }
}
