// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers.relay;

import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.Security;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Forwards the connections between a network's nodes, and can block or delay them. The relay does
 * not decrypt TLS.
 *
 * <p>Usage: {@code Relay NAME=PORT …}, where each port is the one on which the relay accepts
 * connections for the named node. The relay identifies a connecting container by its IP address.
 * Connections from unknown containers are forwarded without faults. If a connection cannot be
 * forwarded, the relay prints the reason.
 *
 * <p>The test process uses {@link #OUTER_PORT}, which accepts four kinds of requests. Each
 * connection starts with a line that holds the secret from the environment variable {@value
 * #SECRET}, or sends that secret as its proxy password:
 *
 * <ul>
 *   <li>{@link RelayControl} requests, which register and probe the location of each node, and set
 *       the faults on its traffic;
 *   <li>{@code CONNECT HOST:PORT}, as in an HTTP proxy, for connections from a node outside Docker
 *       to another node. The connecting node sends its name as the proxy user;
 *   <li>{@code CLIENT FROM TO} from a {@link ClientTunnel}, for connections that cannot use a
 *       proxy;
 *   <li>{@code ACCEPT NAME} from a {@link ReverseTunnel}, for connections to a node outside Docker.
 * </ul>
 */
public final class Relay {
  /** The port for requests from outside the Docker network. */
  public static final int OUTER_PORT = 7000;

  /** The line that the relay prints once it accepts connections. */
  public static final String READY = "relay is ready";

  /** The environment variable that holds the secret. */
  public static final String SECRET = "RELAY_SECRET";

  static final String CONTAINER = "CONTAINER";
  static final String IMPAIR = "IMPAIR";
  static final String HEAL = "HEAL";
  static final String PROBE = "PROBE";
  static final String ACCEPT = "ACCEPT";
  static final String CLIENT = "CLIENT";

  /** Marks the end of a batch of requests. The relay echoes it as an acknowledgment. */
  static final String DONE = "DONE";

  private static final String PROXY_USER = "proxy-authorization: basic ";

  private final Map<Integer, String> namesByPort;
  private final String secret;
  private final Impairments impairments = new Impairments();
  private final Map<String, Target> targets = new ConcurrentHashMap<>();

  /**
   * The nodes that have already been reported as not running. Other nodes try to reconnect to such
   * a node every second, so this set prevents the report from being repeated.
   */
  private final Set<String> unreachable = ConcurrentHashMap.newKeySet();

  /** The location of a node. */
  interface Target {
    Socket connect() throws IOException, InterruptedException;
  }

  /**
   * A node's container. Its host name also resolves to the relay, so the runtime always knows the
   * name.
   */
  private record Container(String host, int port) implements Target {
    @Override
    public Socket connect() throws IOException {
      for (InetAddress address : InetAddress.getAllByName(host)) {
        if (NetworkInterface.getByInetAddress(address) == null) {
          return new Socket(address, port);
        }
      }
      throw new IOException(host + " is not running");
    }

    boolean has(InetAddress address) {
      try {
        return List.of(InetAddress.getAllByName(host)).contains(address);
      } catch (UnknownHostException e) {
        // Treating the sender as unknown would let its connection cross a partition.
        throw new UncheckedIOException(e);
      }
    }
  }

  Relay(Map<Integer, String> namesByPort, String secret) {
    this.namesByPort = namesByPort;
    this.secret = secret;
  }

  /** Runs the relay until the process is killed. */
  public static void main(String[] args) throws IOException {
    // Disable DNS caching, because a restarted node gets a new address.
    Security.setProperty("networkaddress.cache.ttl", "0");
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
    Map<Integer, String> names = new HashMap<>();
    for (String argument : args) {
      String[] parts = argument.split("=", 2);
      names.put(Integer.parseInt(parts[1]), parts[0]);
    }
    new Relay(names, Objects.requireNonNull(System.getenv(SECRET), SECRET)).serve();
  }

  private void serve() throws IOException {
    for (Map.Entry<Integer, String> node : namesByPort.entrySet()) {
      ServerSocket server = new ServerSocket(node.getKey());
      Handler handler = socket -> forward(nameOf(socket.getInetAddress()), socket, node.getValue());
      Thread.startVirtualThread(() -> acceptAll(server, handler));
    }
    ServerSocket outer = new ServerSocket(OUTER_PORT);
    System.out.println(READY);
    acceptAll(outer, this::answer);
  }

  @FunctionalInterface
  private interface Handler {
    void handle(Socket socket) throws IOException, InterruptedException;
  }

  private static void acceptAll(ServerSocket server, Handler handler) {
    while (true) {
      try {
        Socket socket = server.accept();
        Thread.startVirtualThread(() -> handle(socket, handler));
      } catch (IOException e) {
        System.err.println("cannot accept a connection at " + server + ": " + e);
      }
    }
  }

  private static void handle(Socket socket, Handler handler) {
    try {
      handler.handle(socket);
    } catch (EOFException onlyAProbe) {
      close(socket);
    } catch (IOException | InterruptedException | RuntimeException e) {
      System.err.printf(
          "closed a connection from %s to %s: %s%n",
          socket.getInetAddress().getHostAddress(), socket.getLocalPort(), e);
      close(socket);
    }
  }

  // ---- connections -----------------------------------------------------------------------------

  private void forward(String from, Socket client, String to)
      throws IOException, InterruptedException {
    RelayRoute route = new RelayRoute(from, to);
    impairments.awaitNoInterruption(route);
    impairments.awaitNoInterruption(route.reversed());
    Optional<Socket> server = connect(to);
    if (server.isPresent()) {
      unreachable.remove(to);
      Pipe.between(impairments, route, client, server.get());
    } else {
      if (targets.containsKey(to) && unreachable.add(to)) {
        System.out.println(from + " cannot reach " + to + ", which is not running");
      }
      close(client);
    }
  }

  private Optional<Socket> connect(String node) throws InterruptedException {
    Target target = targets.get(node);
    try {
      return target == null ? Optional.empty() : Optional.of(target.connect());
    } catch (IOException notRunning) {
      return Optional.empty();
    }
  }

  private String nameOf(InetAddress address) {
    return targets.entrySet().stream()
        .filter(node -> namesByPort.containsValue(node.getKey())) // Not an application's own port.
        .filter(node -> node.getValue() instanceof Container container && container.has(address))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElseGet(address::getHostAddress);
  }

  // ---- requests from outside -------------------------------------------------------------------

  void answer(Socket client) throws IOException, InterruptedException {
    String first = Lines.read(client.getInputStream());
    if (first.startsWith("CONNECT ")) {
      proxy(client, first.split(" ", 3)[1]);
    } else {
      requireSecret(first);
      obey(client);
    }
  }

  private void requireSecret(String sent) throws IOException {
    if (!MessageDigest.isEqual(
        secret.getBytes(StandardCharsets.UTF_8), sent.getBytes(StandardCharsets.UTF_8))) {
      throw new IOException("the request does not have this network's secret");
    }
  }

  private void obey(Socket client) throws IOException, InterruptedException {
    while (true) {
      String[] words = Lines.read(client.getInputStream()).split(" ", 4);
      switch (words[0]) {
        case CONTAINER ->
            targets.put(words[1], new Container(words[2], Integer.parseInt(words[3])));
        case IMPAIR ->
            impairments.set(new RelayRoute(words[1], words[2]), Impairment.parse(words[3]));
        case HEAL -> impairments.clear();
        case PROBE -> {
          Optional<Socket> connection = connect(words[1]);
          connection.ifPresent(Relay::close);
          Lines.write(client.getOutputStream(), String.valueOf(connection.isPresent()));
        }
        case DONE -> {
          Lines.write(client.getOutputStream(), DONE);
          client.close();
          return;
        }
        case ACCEPT -> {
          tunnelOf(words[1]).offer(client);
          return;
        }
        case CLIENT -> {
          forward(words[1], client, words[2]);
          return;
        }

        default -> throw new IOException("unknown request");
      }
    }
  }

  private WaitingTunnel tunnelOf(String node) {
    return (WaitingTunnel)
        targets.compute(
            node, (name, known) -> known instanceof WaitingTunnel ? known : new WaitingTunnel());
  }

  private void proxy(Socket client, String target) throws IOException, InterruptedException {
    String credentials = "";
    String header = Lines.read(client.getInputStream());
    while (!header.isEmpty()) {
      if (header.regionMatches(true, 0, PROXY_USER, 0, PROXY_USER.length())) {
        byte[] user = Base64.getDecoder().decode(header.substring(PROXY_USER.length()).strip());
        credentials = new String(user, StandardCharsets.UTF_8);
      }
      header = Lines.read(client.getInputStream());
    }
    int colon = credentials.indexOf(':');
    requireSecret(colon < 0 ? "" : credentials.substring(colon + 1));
    int port = Integer.parseInt(target.substring(target.lastIndexOf(':') + 1));
    String to = namesByPort.get(port);
    if (to == null) {
      respond(client.getOutputStream(), "502 no node has this port");
      throw new IOException("no node has the port " + port);
    }
    respond(client.getOutputStream(), "200 connected");
    forward(credentials.substring(0, colon), client, to);
  }

  private static void respond(OutputStream out, String status) throws IOException {
    out.write(("HTTP/1.1 " + status + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
  }

  static void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      // The connection has already failed.
    }
  }
}
