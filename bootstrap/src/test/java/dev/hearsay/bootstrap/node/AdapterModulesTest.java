// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.inject.Module;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.application.service.Await;
import dev.hearsay.bootstrap.configuration.PeerSettingsReader;
import dev.hearsay.cli.node.NodeOptions;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.CommListener;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.ledger.BlockLog;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Filter;
import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes with the adapters that their configuration names. */
@Tag("slow")
class AdapterModulesTest extends NodeFixture {

  @Test
  void otherCryptoWithAKeyInAModuleIsAnError() {
    folder
        .with("hearsay.crypto", "sm2")
        .with("peer.BCCSP.Default", "PKCS11")
        .with("peer.BCCSP.PKCS11.Library", "libmodule.so")
        .with("peer.BCCSP.PKCS11.Label", "peers")
        .with("peer.BCCSP.PKCS11.Pin", "'98765432'");

    assertThat(startupError())
        .contains("hearsay.crypto: 'sm2' reads its key from a file, not from the");
  }

  private void useEd25519Keys() throws IOException {
    Path directory = Files.createDirectory(temporary.resolve("ed25519"));
    folder = new NodeFolder(directory, KeyAlgorithm.ED25519, ChannelLevel.V3_0);
  }

  /** Both use TLS sockets; the second one has Fabric's crypto, the first one that of the JDK. */
  @Test
  void nodesWithDifferentCryptoExchangeBlocks() throws Exception {
    useEd25519Keys();
    folder.with("hearsay.transport", "tcp").with("hearsay.transientStore", "memory");
    Bytes block = folder.blockMaker(CHANNEL).next(100).serialized();
    folder.with("hearsay.crypto", "jdk-ed25519");
    try (NodeProcess first = start(genesis("mychannel"))) {
      configureFollower().without("hearsay.crypto");
      try (NodeProcess second = start(genesis("mychannel"))) {
        await().atMost(TIMEOUT).until(() -> second.service().peersOfChannel(CHANNEL).size() == 1);
        Await.result(first.service().gossipBlock(CHANNEL, 1, block), TIMEOUT);

        awaitHeight(second, 2);
      }
    }
  }

  /** The first block does not name the genesis block, so its signature decides. */
  @Test
  void cryptoThatIsConfiguredVerifiesTheBlockLog() throws IOException {
    useEd25519Keys();
    folder.with("hearsay.transport", "tcp").with("hearsay.crypto", "jdk-ed25519");
    Bytes block = folder.blockMaker(CHANNEL).next(100).serialized();
    Path log = temporary.resolve("blocks.log");
    try (BlockLog blocks = BlockLog.open(log, 1)) {
      blocks.appendLater(1, block);
      blocks.force();
    }

    try (NodeProcess node = start(withBlockLog(genesis("mychannel"), log))) {
      assertThat(channelOf(node).ledgerHeight()).isEqualTo(2);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "hearsay.transport | pigeon | grpc, tcp, websocket",
        "hearsay.crypto | rot13 | bc, jdk-ed25519",
        "hearsay.metrics | carbon | is unknown",
        "hearsay.dissemination | rumor | prefix-tree, prefix-tree-whole, fabric-push, flood",
        "hearsay.transientStore | tape | mvstore, memory"
      })
  void unknownNameIsReportedWithTheKnownOnes(String key, String name, String known) {
    folder.with(key, name);

    assertThat(startupError()).contains(key + ": '" + name + "'", known);
  }

  @Test
  void adapterThatCannotUseTheConfigurationIsReported() {
    folder.with("hearsay.crypto", "jdk-ed25519");
    assertThat(startupError()).contains("jdk-ed25519", "Ed25519 key");
  }

  @Test
  void transportOfAPluginIsClosedIfTheNodeCannotBeWired() {
    folder.with("hearsay.transport", "tcp");
    CompletableFuture<Comm> created = new CompletableFuture<>();
    Module wrapper =
        binder -> {
          var adapter = binder.getProvider(TransportAdapter.class);
          binder
              .bind(Comm.class)
              .toProvider(() -> {
                created.complete(adapter.get().comm());
                throw new UnsupportedOperationException("planted");
              });
        };
    var settings = new PeerSettingsReader().read(folder.write("core.yaml"));
    CommListener silent =
        (CommListener)
            Proxy.newProxyInstance(
                CommListener.class.getClassLoader(),
                new Class<?>[] {CommListener.class},
                (proxy, method, arguments) -> null);

    assertThatThrownBy(
            () -> NodeProcess.start(settings, NodeOptions.joining(List.of()), List.of(wrapper)))
        .hasMessage("planted");

    try (Comm comm = created.resultNow()) {
      assertThatThrownBy(() -> comm.start(silent)).hasMessageContaining("closed");
    }
  }

  @Test
  void previewThatFailsWithAnErrorLeavesNoLogFilterBehind() {
    Logger grpc = Logger.getLogger("io.grpc.internal.ManagedChannelImpl");
    Filter before = grpc.getFilter();
    ChannelConfig config = genesis("mychannel").config();
    JoinBlock unreadable =
        new JoinBlock() {
          @Override
          public ChannelConfig config() {
            return config;
          }

          @Override
          public Bytes block() {
            throw new NoClassDefFoundError("planted");
          }

          @Override
          public String source() {
            return "the join block";
          }
        };
    var node = new CoreYamlLauncher(NodeProcess::start).read(folder.write("core.yaml"));

    assertThatThrownBy(() -> node.preview(List.of(unreadable))).hasMessage("planted");

    assertThat(grpc.getFilter()).isSameAs(before);
  }
}
