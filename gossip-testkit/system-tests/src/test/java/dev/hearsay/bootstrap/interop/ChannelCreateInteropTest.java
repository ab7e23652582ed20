// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import dev.hearsay.bootstrap.Cli;
import dev.hearsay.crypto.generate.GeneratedNetwork.Organization;
import dev.hearsay.domain.id.ChannelId;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

/** Fabric's orderer and peers join a channel of {@code hearsay channel create}. */
class ChannelCreateInteropTest {
  private static final ChannelId CHANNEL = ChannelId.of("created");

  @TempDir private Path temporary;

  @FabricTest
  void fabricRunsAChannelCreatedByHearsay(FabricNetwork network) {
    Path block = temporary.resolve("created.block");
    create(network, block);

    network.join(CHANNEL, block);
    network.addEnvelope(CHANNEL);

    network.peers().forEach(peer -> peer.awaitHeight(CHANNEL, 2));
  }

  private static void create(FabricNetwork network, Path block) {
    String[] arguments = {
      "channel", "create",
      "--channel", CHANNEL.toString(),
      "--org", folderOf(network.organization(1)),
      "--anchor", network.peer(1, 0).endpoint().text(),
      "--org", folderOf(network.organization(2)),
      "--anchor", network.peer(2, 0).endpoint().text(),
      "--orderer-org", folderOf(network.orderers()),
      "--orderer", network.orderer().endpoint().text(),
      "--out", block.toString()
    };
    Cli.run(arguments).expectSuccess();
  }

  private static String folderOf(Organization organization) {
    return organization.mspFolder().resolveSibling("").toString();
  }
}
