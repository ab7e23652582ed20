// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import dev.hearsay.bootstrap.Main;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.cli.client.AdminClient;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.fixtures.process.ChildProcess;

/** A node in a process of its own with a 64 MB heap. It exits if the heap ever runs out. */
public final class SmallNode implements AutoCloseable {
  private final ChildProcess process;
  private final Endpoint admin;
  private final AdminClient client;

  private SmallNode(ChildProcess process, Endpoint admin) {
    this.process = process;
    this.admin = admin;
    this.client = new AdminClient(admin);
  }

  /**
   * Starts a node and waits until it serves.
   *
   * @param channels arguments of {@code --channel}
   */
  public static SmallNode start(NodeFolder files, String... channels) {
    Endpoint admin = Endpoint.of("127.0.0.1", TestPorts.next());
    files.with("hearsay.adminAddress", admin.text());
    ChildProcess process =
        ChildProcess.jvm(Main.class, "-Xmx64m", "-XX:+ExitOnOutOfMemoryError")
            .arguments("node", "--config=" + files.write("core.yaml"));
    for (String channel : channels) {
      process.arguments("--channel=" + channel);
    }
    try {
      process.start().awaitOutput("serving at");
    } catch (RuntimeException | AssertionError notServing) {
      process.close();
      throw notServing;
    }
    return new SmallNode(process, admin);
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

  public String output() {
    return process.output();
  }

  @Override
  public void close() {
    client.close();
    process.close();
  }
}
