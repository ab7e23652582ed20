// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.wire.orderer.BroadcastResponse;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import org.junit.jupiter.api.Test;

final class ProtobufRuntimeTest {
  /** Protobuf 3 lacks classes that the generated code needs, just as this class path does. */
  @Test
  void unusableLibraryIsReportedWithTheFix() throws Exception {
    URL[] withoutProtobuf = {location(ProtobufRuntime.class), location(BroadcastResponse.class)};
    try (URLClassLoader loader = new URLClassLoader(withoutProtobuf, null)) {
      Method check =
          loader.loadClass(ProtobufRuntime.class.getName()).getDeclaredMethod("requireSupported");
      check.setAccessible(true);

      assertThatThrownBy(() -> check.invoke(null))
          .cause()
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContainingAll("protobuf-java", "hearsay-bom");
    }
  }

  private static URL location(Class<?> type) {
    return type.getProtectionDomain().getCodeSource().getLocation();
  }
}
