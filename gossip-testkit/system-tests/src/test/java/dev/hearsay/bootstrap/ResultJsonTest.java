// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.hearsay.application.node.GossipNode;
import dev.hearsay.application.node.NodeMaker;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.IncomingMessage;
import dev.hearsay.application.service.LoopPorts;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.application.service.Subscription;
import dev.hearsay.bootstrap.compatibility.Promises;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.fixtures.process.CommandResult;
import dev.hearsay.recording.Recorder;
import dev.hearsay.testkit.crypto.KeylessAuthority;
import dev.hearsay.testkit.crypto.KeylessCrypto;
import dev.hearsay.testkit.memory.Delivery;
import dev.hearsay.testkit.memory.MemoryNetwork;
import dev.hearsay.wire.ProtobufCodec;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Scripts find what they read in the results of all commands. */
@Timeout(300)
@Tag("slow")
class ResultJsonTest {
  /** What is counted in these depends on the run. */
  private static final Set<String> COUNTS = Set.of("kinds", "rejections", "faultsInjected");

  @TempDir private Path folder;
  private final SortedMap<String, String> keys = new TreeMap<>();
  private final MemoryNetwork network = new MemoryNetwork(Delivery.immediate());
  private final KeylessAuthority authority = new KeylessAuthority("test");

  @Test
  void everyPromisedKeyIsThere() throws IOException, InterruptedException {
    addKeysOf(
        "demo",
        "--no-ui",
        "--fast",
        "--duration=4m",
        "--transport=memory",
        "--peers=1",
        "--measure-idle=50ms");
    addKeysOf(
        "bench",
        "dissemination",
        "--transport=memory",
        "--nodes=2",
        "--orgs=1",
        "--blocks=2",
        "--warmup=50ms",
        "--idle=50ms");
    addKeysOf("simulate", "--nodes=4", "--duration=1m", "--loss=100%");
    addKeysOf("simulate", "--nodes=4", "--uplink=20", "--blocks=2");
    addKeysOf("simulate", "--seeds=1..1", "--nodes=4", "--duration=1m");
    addKeysOf("replay", record().toString());

    Promises.in("json.txt").assertKeptBy(keys);
  }

  @Test
  void replayedInputsAreCountedUnderTheirNames() throws IOException, InterruptedException {
    assertThat(result("replay", record().toString()).get("kinds"))
        .asInstanceOf(MAP)
        .containsKeys(
            "MessageVerified",
            "Connect",
            "DiscoveryDue",
            "HandshakeVerified",
            "HandshakeSigned",
            "LinkUp",
            "Received",
            "Signed",
            "Stop");
  }

  private void addKeysOf(String... command) throws IOException {
    String name = command[0] + (command[1].startsWith("--seeds") ? " --seeds" : "");
    keys.putAll(Promises.keysIn(name, result(command), COUNTS));
  }

  private static Map<String, Object> result(String... command) throws IOException {
    List<String> words = new ArrayList<>(List.of(command));
    words.addAll(List.of("--json", "-"));
    CommandResult result = Cli.run(words);
    assertThat(result.exitCode()).as("%s: %s", words, result.err()).isLessThan(2);
    return JSON.std.mapFrom(result.out());
  }

  /** Records a node until it knows another one and has sent it a heartbeat. */
  private Path record() throws InterruptedException {
    Path file = folder.resolve("node.rec");
    CountDownLatch acquainted = new CountDownLatch(1);
    try (NodeRuntime runtime = new NodeRuntime();
        Recorder recorder = Recorder.to(file);
        GossipService node =
            node(
                "here:1",
                runtime,
                event -> {
                  if (event instanceof GossipEvent.MemberAlive) {
                    acquainted.countDown();
                  }
                },
                recorder);
        GossipService other = node("there:2", runtime, event -> {}, GossipNode::new);
        Subscription<IncomingMessage> heartbeats =
            other.acceptPassThrough(
                MessageFilter.<IncomingMessage>everything().saying(Content.AliveMessage.class))) {
      node.connect(new Seed.Bootstrap(other.view().self().internalEndpoint()));
      assertThat(acquainted.await(60, TimeUnit.SECONDS)).isTrue();
      assertThat(heartbeats.poll(Duration.ofSeconds(60))).isPresent();
    }
    return file;
  }

  private GossipService node(
      String address, NodeRuntime runtime, GossipMetrics listener, NodeMaker maker) {
    Endpoint endpoint = Endpoint.parse(address);
    KeylessCrypto crypto =
        new KeylessCrypto(
            authority, authority.newIdentity(new OrgId("Org1MSP"), address, Instant.MAX), Set.of());
    NodePorts ports =
        new NodePorts(
            network.join(address, endpoint),
            new ProtobufCodec(),
            crypto,
            crypto,
            crypto,
            TlsTrust.NONE,
            listener);
    SelfDescription self = new SelfDescription(Endpoint.NONE, endpoint, Bytes.EMPTY, crypto.self());
    return RunningNode.launch(
        NodeSettings.defaults().faster(10),
        self,
        ports,
        runtime,
        maker,
        LoopPorts.defaults(runtime));
  }
}
