// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.Main;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.bootstrap.plugin.PluginJar;
import dev.hearsay.cli.client.AdminClient;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A node in a process of its own with a 64 MB heap. It exits if the heap ever runs out. */
public final class SmallNode implements AutoCloseable {
  private final Process process;
  private final Path output;
  private final Endpoint admin;
  private final AdminClient client;

  private SmallNode(Process process, Path output, Endpoint admin) {
    this.process = process;
    this.output = output;
    this.admin = admin;
    this.client = new AdminClient(admin);
  }

  /**
   * Starts a node and waits until it serves or has exited.
   *
   * @param channels arguments of {@code --channel}
   */
  public static SmallNode start(NodeFolder files, Path directory, String... channels)
      throws IOException {
    Endpoint admin = Endpoint.of("127.0.0.1", TestPorts.next());
    files.with("hearsay.adminAddress", admin.text());
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx64m",
                "-XX:+ExitOnOutOfMemoryError",
                "-cp",
                PluginJar.programClassPath(),
                Main.class.getName(),
                "node",
                "--config=" + files.write("core.yaml")));
    for (String channel : channels) {
      command.add("--channel=" + channel);
    }
    Path output = directory.resolve("out");
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    SmallNode node = new SmallNode(process, output, admin);
    try {
      await()
          .atMost(Duration.ofMinutes(2))
          .until(() -> node.output().contains("serving at") || !node.isAlive());
    } catch (RuntimeException notServing) {
      node.close();
      throw notServing;
    }
    return node;
  }

  Endpoint admin() {
    return admin;
  }

  public long height(ChannelId channel) throws InterruptedException {
    return client.ledger(channel).height();
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  public String output() throws IOException {
    return Files.readString(output);
  }

  @Override
  public void close() {
    client.close();
    process.destroyForcibly().onExit().join();
  }
}
