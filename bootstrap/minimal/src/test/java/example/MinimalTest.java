// SPDX-License-Identifier: Apache-2.0
package example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MinimalTest {

  private static List<String> receivedBy(Executable program) throws Throwable {
    PrintStream console = System.out;
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    System.setOut(new PrintStream(output, true, UTF_8));
    try {
      program.execute();
    } finally {
      System.setOut(console);
    }
    console.print(output.toString(UTF_8));
    return output.toString(UTF_8).lines().filter(line -> line.startsWith("received")).toList();
  }

  @Test
  void firstProgramPassesABlock() throws Throwable {
    assertThat(receivedBy(() -> Hello.main(new String[0]))).containsExactly("received block 1");
  }

  @Test
  void blockTravelsOverGrpcAndThenOverItsReplacement() throws Throwable {
    assertThat(receivedBy(() -> Minimal.main(new String[0])))
        .satisfiesExactly(
            line -> assertThat(line).matches("received block 1 from 127.0.0.1:\\d+"),
            line -> assertThat(line).isEqualTo("received block 1 from alice:7051"));
  }

  /** These types are public API, so their names do not change. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "dev.hearsay.peer.startup.FullNode",
        "dev.hearsay.recording.Recorder",
        "dev.hearsay.mvstore.MvTransientStore",
        "dev.hearsay.socket.StreamComm"
      })
  void neitherThePeerNorAnExtensionIsOnTheClassPath(String type) {
    assertThatExceptionOfType(ClassNotFoundException.class).isThrownBy(() -> Class.forName(type));
  }
}
