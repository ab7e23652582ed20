// SPDX-License-Identifier: Apache-2.0

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.blocks.MessageDispatcher;
import org.jgroups.blocks.RequestOptions;
import org.jgroups.protocols.TCP;
import org.jgroups.protocols.TCPPING;
import org.jgroups.util.Rsp;
import org.jgroups.util.TLS;
import org.jgroups.util.TLSClientAuth;

/** The {@code tcp.xml} stack of JGroups on loopback, with TLS and client certificates. */
record JGroupsGroup(MessageDispatcher dispatcher, List<Address> others) implements Group {
  private static final int FIRST_PORT = 17_800;
  private static final String PASSWORD = "benchmark";

  static void main(String[] args) throws Exception {
    System.setProperty("java.net.preferIPv4Stack", "true");
    System.setProperty("jgroups.bind_addr", "127.0.0.1");
    Path keys = newKeyStore(Path.of(args[0], "keys.p12"));
    List<MessageDispatcher> nodes = new ArrayList<>();
    for (int index = 0; index < NODES; index++) {
      nodes.add(start(keys, FIRST_PORT + index));
    }
    List<Address> others = nodes.stream().skip(1).map(it -> it.getChannel().getAddress()).toList();
    new JGroupsGroup(nodes.getFirst(), others).report();
    Runtime.getRuntime().halt(0);
  }

  private static Path newKeyStore(Path file) throws Exception {
    String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    List<String> command = new ArrayList<>(List.of(keytool, "-genkeypair", "-keyalg", "EC"));
    command.addAll(List.of("-alias", "node", "-dname", "CN=localhost", "-storepass", PASSWORD));
    command.addAll(List.of("-keystore", file.toString()));
    new ProcessBuilder(command).inheritIO().start().waitFor();
    return file;
  }

  private static MessageDispatcher start(Path keys, int port) throws Exception {
    TLS tls =
        new TLS()
            .enabled(true)
            .setKeystorePath(keys.toString())
            .setKeystorePassword(PASSWORD)
            .setKeystoreAlias("node")
            .setTruststorePath(keys.toString())
            .setTruststorePassword(PASSWORD)
            .setClientAuth(TLSClientAuth.NEED);
    JChannel channel = new JChannel("tcp.xml");
    TCP transport = channel.getProtocolStack().findProtocol(TCP.class);
    transport.setBindAddress(InetAddress.getLoopbackAddress());
    transport.setBindPort(port);
    transport.getDiagnosticsHandler().setEnabled(false); // It would join a multicast group.
    transport.setSocketFactory(tls.createSocketFactory());
    TCPPING discovery = channel.getProtocolStack().findProtocol(TCPPING.class);
    discovery.setPortRange(0);
    discovery.setInitialHosts(
        List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), FIRST_PORT)));
    var dispatcher = new MessageDispatcher(channel, JGroupsGroup::answer);
    channel.connect("benchmark");
    return dispatcher;
  }

  /** The first byte marks a question. */
  private static Object answer(Message message) {
    return message.getArray()[message.getOffset()] == 1 ? new byte[BYTES] : null;
  }

  @Override
  public CompletionStage<Integer> send(byte[] message, boolean isQuestion) throws Exception {
    message[0] = (byte) (isQuestion ? 1 : 0);
    return dispatcher
        .castMessageWithFuture(others, new BytesMessage(null, message), RequestOptions.SYNC())
        .thenApply(all -> (int) all.values().stream().filter(Rsp::wasReceived).count());
  }
}
