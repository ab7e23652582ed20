// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import dev.hearsay.bootstrap.interop.HearsayPeer.Role;
import dev.hearsay.pkcs11.SoftHsm;
import dev.hearsay.pkcs11.WithSoftHsm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Fabric's peers accept what a hardware module has signed. */
@WithSoftHsm
class HardwareModuleInteropTest {

  @FabricTest
  @Tag("fabric-core")
  void nodeWithItsKeyInAModuleIsKnownAndGetsBlocks(FabricNetwork network) throws IOException {
    FabricPeer peer = network.peer(1, 0);
    try (HearsayPeer node = HearsayPeer.in(network, Role.FOLLOWER, List.of(peer.endpoint()))) {
      SoftHsm.moveKey(node.member().mspFolder());
      useModule(node.configuration());
      node.start();

      HiddenNodeInteropTest.awaitPush(network, node);
      network.awaitHeightOf(node);
    }
  }

  private static void useModule(Path configuration) throws IOException {
    String section =
        "peer:\n  BCCSP: {Default: PKCS11, PKCS11: {Library: %s, Label: %s, Pin: %s}}\n"
            .formatted(SoftHsm.library(), SoftHsm.TOKEN, SoftHsm.PIN);
    Files.writeString(
        configuration, Files.readString(configuration).replaceFirst("(?m)^peer:\n", section));
  }
}
