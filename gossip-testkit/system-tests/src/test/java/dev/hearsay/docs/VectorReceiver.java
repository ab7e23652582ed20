// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.docs;

import static dev.hearsay.docs.VectorEntry.FABRIC_CRYPTO;
import static dev.hearsay.docs.VectorEntry.HEARSAY;

import dev.hearsay.application.loop.SeededRandomness;
import dev.hearsay.application.node.GossipNode;
import dev.hearsay.application.node.Input;
import dev.hearsay.application.node.NodeEnvironment;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.node.NodeView;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.CommListener;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.domain.time.Now;
import dev.hearsay.testkit.memory.RecordingMetrics;
import dev.hearsay.wire.ProtobufCodec;
import dev.hearsay.wire.config.ConfigBlocks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The receiver that the verdicts assume: a node with the real codec and cryptography that has
 * joined the channel of Fabric's vectors. It runs on the test's thread with a virtual clock, so a
 * test can also tell that something did not happen.
 */
final class VectorReceiver {
  static final MessageCodec CODEC = new ProtobufCodec();

  private static final Instant START = Instant.parse(FABRIC_CRYPTO.entry("about").text("made_at"));

  /** Long enough to forward a message, and too short for a periodic pull or heartbeat. */
  private static final Duration TIME_PER_INPUT = Duration.ofMillis(400);

  private record Due(long nanos, long order, Supplier<? extends Input> input) {}

  private record Written(LinkId link, Envelope envelope) {}

  private final Queue<Due> due =
      new PriorityQueue<>(Comparator.comparingLong(Due::nanos).thenComparingLong(Due::order));
  private final RecordingMetrics events = new RecordingMetrics();
  private final List<Written> written = new ArrayList<>();
  private final Set<LinkId> closed = new HashSet<>();
  private final GossipNode node;
  private long nanos;
  private long scheduled;

  VectorReceiver(Path directory) throws IOException {
    BcCrypto crypto = openMsp(directory, HEARSAY.entry("receiver"));
    Endpoint endpoint = Endpoint.of("p1.example", 7051);
    node =
        new GossipNode(
            NodeSettings.defaults(),
            new SelfDescription(endpoint, endpoint, Bytes.EMPTY, crypto.service().self()),
            new NodePorts(
                new RecordingComm(),
                CODEC,
                crypto.service(),
                crypto.advisor(),
                crypto.channels(),
                TlsTrust.NONE,
                events),
            new NodeEnvironment(
                (lane, job) -> schedule(Duration.ZERO, job),
                (delay, timer) -> schedule(delay, () -> timer),
                new SeededRandomness(1),
                output -> {}),
            now());
    node.start(now());
    Bytes genesis = FABRIC_CRYPTO.entry("blocks").find("real", "name", "genesis").base64("block");
    run(
        new Input.Commanded(
            1, new Input.Command.JoinChannel(ConfigBlocks.read(genesis).orElseThrow())));
  }

  /** Opens an identity of Org1MSP that trusts both Fabric's CA and the worked handshake's CA. */
  static BcCrypto openMsp(Path directory, VectorEntry member) throws IOException {
    String fabricCa = FABRIC_CRYPTO.find("msps", "mspid", "Org1MSP").text("root_cert_pem");
    write(directory, "cacerts", "fabric.pem", fabricCa);
    write(directory, "cacerts", "ca.pem", HEARSAY.entry("handshake").text("ca_certificate_pem"));
    write(directory, "signcerts", "cert.pem", member.text("certificate_pem"));
    write(directory, "keystore", "key.pem", member.text("private_key_pem"));
    Files.writeString(
        directory.resolve("config.yaml"),
        """
        NodeOUs:
          Enable: true
          PeerOUIdentifier: {OrganizationalUnitIdentifier: peer}
          AdminOUIdentifier: {OrganizationalUnitIdentifier: admin}
        """);
    return BcCrypto.open(
        CryptoSettings.of(directory, "Org1MSP"),
        SignatureProvider.select(ProviderPreference.AUTO),
        START);
  }

  private static void write(Path msp, String directory, String file, String text)
      throws IOException {
    Files.writeString(Files.createDirectories(msp.resolve(directory)).resolve(file), text);
  }

  /** Opens a stream from a client whose TLS certificate has the given hash. */
  void open(LinkId link, Bytes tlsHash) {
    run(new Input.LinkUp(link, new LinkInfo(true, Bytes.wrap(new byte[32]), tlsHash, "client")));
  }

  /** Forgets the earlier events and writes, and lets the node handle an envelope. */
  void receive(LinkId link, Envelope envelope) {
    events.clear();
    written.clear();
    run(new Input.Received(link, CODEC.decode(envelope), envelope.weight()));
  }

  <E extends GossipEvent> List<E> events(Class<E> kind) {
    return events.events(kind);
  }

  List<Envelope> writtenTo(LinkId link) {
    return written.stream()
        .filter(each -> each.link().equals(link))
        .map(Written::envelope)
        .toList();
  }

  boolean hasClosed(LinkId link) {
    return closed.contains(link);
  }

  NodeView view() {
    return node.view();
  }

  private void run(Input input) {
    long end = nanos + TIME_PER_INPUT.toNanos();
    node.step(input, now());
    for (Due next = due.peek(); next != null && next.nanos() <= end; next = due.peek()) {
      nanos = due.remove().nanos();
      node.step(next.input().get(), now());
    }
    nanos = end;
    node.show();
  }

  private void schedule(Duration delay, Supplier<? extends Input> input) {
    due.add(new Due(nanos + delay.toNanos(), scheduled++, input));
  }

  private Now now() {
    return new Now(nanos, START.plusNanos(nanos));
  }

  /** A transport that records writes and closed links, and whose dials never complete. */
  private final class RecordingComm implements Comm {
    @Override
    public boolean write(LinkId link, Envelope envelope) {
      written.add(new Written(link, envelope));
      return true;
    }

    @Override
    public void finish(LinkId link) {
      closed.add(link);
    }

    @Override
    public void abort(LinkId link, String reason) {
      closed.add(link);
    }

    @Override
    public void start(CommListener listener) {}

    @Override
    public void dial(LinkId link, Endpoint endpoint) {}

    @Override
    public void request(LinkId link, int messages) {}

    @Override
    public void ping(long token, Endpoint endpoint) {}

    @Override
    public void close() {}

    @Override
    public int maxMessageBytes() {
      return 100 << 20;
    }

    @Override
    public Optional<Resolver> resolver() {
      return Optional.empty();
    }
  }
}
