// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.containers;

import dev.hearsay.testkit.containers.HearsayImage;
import dev.hearsay.testkit.containers.HearsayNetwork;
import org.junit.jupiter.api.BeforeEach;

/** The network of all test classes that extend this one. It is removed when the JVM ends. */
abstract class SharedNetwork {
  static final HearsayNetwork NETWORK =
      HearsayNetwork.of(HearsayImage.local())
          .organization("Org1MSP", 3)
          .organization("Org2MSP", 3)
          .start();

  @BeforeEach
  void recover() {
    NETWORK.recover();
  }
}
