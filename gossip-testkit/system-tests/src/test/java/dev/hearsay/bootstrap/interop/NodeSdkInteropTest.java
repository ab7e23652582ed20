// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static dev.hearsay.bootstrap.interop.HiddenNodeInteropTest.awaitPush;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.extension.ExtendWith;

/** Internal and hidden nodes do not affect an application that uses Fabric's Node SDK. */
class NodeSdkInteropTest {

  @FabricTest
  @ExtendWith(NodeSdkApplication.Needed.class)
  void nodeSdkWorksWhileNodesAreAddedStoppedAndRestarted(FabricNetwork network) throws IOException {
    try (SecretsChaincode _ = SecretsChaincode.deploy(network);
        HearsayPeer first = HearsayPeer.internal(network, 1);
        NodeSdkApplication application = new NodeSdkApplication(network)) {
      awaitPush(network, first);
      assertThat(application.exercise()).as("node present from the start").isEqualTo("ok");

      try (HearsayPeer second = HearsayPeer.hidden(network, 1)) {
        awaitPush(network, second);
        assertThat(application.exercise()).as("node added later").isEqualTo("ok");

        first.stop();
        assertThat(application.exercise()).as("node stopped").isEqualTo("ok");

        first.start();
        awaitPush(network, first);
        assertThat(application.exercise()).as("node restarted").isEqualTo("ok");
      }
    }
  }
}
