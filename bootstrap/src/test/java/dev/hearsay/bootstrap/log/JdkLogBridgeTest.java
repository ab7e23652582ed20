// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.fixtures.process.ChildProcess;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class JdkLogBridgeTest {

  @Test
  void warningOfALibraryBecomesALineOfTheLog() {
    assertThat(ChildProcess.jvm(JdkLogBridgeTest.class).arguments("1").run().text())
        .contains("WARN  io.grpc - warning 0")
        .doesNotContain("WARNING: warning");
  }

  @Test
  void libraryIsNotBlockedByAnUnreadLog() {
    try (ChildProcess library =
        ChildProcess.jvm(JdkLogBridgeTest.class).arguments("5000").unreadErrors().start()) {
      assertThat(library.awaitExit()).isZero();
    }
  }

  /** Logs the given number of warnings. */
  public static void main(String[] args) {
    JdkLogBridge.install();
    for (int i = 0; i < Integer.parseInt(args[0]); i++) {
      Logger.getLogger("io.grpc").log(Level.WARNING, "warning {0}", i);
    }
  }
}
