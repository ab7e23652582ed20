// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.fuzz;

import dev.hearsay.application.loop.InputQueue;
import dev.hearsay.application.loop.SeededRandomness;
import dev.hearsay.application.node.DrivenNode;
import dev.hearsay.application.node.GossipNode;
import dev.hearsay.application.node.Ingress;
import dev.hearsay.application.node.Input;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.NodeEnvironment;
import dev.hearsay.application.node.NodeMaker;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.domain.time.Now;
import dev.hearsay.recording.Recorder;
import dev.hearsay.testkit.crypto.KeylessAuthority;
import dev.hearsay.testkit.crypto.KeylessCrypto;
import dev.hearsay.testkit.memory.Delivery;
import dev.hearsay.testkit.memory.MemoryNetwork;
import dev.hearsay.wire.ProtobufCodec;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Records two nodes in simulated time, and builds recording files from arbitrary entries. */
final class Recordings {
  private static final byte[] HEADER = "HRSYREC\4".getBytes(StandardCharsets.US_ASCII);
  private static final int FRAME_BYTES = 3 * Integer.BYTES;
  private static final OrgId ORG = new OrgId("Org1MSP");
  private static final ChannelId CHANNEL = ChannelId.of("trade");
  private static final Duration STEP = Duration.ofMillis(500);
  private static final int STEPS = 10;

  private final KeylessAuthority authority = new KeylessAuthority("recordings");
  private final MemoryNetwork network = new MemoryNetwork(Delivery.immediate());
  private final List<Node> nodes = new ArrayList<>();
  private long nanos;

  private record Node(DrivenNode logic, InputQueue<Input> inputs) {
    void send(Command command) {
      inputs.put(new Input.Commanded(0, command));
    }
  }

  private Recordings() {}

  /** A recording file with valid lengths and checksums. */
  static byte[] file(List<byte[]> entries) {
    int length = entries.stream().mapToInt(entry -> FRAME_BYTES + entry.length).sum();
    ByteBuffer file = ByteBuffer.allocate(HEADER.length + length).put(HEADER);
    for (byte[] entry : entries) {
      int start = file.position();
      file.putInt(entry.length).putInt(~entry.length).put(entry);
      file.position(LedgerFilesFuzzTest.seal(file, start, file.position() - start));
    }
    return file.array();
  }

  /** The encoded entries of a node that meets another one in a channel and then stops. */
  static List<byte[]> sampleEntries() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (Recorder recorder = Recorder.to("sample", out, Long.MAX_VALUE)) {
      new Recordings().run(recorder);
    }
    List<byte[]> entries = new ArrayList<>();
    ByteBuffer file = ByteBuffer.wrap(out.toByteArray()).position(HEADER.length);
    while (file.hasRemaining()) {
      byte[] entry = new byte[file.getInt()];
      file.position(file.position() + Integer.BYTES).get(entry).getInt();
      entries.add(entry);
    }
    return entries;
  }

  private void run(Recorder recorder) {
    start("other", GossipNode::new);
    Node recorded = start("recorded", recorder);
    recorded.send(new Command.Connect(new Seed.Bootstrap(Endpoint.of("other", 7051))));
    for (int step = 0; step < STEPS; step++) {
      handleInputs();
      nanos += STEP.toNanos();
    }
    recorded.send(new Command.Stop());
    handleInputs();
  }

  private Node start(String name, NodeMaker maker) {
    ValidatedIdentity identity = authority.newIdentity(ORG, name, Instant.MAX);
    KeylessCrypto crypto = new KeylessCrypto(authority, identity, List.of());
    Endpoint endpoint = Endpoint.of(name, 7051);
    InputQueue<Input> inputs = new InputQueue<>(() -> nanos);
    NodePorts ports =
        new NodePorts(
            network.join(name, endpoint),
            new ProtobufCodec(),
            crypto,
            crypto,
            crypto,
            TlsTrust.NONE,
            event -> {});
    DrivenNode logic =
        maker.make(
            NodeSettings.defaults(),
            new SelfDescription(Endpoint.NONE, endpoint, Bytes.EMPTY, identity),
            ports,
            new NodeEnvironment(
                (lane, job) -> inputs.put(job.get()),
                inputs.mapping(timer -> timer),
                new SeededRandomness(nodes.size()),
                output -> {}),
            now());
    ports.comm().start(new Ingress(ports.codec(), inputs::put, ports.metrics()));
    logic.start(now());
    Node node = new Node(logic, inputs);
    List<Organization> orgs = List.of(new Organization(ORG, Bytes.EMPTY, List.of(), List.of()));
    node.send(new Command.JoinChannel(new ChannelConfig(CHANNEL, 1, orgs, orgs)));
    nodes.add(node);
    return node;
  }

  private void handleInputs() {
    for (boolean busy = true; busy; ) {
      busy = false;
      for (Node node : nodes) {
        Input input = node.inputs().poll();
        if (input != null && !node.logic().view().stopped()) {
          node.logic().step(input, now());
          busy = true;
        }
      }
    }
  }

  private Now now() {
    return new Now(nanos, Instant.EPOCH.plusNanos(nanos));
  }
}
