// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Main;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.bootstrap.howto.HowToPage;
import dev.hearsay.domain.id.Endpoint;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of {@code docs/howto/run-a-node.md}, with other ports. */
@Timeout(300)
class DocumentedConfigurationTest {
  private static final HowToPage PAGE = HowToPage.of("run-a-node.md");

  @TempDir private Path folder;
  private final StringWriter output = new StringWriter();

  /** The command of the page with this beginning, with its files in the folder of the test. */
  private String[] command(String... beginning) {
    List<String> words =
        PAGE.commands().stream()
            .map(command -> command.subList(1, command.size()))
            .filter(command -> command.size() > beginning.length)
            .filter(command -> command.subList(0, beginning.length).equals(List.of(beginning)))
            .findFirst()
            .orElseThrow();
    return Stream.concat(
            Stream.of(beginning), words.stream().skip(beginning.length).map(this::inFolder))
        .toArray(String[]::new);
  }

  private String inFolder(String word) {
    return word.replaceFirst("(^|=)(crypto|[^=]*\\.(block|yaml))", "$1" + folder + "/$2");
  }

  private int hearsay(String... args) {
    PrintWriter terminal = new PrintWriter(output, true);
    return Main.run(args, terminal, terminal);
  }

  @Test
  void commandsCreateAChannelWithBlocks() throws IOException {
    Endpoint admin = Endpoint.of("127.0.0.1", TestPorts.next());
    String config =
        yaml(1).replace("7051", String.valueOf(TestPorts.next())).replace("0.0.0.0", "127.0.0.1");
    Files.writeString(
        folder.resolve("core.yaml"), config + "\nhearsay: {adminAddress: '" + admin + "'}\n");

    assertThat(hearsay(command("crypto", "generate"))).as(output.toString()).isZero();
    assertThat(hearsay(command("channel", "create"))).as(output.toString()).isZero();
    try (CommandInThread node = new CommandInThread(command("node"))) {
      node.awaitOutput("of Org1MSP");
      assertThat(hearsay(here(command("publish"), admin))).as(output.toString()).isZero();
    }
    assertThat(output.toString()).contains("mychannel: 10 blocks published, next block number 11");
  }

  /** The configuration is for a folder with the files of a peer. */
  @Test
  void configurationForAFabricNetworkIsValid() throws IOException {
    assertThat(hearsay(command("crypto", "generate"))).as(output.toString()).isZero();
    Path config = folder.resolve("crypto/peerOrganizations/org1/peers/peer0.org1/core.yaml");
    Files.writeString(config, yaml(0));

    assertThat(hearsay("check", "--config", config.toString())).as(output.toString()).isZero();
    assertThat(output.toString()).contains("bootstrap    peer0.org1.example.com:7051");
  }

  /** The configurations on the page are numbered from 0 on. */
  private static String yaml(int number) {
    String begin = "```yaml\n";
    String text = PAGE.text();
    int index = text.indexOf(begin);
    for (int i = 0; i < number; i++) {
      index = text.indexOf(begin, index + 1);
    }
    return text.substring(index + begin.length(), text.indexOf("```", index + 1));
  }

  /** The command with this node as the only one. */
  private static String[] here(String[] publish, Endpoint admin) {
    List<String> words = new ArrayList<>(List.of(publish));
    words.subList(words.indexOf("--admin"), words.size()).clear();
    words.addAll(List.of("--admin", admin.text()));
    return words.toArray(String[]::new);
  }
}
