// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.inject.AbstractModule;
import com.google.inject.Module;
import com.google.inject.Provides;
import com.google.inject.util.Modules;
import dev.hearsay.bootstrap.lab.BcCryptoSource;
import dev.hearsay.bootstrap.lab.GrpcLinks;
import dev.hearsay.bootstrap.lab.LinkSource;
import dev.hearsay.bootstrap.lab.LocalWiring;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.grpc.GrpcComm;
import dev.hearsay.testkit.lab.TestTimers;
import dev.hearsay.testkit.lab.network.NetworkPlan.Organization;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which endpoints nodes of one organization learn from another one, over gRPC. */
@Tag("slow")
class EndpointDisclosureTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final String OBSERVER = "peer0.org2";

  private final Queue<Envelope> recorded = new ConcurrentLinkedQueue<>();

  @Test
  void internalEndpointsNeverLeaveTheOrganization() {
    try (LocalNetwork network = network(true)) {
      network.start();
      await().atMost(TIMEOUT).until(() -> network.membershipProgress().isComplete());
      network.kill("peer2.org1");
      await().atMost(TIMEOUT).until(() -> isDeadFor(network, OBSERVER, "peer2.org1"));
      network.start("peer2.org1");
      await().atMost(TIMEOUT).until(() -> network.membershipProgress().isComplete());

      for (LocalNode node : nodesOf(network, "Org1MSP")) {
        assertThat(timesRecorded(node.slot().externalEndpoint())).as("public").isPositive();
        assertThat(timesRecorded(node.slot().internalEndpoint())).as("internal").isZero();
      }
    }
  }

  @Test
  void nodesWithoutExternalEndpointStayHiddenFromOtherOrganizations() {
    try (LocalNetwork network = network(false)) {
      network.start();
      connectObserverTo(network, "peer0.org1");
      await().atMost(TIMEOUT).until(() -> network.membershipProgress().isComplete());
      await().atMost(TIMEOUT).until(() -> hasRejectedDisclosure(network, "peer0.org1"));

      assertThat(network.membershipProgress()).isEqualTo(new FormationProgress(12, 12));
      for (LocalNode foreign : nodesOf(network, "Org2MSP")) {
        assertThat(knownTo(foreign)).hasSize(2);
      }
      for (LocalNode hidden : nodesOf(network, "Org1MSP")) {
        assertThat(timesRecorded(hidden.slot().internalEndpoint())).isZero();
      }
    }
  }

  private LocalNetwork network(boolean visibleToOthers) {
    NetworkPlan plan =
        new NetworkPlan(
            List.of(
                new Organization("Org1MSP", 3, visibleToOthers),
                new Organization("Org2MSP", 3, true)),
            TestTimers.shortIntervals());
    return new LocalNetwork(
        plan,
        new LocalWiring(new RecordingLinks(recorded), new BcCryptoSource()),
        slot -> List.of(),
        null);
  }

  /** Connects the observer to a hidden node, as if it had guessed the address. */
  private static void connectObserverTo(LocalNetwork network, String name) {
    int port = network.node(name).orElseThrow().slot().internalEndpoint().port();
    Seed.Anchor guess = new Seed.Anchor(Endpoint.of("127.0.0.1", port), new OrgId("Org1MSP"));
    network
        .node(OBSERVER)
        .flatMap(LocalNode::service)
        .orElseThrow()
        .connect(guess)
        .toCompletableFuture()
        .join();
  }

  private static boolean hasRejectedDisclosure(LocalNetwork network, String name) {
    return network
        .node(name)
        .orElseThrow()
        .statistics()
        .rejections()
        .containsKey(Rejection.NOT_DISCLOSABLE);
  }

  private static List<LocalNode> nodesOf(LocalNetwork network, String mspId) {
    return network.nodes().stream()
        .filter(node -> node.slot().org().equals(new OrgId(mspId)))
        .toList();
  }

  private static List<NetworkMember> knownTo(LocalNode node) {
    return node.view().orElseThrow().alive();
  }

  private static boolean isDeadFor(LocalNetwork network, String observer, String name) {
    LocalNode subject = network.node(name).orElseThrow();
    return network.node(observer).flatMap(LocalNode::view).orElseThrow().dead().stream()
        .anyMatch(member -> member.pkiId().equals(subject.pkiId()));
  }

  private long timesRecorded(Endpoint endpoint) {
    return recorded.stream().filter(envelope -> text(envelope).contains(endpoint.text())).count();
  }

  /** The bytes of an envelope, each as one character. */
  private static String text(Envelope envelope) {
    StringBuilder all = new StringBuilder();
    all.append(new String(envelope.payload().toArray(), StandardCharsets.ISO_8859_1));
    envelope
        .secret()
        .ifPresent(secret ->
            all.append(new String(secret.payload().toArray(), StandardCharsets.ISO_8859_1)));
    return all.toString();
  }

  /** gRPC, with one node that records all envelopes that it receives. */
  private static final class RecordingLinks implements LinkSource {
    private final LinkSource others = new GrpcLinks();
    private final Queue<Envelope> recorded;

    RecordingLinks(Queue<Envelope> recorded) {
      this.recorded = recorded;
    }

    @Override
    public String name() {
      return "grpc";
    }

    @Override
    public List<Integer> ports(int count) {
      return others.ports(count);
    }

    @Override
    public Module moduleFor(NodeSlot slot) {
      return slot.name().equals(OBSERVER)
          ? Modules.override(others.moduleFor(slot)).with(new RecordingModule())
          : others.moduleFor(slot);
    }

    @Override
    public void close() {
      others.close();
    }

    /** Wraps the transport of the recording node. */
    private final class RecordingModule extends AbstractModule {
      @Provides
      TransportAdapter transport(GrpcComm grpc) {
        return new TransportAdapter(new EnvelopeRecorder(grpc, recorded), grpc, grpc::port);
      }
    }
  }
}
