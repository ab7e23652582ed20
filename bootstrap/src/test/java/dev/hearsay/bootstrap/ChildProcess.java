// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap;

import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.plugin.PluginJar;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A program that a test runs in a process of its own. Configure it, and then either {@link #run} it
 * to completion or {@link #start} it, which can be repeated after it has exited.
 *
 * <p>The output goes to a file, so the process never blocks on a full pipe. Every wait has a
 * timeout. Closing kills the process and deletes its temporary files.
 */
public final class ChildProcess implements AutoCloseable {
  /** The launcher of the JVM that runs the tests. */
  public static final String JAVA =
      Path.of(System.getProperty("java.home"), "bin", "java").toString();

  private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(15);

  private final ProcessBuilder builder;
  private final List<File> temporaryFiles = new ArrayList<>();
  private Duration timeout = Duration.ofMinutes(3);
  private Consumer<Process> onStart = _ -> {};
  private @Nullable Process process;

  private ChildProcess(List<String> command) {
    builder = new ProcessBuilder(new ArrayList<>(command)).redirectErrorStream(true);
  }

  public static ChildProcess of(String... command) {
    return of(List.of(command));
  }

  public static ChildProcess of(List<String> command) {
    return new ChildProcess(command);
  }

  /** A JVM with options for a quick start. Add the arguments that select its program. */
  public static ChildProcess jvm(String... options) {
    return of(JAVA, "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")
        .arguments("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow")
        .arguments(options);
  }

  /** A JVM that runs a class on the tests' class path. */
  public static ChildProcess jvm(Class<?> main, String... options) {
    return jvm(options).arguments("-cp", PluginJar.programClassPath(), main.getName());
  }

  /** A Hearsay command. */
  public static ChildProcess hearsay(String... arguments) {
    return jvm(Main.class).arguments(arguments);
  }

  // ---- configuration

  /** Appends to the command. */
  public ChildProcess arguments(String... arguments) {
    return arguments(List.of(arguments));
  }

  /** Appends to the command. */
  public ChildProcess arguments(List<String> arguments) {
    builder.command().addAll(arguments);
    return this;
  }

  public List<String> command() {
    return List.copyOf(builder.command());
  }

  public ChildProcess directory(Path directory) {
    builder.directory(directory.toFile());
    return this;
  }

  /** Sets environment variables, in addition to the inherited ones. */
  public ChildProcess environment(Map<String, String> variables) {
    builder.environment().putAll(variables);
    return this;
  }

  /** Removes the environment variables whose names match. */
  public ChildProcess withoutVariables(Predicate<String> name) {
    builder.environment().keySet().removeIf(name);
    return this;
  }

  /** Appends the output to a file that outlives the test, instead of a temporary one. */
  public ChildProcess logTo(Path file) {
    builder.redirectOutput(Redirect.appendTo(file.toFile()));
    return this;
  }

  /** Keeps standard error out of {@link #output()}, and collects it in {@link #errors()}. */
  public ChildProcess separateErrors() {
    builder.redirectErrorStream(false).redirectError(temporaryFile());
    return this;
  }

  /** Connects standard error to a pipe that is never read. */
  public ChildProcess unreadErrors() {
    builder.redirectErrorStream(false).redirectError(Redirect.PIPE);
    return this;
  }

  /** Sets how long to wait for output or for the exit. */
  public ChildProcess timeout(Duration timeout) {
    this.timeout = timeout;
    return this;
  }

  public ChildProcess onStart(Consumer<Process> listener) {
    onStart = listener;
    return this;
  }

  private File temporaryFile() {
    try {
      temporaryFiles.add(Files.createTempFile("hearsay-test", ".log").toFile());
      return temporaryFiles.getLast();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  // ---- running

  /** Runs the program to completion. */
  public CommandResult run() {
    try (ChildProcess _ = this) {
      return new CommandResult(start().awaitExit(), output(), errors());
    }
  }

  /** Runs the program, and returns whether it is installed and exits with 0. */
  public boolean succeeds() {
    try {
      return run().exitCode() == 0;
    } catch (UncheckedIOException notInstalled) {
      return false;
    }
  }

  /** Starts the program, without waiting until it is ready. */
  public ChildProcess start() {
    if (builder.redirectOutput().file() == null) {
      builder.redirectOutput(temporaryFile());
    }
    try {
      process = builder.start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    onStart.accept(process);
    return this;
  }

  public boolean isAlive() {
    return process != null && process.isAlive();
  }

  public ProcessHandle handle() {
    return started().toHandle();
  }

  /** The file that contains the output. */
  public Path log() {
    return Objects.requireNonNull(builder.redirectOutput().file(), "not started").toPath();
  }

  /** Everything that the program has printed so far. */
  public String output() {
    return read(builder.redirectOutput());
  }

  /** Standard error so far, with {@link #separateErrors()}. Otherwise, it is empty. */
  public String errors() {
    return read(builder.redirectError());
  }

  private static String read(Redirect stream) {
    File file = stream.file();
    try {
      // The last character may be incomplete, which Files.readString rejects.
      return file == null
          ? ""
          : new String(Files.readAllBytes(file.toPath()), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Waits until the output contains {@code text}. Fails if the process has exited by then. */
  public void awaitOutput(String text) {
    await(text).atMost(timeout).until(() -> output().contains(text) || !isAlive());
    if (!isAlive()) {
      throw new AssertionError(
          builder.command().getFirst() + " has exited: " + output() + errors());
    }
  }

  /** Writes an empty line to the program's standard input. */
  public void pressEnter() throws IOException {
    started().outputWriter().append('\n').flush();
  }

  /** Waits until the process exits, and returns its exit code. */
  public int awaitExit() {
    if (!exitsWithin(timeout)) {
      throw new AssertionError(
          builder.command().getFirst() + " did not exit: " + output() + errors());
    }
    return started().exitValue();
  }

  /** Sends a signal such as {@code HUP}. */
  public void signal(String name) {
    of("kill", "-" + name, Long.toString(started().pid())).run().expectSuccess();
  }

  /** Sends SIGTERM, without waiting for the exit. */
  public void terminate() {
    started().destroy();
  }

  /** Stops the process if it is running, forcibly if it does not shut down in time. */
  public void stop() {
    if (isAlive()) {
      terminate();
      if (!exitsWithin(SHUTDOWN_TIMEOUT)) {
        kill();
      }
    }
  }

  /** Sends SIGKILL and waits for the exit. */
  public void kill() {
    started().destroyForcibly().onExit().join();
  }

  private boolean exitsWithin(Duration time) {
    try {
      return started().waitFor(time);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private Process started() {
    return Objects.requireNonNull(process, "not started");
  }

  @Override
  public void close() {
    if (isAlive()) {
      kill();
    }
    temporaryFiles.forEach(File::delete);
  }
}
