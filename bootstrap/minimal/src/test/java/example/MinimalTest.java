// SPDX-License-Identifier: Apache-2.0
package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MinimalTest {

  @Test
  void blockTravelsOverGrpcAndThenOverItsReplacement(@TempDir Path directory) throws Exception {
    List<String> lines = new ArrayList<>();

    Minimal.run(directory, lines::add);

    lines.forEach(System.out::println);
    assertThat(lines)
        .satisfiesExactly(
            line -> assertThat(line).matches("received block 1 from 127.0.0.1:\\d+ over GrpcComm"),
            line -> assertThat(line).isEqualTo("received block 1 from alice:7051 over MemoryComm"));
  }

  /** These types are public API, so their names do not change. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "dev.hearsay.application.startup.FullNode",
        "dev.hearsay.application.recording.Recorder",
        "dev.hearsay.mvstore.MvTransientStore",
        "dev.hearsay.socket.StreamComm"
      })
  void neitherThePeerNorAnExtensionIsOnTheClassPath(String type) {
    assertThatExceptionOfType(ClassNotFoundException.class).isThrownBy(() -> Class.forName(type));
  }
}
