// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.admin;

import static dev.hearsay.http.operations.JsonResponse.sendError;
import static java.net.HttpURLConnection.HTTP_CONFLICT;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.net.HttpURLConnection.HTTP_OK;
import static java.net.HttpURLConnection.HTTP_PRECON_FAILED;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.service.ForkedBlockException;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.CommException;
import dev.hearsay.http.operations.JsonResponse;
import dev.hearsay.peer.admin.LedgerInfo;
import dev.hearsay.peer.operate.PeerAdministration;
import dev.hearsay.peer.participation.JoinOutcome;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The admin API's routes for a single channel.
 *
 * <pre>
 * GET    /channels/NAME          {"height": 5, "hash": "…", "lastConfig": 0, "peersHeight": 5},
 *                                or {"error": "…"} with status 409 if the channel is suspended
 * POST   /channels/NAME/blocks   takes a serialized block; returns {}, or {"error": "…"} with
 *                                status 409, or with 412 if the block does not continue the
 *                                chain (read the ledger again)
 * PUT    /channels/NAME          takes a join block and joins the channel; returns
 *                                {"changed": true, "member": true}, or {"error": "…"} with
 *                                status 409
 * DELETE /channels/NAME          leaves the channel; returns {"changed": true}, or fails like PUT
 * </pre>
 *
 * <p>PUT and DELETE are restricted by {@link AdminAccess}. GET and POST are not, so without TLS,
 * only the operator should be able to reach the address. Clients can publish blocks, but only
 * blocks that the channel's orderers have signed.
 */
final class ChannelRoutes {
  /** The path that all of these routes begin with. */
  static final String CHANNELS = "/channels/";

  private static final String BLOCKS = "/blocks";

  private final PeerAdministration peer;
  private final BlockUploads uploads;

  ChannelRoutes(PeerAdministration peer, BlockUploads uploads) {
    this.peer = peer;
    this.uploads = uploads;
  }

  /** Returns the handler for {@link #CHANNELS}. */
  HttpHandler handler(AdminAccess access) {
    HttpHandler change = access.restrict(LocalRequests.withoutOrigin(this::joinOrLeave));
    return LocalRequests.withoutForeignOrigin(exchange -> route(exchange, change));
  }

  private static String pathOf(HttpExchange exchange) {
    return exchange.getRequestURI().getPath().substring(CHANNELS.length());
  }

  private void route(HttpExchange exchange, HttpHandler change) throws IOException {
    String path = pathOf(exchange);
    String method = exchange.getRequestMethod();
    if (method.equals("GET") && !path.contains("/")) {
      sendLedger(exchange, ChannelId.of(path));
    } else if (method.equals("POST") && path.endsWith(BLOCKS)) {
      ChannelId channel = ChannelId.of(path.substring(0, path.length() - BLOCKS.length()));
      uploads.receive(exchange, block -> sendPublished(exchange, channel, block));
    } else if ((method.equals("PUT") || method.equals("DELETE")) && !path.contains("/")) {
      change.handle(exchange);
    } else {
      sendError(exchange, HTTP_NOT_FOUND, "no such resource");
    }
  }

  private void sendLedger(HttpExchange exchange, ChannelId channel) throws IOException {
    Optional<LedgerInfo> ledger;
    try {
      ledger = peer.ledger(channel);
    } catch (IllegalStateException suspended) {
      sendError(exchange, HTTP_CONFLICT, String.valueOf(suspended.getMessage()));
      return;
    }
    if (ledger.isEmpty()) {
      sendError(exchange, HTTP_NOT_FOUND, notJoined(channel));
      return;
    }
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("height", ledger.get().height());
    json.put("hash", ledger.get().hash().toHex());
    json.put("lastConfig", ledger.get().lastConfig());
    json.put("peersHeight", ledger.get().peersHeight());
    JsonResponse.send(exchange, HTTP_OK, json);
  }

  private static String notJoined(ChannelId channel) {
    return "the node has not joined channel '"
        + channel
        + "'; check 'hearsay channels', or run 'hearsay channel join'";
  }

  private void joinOrLeave(HttpExchange exchange) throws IOException {
    ChannelId channel = ChannelId.of(pathOf(exchange));
    if (exchange.getRequestMethod().equals("PUT")) {
      uploads.receive(
          exchange, block -> sendChange(exchange, () -> toJson(peer.join(channel, block))));
    } else {
      sendChange(exchange, () -> Map.of("changed", peer.leave(channel)));
    }
  }

  private static Map<String, Object> toJson(JoinOutcome outcome) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("changed", outcome != JoinOutcome.ALREADY_JOINED);
    json.put("member", outcome != JoinOutcome.AWAITING_ADMISSION);
    return json;
  }

  private static void sendChange(HttpExchange exchange, Supplier<Map<String, Object>> change)
      throws IOException {
    try {
      JsonResponse.send(exchange, HTTP_OK, change.get());
    } catch (SetupException | CommException | IllegalStateException refused) {
      sendError(exchange, HTTP_CONFLICT, String.valueOf(refused.getMessage()));
    }
  }

  private void sendPublished(HttpExchange exchange, ChannelId channel, Bytes block)
      throws IOException {
    try {
      Optional<String> rejection =
          peer.ledger(channel).isEmpty()
              ? Optional.of(notJoined(channel))
              : peer.publish(channel, block);
      if (rejection.isPresent()) {
        sendError(exchange, HTTP_CONFLICT, rejection.get());
      } else {
        JsonResponse.send(exchange, HTTP_OK, Map.of());
      }
    } catch (SetupException | IllegalStateException unable) {
      sendError(exchange, HTTP_CONFLICT, String.valueOf(unable.getMessage()));
    } catch (ForkedBlockException forked) {
      sendError(exchange, HTTP_PRECON_FAILED, String.valueOf(forked.getMessage()));
    }
  }
}
