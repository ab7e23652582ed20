// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.howto;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.inject.AbstractModule;
import com.google.inject.Guice;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.bootstrap.Cli;
import dev.hearsay.bootstrap.embed.EmbeddedNode;
import dev.hearsay.bootstrap.embed.LedgerBlock;
import dev.hearsay.bootstrap.embed.NodeBuilder;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.fixtures.process.CommandResult;
import dev.hearsay.metrics.PrometheusGossipMetrics;
import io.grpc.Grpc;
import io.grpc.Server;
import io.grpc.TlsServerCredentials;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The commands and the code in {@code docs/howto/embed.md} and {@code package.md}. */
@Timeout(300)
@Tag("slow")
class EmbedTest {
  private static final HowToPage PAGE = HowToPage.of("embed.md");

  private static Path folder;

  private Path peer;
  private Path genesis;
  private final BlockingQueue<LedgerBlock> stored = new LinkedBlockingQueue<>();

  @BeforeAll
  static void runTheCommands(@TempDir Path temporary) {
    folder = temporary;
    for (String command : PAGE.fences("sh").getFirst()) {
      List<String> words = HowToPage.words(command);
      if (words.getFirst().equals("mvn")) {
        continue; // .ci/quick-starts runs Maven.
      }
      String[] arguments =
          words.stream()
              .skip(1)
              .map(word ->
                  word.matches("keys.*|mychannel\\.block") ? folder.resolve(word).toString() : word)
              .toArray(String[]::new);
      CommandResult result = Cli.run(arguments);
      assertThat(result.exitCode()).as("%s: %s", words, result.text()).isZero();
    }
  }

  @BeforeEach
  void findFiles() {
    peer = folder.resolve("keys/peerOrganizations/org1/peers/peer0.org1");
    genesis = folder.resolve("mychannel.block");
  }

  @Test
  @Tag("smoke")
  void twoNodesExchangeBlocks() throws Exception {
    String program = PAGE.text().split("TwoNodes.java -->\n```java\n", 2)[1].split("```", 2)[0];
    assertThat(program).contains("public class TwoNodes").endsWith("}\n").doesNotContain("…");

    PrintStream before = System.out;
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
    try {
      TwoNodes.main(new String[] {folder.toString()});
    } finally {
      System.setOut(before);
    }

    assertThat(printed.toString(StandardCharsets.UTF_8).lines())
        .map(line -> line.replaceFirst("localhost:\\d+ ", ""))
        .containsExactly("received block 1", "received block 2", "received block 3");
  }

  private BlockMaker orderer() {
    return BlockMaker.open(
        "OrdererMSP",
        folder.resolve("keys/ordererOrganizations/orderer/orderers/orderer0.orderer"),
        genesis);
  }

  private void store(LedgerBlock block) {
    stored.add(block);
  }

  @Test
  void blocksAreLoggedAndCounted() {
    Path blockLog = folder.resolve("mychannel.log");
    PrometheusGossipMetrics metrics = new PrometheusGossipMetrics();
    try (EmbeddedNode node =
        EmbeddedNode.member("Org1MSP", peer)
            .endpoint("localhost:0")
            .channel(genesis, blockLog, this::store)
            .metrics(metrics)
            .start()) {
      node.publish(orderer().next(100).serialized());
    }

    assertThat(stored).hasSize(1);
    assertThat(blockLog).isNotEmptyFile();
    assertThat(metrics.registry().scrape(name -> name.equals("gossip_state_height"))).hasSize(1);
  }

  @Test
  void nodeSharesTheServerOfTheProgram() throws IOException, InterruptedException {
    Path tls = peer.resolve("tls");
    TlsServerCredentials.Builder credentials =
        TlsServerCredentials.newBuilder()
            .keyManager(tls.resolve("server.crt").toFile(), tls.resolve("server.key").toFile())
            .trustManager(tls.resolve("ca.crt").toFile())
            .clientAuth(TlsServerCredentials.ClientAuth.REQUIRE);
    NodeBuilder builder = EmbeddedNode.member("Org1MSP", peer).channel(genesis, this::store);
    Server server =
        builder
            .grpcService()
            .addTo(Grpc.newServerBuilderForPort(0, credentials.build()))
            .maxInboundMessageSize(100 << 20)
            .build()
            .start();
    try (EmbeddedNode node = builder.endpoint("localhost:" + server.getPort()).start()) {
      assertThat(node.endpoint()).isEqualTo("localhost:" + server.getPort());
    } finally {
      server.shutdown().awaitTermination(1, TimeUnit.SECONDS);
      server.shutdownNow();
    }
  }

  /** Binds a node, and its service for other classes. */
  static final class GossipModule extends AbstractModule {
    private final NodeBuilder builder;

    GossipModule(NodeBuilder builder) {
      this.builder = builder;
    }

    @Provides
    @Singleton
    EmbeddedNode node() {
      return builder.start();
    }

    @Provides
    GossipService service(EmbeddedNode node) {
      return node.service();
    }
  }

  @Test
  void guiceProvidesTheNode() {
    NodeBuilder builder = EmbeddedNode.member("Org1MSP", peer).endpoint("localhost:0");
    var injector = Guice.createInjector(new GossipModule(builder));

    try (EmbeddedNode node = injector.getInstance(EmbeddedNode.class)) {
      assertThat(injector.getInstance(GossipService.class)).isSameAs(node.service());
    }
  }

  @Test
  void singleSettingsAreChangedByName() {
    NodeSettings defaults = NodeSettings.defaults();
    NodeSettings relaxed =
        defaults.with(
            defaults
                .discovery()
                .with(changed -> changed.aliveExpirationTimeout = Duration.ofMinutes(1)));

    assertThat(relaxed.discovery().aliveExpirationTimeout()).isEqualTo(Duration.ofMinutes(1));
    assertThat(relaxed.discovery().aliveTimeInterval())
        .isEqualTo(defaults.discovery().aliveTimeInterval());
  }
}
