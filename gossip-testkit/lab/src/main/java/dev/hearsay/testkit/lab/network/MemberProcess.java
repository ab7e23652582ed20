// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.network;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.ledger.peer.ChannelFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A member of a {@link LocalNetwork} that runs as {@code hearsay node} in a separate process. The
 * member can be {@linkplain #suspend suspended} to simulate a hang: its connections stay open, but
 * it never responds.
 *
 * <p>The member always exits when this process exits, whatever the cause and even if the member is
 * suspended. To ensure this, a wrapper shell script reads from a pipe that is connected to this
 * process, and kills the member when the pipe closes.
 */
public final class MemberProcess implements AutoCloseable {
  /**
   * The wrapper script. It suspends the member when it reads the first line of input, and kills the
   * member when the input ends. The member replaces the shell process through {@code exec}, while
   * the commands in braces wait for input in the background.
   */
  private static final String SCRIPT =
      """
      exec 3<&0
      {
        trap '' HUP INT TERM
        read -r line <&3 && kill -STOP $$ && echo suspended && read -r line <&3
        kill -KILL $$
      } 2>/dev/null &
      exec "$@" >&2 </dev/null 3<&-
      """;

  private final NodeSlot slot;
  private final Path log;
  private final Process process;

  private MemberProcess(NodeSlot slot, Path log, Process process) {
    this.slot = slot;
    this.log = log;
    this.process = process;
  }

  /**
   * Starts a member.
   *
   * @param slot the member's keys and address; its configuration and log are written next to the
   *     keys
   * @param bootstrap a running member of the same organization
   * @param own additional settings for the {@code hearsay} section of the configuration
   * @throws SetupException if this system has no Unix shell like the ones on Linux and macOS
   */
  static MemberProcess start(
      LabHost host,
      NodeSlot slot,
      Endpoint bootstrap,
      ChannelFile channel,
      Map<String, Object> own) {
    Path folder = slot.member().mspFolder().resolveSibling("");
    Path config = folder.resolve("core.yaml");
    Path log = folder.resolve("log");
    List<String> words = new ArrayList<>(List.of("sh", "-c", SCRIPT, "sh"));
    words.addAll(
        host.command(
            List.of(
                "node",
                "--config",
                config.toString(),
                "--channel",
                channel.channel() + "=" + channel.file())));
    ProcessBuilder builder = new ProcessBuilder(words).redirectError(log.toFile());
    // These environment variables would override the configuration.
    builder.environment().keySet().removeIf(name -> name.startsWith("CORE_"));
    try {
      // JSON is valid YAML.
      Files.writeString(
          config, JSON.std.asString(Map.of("peer", peer(slot, bootstrap, folder), "hearsay", own)));
      return new MemberProcess(slot, log, builder.start());
    } catch (IOException e) {
      throw new SetupException(
          "running a member in a separate process requires a Unix-like system such as Linux or"
              + " macOS: "
              + e.getMessage(),
          e);
    }
  }

  private static Map<String, Object> peer(NodeSlot slot, Endpoint bootstrap, Path folder) {
    Path tls = slot.member().tlsFolder();
    Map<String, Object> authority = Map.of("file", tls.resolve("ca.crt").toString());
    return Map.of(
        "localMspId",
        slot.org().toString(),
        "mspConfigPath",
        slot.member().mspFolder().toString(),
        "fileSystemPath",
        folder.resolve("data").toString(),
        "listenAddress",
        NodeSlot.LOOPBACK + ":" + slot.internalEndpoint().port(),
        "tls",
        Map.of(
            "enabled",
            true,
            "cert",
            Map.of("file", tls.resolve("server.crt").toString()),
            "key",
            Map.of("file", tls.resolve("server.key").toString()),
            "rootcert",
            authority),
        "gossip",
        Map.of(
            "bootstrap",
            bootstrap.toString(),
            "endpoint",
            slot.internalEndpoint().toString(),
            "externalEndpoint",
            slot.externalEndpoint().toString()));
  }

  /** Returns the member's name, organization and endpoints. */
  public NodeSlot slot() {
    return slot;
  }

  /** Returns the process ID. */
  public long pid() {
    return process.pid();
  }

  /** Returns whether the process is still alive, even if it is suspended. */
  public boolean isAlive() {
    return process.isAlive();
  }

  /** Returns the last line that the member logged, or an empty string if there is none. */
  public String lastWords() {
    try {
      // Unlike Files.readString, this tolerates a message in the encoding of the console.
      return new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
          .lines()
          .reduce("", (before, line) -> line);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Sends SIGSTOP to the process. The process is suspended shortly afterward.
   *
   * @return false if the process has already exited
   */
  public boolean suspend() {
    try {
      process.getOutputStream().write("suspend\n".getBytes(StandardCharsets.UTF_8));
      process.getOutputStream().flush();
      return process.getInputStream().read() >= 0;
    } catch (IOException ended) {
      return false;
    }
  }

  /** Kills the process and waits for it to exit. */
  @Override
  public void close() {
    // Unlike SIGTERM, SIGKILL also terminates a suspended process.
    process.destroyForcibly().onExit().join();
  }
}
