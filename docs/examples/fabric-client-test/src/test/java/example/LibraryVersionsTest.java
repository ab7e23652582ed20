// SPDX-License-Identifier: Apache-2.0

package example;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.hearsay.wire.orderer.BroadcastResponse;
import io.grpc.Grpc;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.util.jar.JarInputStream;
import org.hyperledger.fabric.protos.common.Block;
import org.junit.jupiter.api.Test;

/** Checks, without Docker, that the test kit and fabric-gateway work together without a BOM. */
class LibraryVersionsTest {
  @Test
  void protobufSupportsHearsayAndFabric() {
    assertDoesNotThrow(BroadcastResponse::getDefaultInstance);
    assertDoesNotThrow(Block::getDefaultInstance);
  }

  @Test
  void grpcApiMatchesTheTransport() {
    assertEquals(versionOf(NettyChannelBuilder.class), versionOf(Grpc.class));
  }

  @Test
  void testKitBundlesEveryLibraryOfTheNodeImage() throws Exception {
    String bundle = "/META-INF/hearsay/";
    try (var jar = new JarInputStream(getClass().getResourceAsStream(bundle + "hearsay.jar"))) {
      for (String library :
          jar.getManifest().getMainAttributes().getValue("Class-Path").split(" ")) {
        assertNotNull(getClass().getResource(bundle + library), library);
      }
    }
  }

  /** Returns the version directory of the class's JAR in the Maven repository. */
  private static String versionOf(Class<?> type) {
    String[] path = type.getProtectionDomain().getCodeSource().getLocation().getPath().split("/");
    return path[path.length - 2];
  }
}
