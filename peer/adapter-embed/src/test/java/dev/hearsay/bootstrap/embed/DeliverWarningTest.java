// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Empty;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.FeatureSettings;
import dev.hearsay.fixtures.LogCapture;
import io.grpc.CallOptions;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.lite.ProtoLiteUtils;
import io.grpc.stub.ClientCalls;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node warns about a client application only if service discovery led the application to it. */
@Timeout(300)
class DeliverWarningTest {
  private static final MethodDescriptor.Marshaller<Empty> EMPTY =
      ProtoLiteUtils.marshaller(Empty.getDefaultInstance());
  private static final MethodDescriptor<Empty, Empty> DELIVER =
      MethodDescriptor.newBuilder(EMPTY, EMPTY)
          .setType(MethodDescriptor.MethodType.UNARY)
          .setFullMethodName("protos.Deliver/DeliverFiltered")
          .build();

  private NodeBuilder builder;

  @BeforeEach
  void generateKeys(@TempDir Path keys) {
    builder = SampleChannel.create(keys).first().withoutTls();
  }

  private static List<String> warningsAfterTwoCalls(EmbeddedNode node) {
    ManagedChannel client =
        Grpc.newChannelBuilder(node.endpoint(), InsecureChannelCredentials.create()).build();
    try (LogCapture log = new LogCapture("hearsay.node")) {
      for (int call = 0; call < 2; call++) {
        assertThatThrownBy(() ->
                ClientCalls.blockingUnaryCall(
                    client, DELIVER, CallOptions.DEFAULT, Empty.getDefaultInstance()))
            .hasMessageStartingWith("UNIMPLEMENTED");
      }
      return log.lines().stream().filter(line -> line.contains("Deliver")).toList();
    } finally {
      client.shutdownNow();
    }
  }

  @Test
  void listedNodeWarnsOnceAndNamesBothRemedies() {
    try (EmbeddedNode node = builder.start()) {
      assertThat(warningsAfterTwoCalls(node))
          .singleElement()
          .asString()
          .startsWith("WARN")
          .contains("peer.gossip.externalEndpoint", "hearsay.listInServiceDiscovery: false");
    }
  }

  @Test
  void nodeWithoutAnExternalEndpointDoesNotWarn() {
    try (EmbeddedNode node = builder.externalEndpoint("").start()) {
      assertThat(warningsAfterTwoCalls(node)).isEmpty();
    }
  }

  @Test
  void nodeThatStartsHiddenDoesNotWarn() {
    FeatureSettings hidden = FeatureSettings.defaults().with(values -> values.startsListed = false);
    try (EmbeddedNode node = builder.settings(NodeSettings.defaults().with(hidden)).start()) {
      assertThat(warningsAfterTwoCalls(node)).isEmpty();
    }
  }

  @Test
  void hiddenNodeDoesNotWarn() {
    try (EmbeddedNode node = builder.start()) {
      node.service().listInServiceDiscovery(false).toCompletableFuture().join();

      assertThat(warningsAfterTwoCalls(node)).isEmpty();
    }
  }
}
