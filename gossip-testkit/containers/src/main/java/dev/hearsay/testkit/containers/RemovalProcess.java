// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A process that removes its parent's containers and networks after the parent exits for any
 * reason. The process detects the exit when its own standard input closes. It depends only on the
 * JDK and talks to Docker over a Unix socket.
 */
final class RemovalProcess {
  private static final Pattern CONTAINER = Pattern.compile("\"Id\":\"([0-9a-f]{64})\"");

  private final UnixDomainSocketAddress engine;
  private final String filter;

  private RemovalProcess(String socket, String label) {
    engine = UnixDomainSocketAddress.of(socket);
    filter =
        "filters=" + URLEncoder.encode("{\"label\":[\"" + label + "\"]}", StandardCharsets.UTF_8);
  }

  /**
   * Waits for the parent process to exit, then cleans up.
   *
   * @param args the path of the Docker socket, followed by the label of the resources to remove
   */
  public static void main(String[] args) {
    // Ctrl+C in a terminal stops all of the terminal's processes, including this one. The cleanup
    // therefore runs in a shutdown hook, because Ctrl+C has no effect on a JVM that is already
    // shutting down.
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(new RemovalProcess(args[0], args[1])::awaitParentExitAndRemove));
  }

  private void awaitParentExitAndRemove() {
    try {
      var _ = System.in.readAllBytes();
      Matcher containers = CONTAINER.matcher(request("GET", "/containers/json?all=true&" + filter));
      while (containers.find()) {
        request("DELETE", "/containers/" + containers.group(1) + "?force=true&v=true");
      }
      request("POST", "/networks/prune?" + filter);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Sends a request using HTTP/1.0, so that the server closes the connection at the end of the
   * response.
   */
  private String request(String method, String path) throws IOException {
    try (SocketChannel connection = SocketChannel.open(engine)) {
      String request = "%s %s HTTP/1.0\r\nHost: engine\r\n\r\n".formatted(method, path);
      ByteBuffer bytes = ByteBuffer.wrap(request.getBytes(StandardCharsets.US_ASCII));
      while (bytes.hasRemaining()) {
        connection.write(bytes);
      }
      return new String(Channels.newInputStream(connection).readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
