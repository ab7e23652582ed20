// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.network;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.ledger.ChannelFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A member of a {@link LocalNetwork} that {@code hearsay node} runs in a process of its own. It can
 * be {@linkplain #suspend suspended} like a program that hangs: its connections stay open, but
 * nothing answers.
 *
 * <p>It ends with this process, however that ends, and even if it is suspended: a shell waits for
 * the end of the pipe from this process, and then kills it.
 */
public final class MemberProcess implements AutoCloseable {
  /**
   * The first line of the input suspends the member, and the end of the input ends it. The member
   * takes the place of the shell, and the part in braces waits beside it.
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
   * @param slot its keys and address; the configuration and the log are written beside the keys
   * @param bootstrap a member of its organization that is running
   * @param own further settings of the program, from the section {@code hearsay}
   * @throws SetupException if this system has no shell as on Linux and macOS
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
    // they would override the configuration
    builder.environment().keySet().removeIf(name -> name.startsWith("CORE_"));
    try {
      // JSON is YAML
      Files.writeString(
          config, JSON.std.asString(Map.of("peer", peer(slot, bootstrap, folder), "hearsay", own)));
      return new MemberProcess(slot, log, builder.start());
    } catch (IOException e) {
      throw new SetupException(
          "a member in a process of its own needs a system like Linux or macOS: " + e.getMessage(),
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

  /** Its name, organization and endpoints. */
  public NodeSlot slot() {
    return slot;
  }

  /** The number of its process. */
  public long pid() {
    return process.pid();
  }

  /** Whether its process exists, suspended or not. */
  public boolean isAlive() {
    return process.isAlive();
  }

  /** The last line that it has logged; empty if there is none. */
  public String lastWords() {
    try {
      return Files.readString(log).lines().reduce("", (before, line) -> line);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Sends it SIGSTOP, which suspends it within moments.
   *
   * @return false if it has ended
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

  /** Kills it, and waits for its end. */
  @Override
  public void close() {
    // unlike SIGTERM, this ends a suspended process as well
    process.destroyForcibly().onExit().join();
  }
}
