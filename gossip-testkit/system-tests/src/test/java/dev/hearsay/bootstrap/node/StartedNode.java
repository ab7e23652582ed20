// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import dev.hearsay.bootstrap.configuration.PeerSettingsReader;
import dev.hearsay.bootstrap.wiring.ListenerModule;
import dev.hearsay.cli.node.NodeOptions;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.ledger.peer.ChannelFile;
import java.nio.file.Path;
import java.util.List;

/** Starts a node like {@code hearsay node}, for tests of other packages. */
public final class StartedNode {
  private StartedNode() {}

  /** Like {@link #of(Path, String, GossipMetrics)}, without a listener. */
  public static NodeProcess of(Path configuration, String channel) {
    return of(configuration, channel, event -> {});
  }

  /**
   * The node of {@code hearsay node --config FILE --channel NAME=BLOCK}.
   *
   * @param channel the argument of {@code --channel}
   * @param listener receives the events of the node
   */
  public static NodeProcess of(Path configuration, String channel, GossipMetrics listener) {
    return NodeProcess.start(
        new PeerSettingsReader().read(configuration),
        NodeOptions.joining(
            List.of(ChannelFile.named("--channel", channel, SignatureProvider::hashNamed))),
        List.of(new ListenerModule(List.of(listener))));
  }

  /** Like {@link #of(Path, String, GossipMetrics)}, with {@code --block-log}. */
  public static NodeProcess withBlockLog(
      Path configuration, String channel, Path blockLog, GossipMetrics listener) {
    return NodeProcess.start(
        new PeerSettingsReader().read(configuration),
        new NodeOptions(
            List.of(ChannelFile.named("--channel", channel, SignatureProvider::hashNamed)),
            blockLog,
            null,
            List.of()),
        List.of(new ListenerModule(List.of(listener))));
  }
}
