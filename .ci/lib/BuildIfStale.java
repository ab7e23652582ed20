// SPDX-License-Identifier: Apache-2.0

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The part of {@code hearsay.cmd} that builds Hearsay if its sources have changed, because a batch
 * file cannot compare timestamps. Usage: {@code BuildIfStale CHECKOUT [ARGUMENT...]}, with the
 * arguments of the {@code hearsay} command. The exit code is 2 if the build fails.
 */
public final class BuildIfStale {
  /** The directories that contain modules, as in the {@code hearsay} script. */
  private static final List<String> MODULE_PARENTS =
      List.of("", "bootstrap", "peer", "extensions", "libraries", "gossip-testkit");

  private final Path checkout;
  private final String module;
  private final Path artifact;

  /** The file that lists the sources of this launcher's last build, with their timestamps. */
  private final Path builtSources;

  private BuildIfStale(Path checkout, String module, String artifactName) {
    this.checkout = checkout;
    this.module = module;
    artifact = checkout.resolve(module).resolve("target").resolve(artifactName);
    builtSources = artifact.resolveSibling("hearsay.sources");
  }

  public static void main(String[] args) throws InterruptedException {
    Path checkout = Path.of(args[0]).normalize();
    try {
      new BuildIfStale(checkout, "bootstrap", "hearsay.jar").update();
      // Options such as --help do not need the page.
      if (args.length > 1
          && args[1].equals("play")
          && (args.length == 2 || !args[2].startsWith("-"))) {
        new BuildIfStale(checkout, "gossip-testkit/browser", "hearsay.html").update();
      }
    } catch (IOException | UncheckedIOException e) {
      fail("cannot build: " + e);
    }
  }

  private void update() throws IOException, InterruptedException {
    if (!isStale()) {
      return;
    }
    Path target = Files.createDirectories(checkout.resolve("target"));
    // The lock makes concurrent invocations build only once.
    try (FileChannel lockFile = FileChannel.open(target.resolve("build.lock"), CREATE, WRITE)) {
      lockFile.lock();
      if (isStale()) {
        build(target.resolve("build.log"));
      }
    }
  }

  private boolean isStale() throws IOException {
    if (Files.notExists(artifact) || Files.notExists(checkout.resolve("bootstrap/target/lib"))) {
      return true;
    }
    Map<Path, FileTime> sources = sources();
    FileTime built = Files.getLastModifiedTime(artifact);
    if (Files.exists(builtSources)
        && Files.getLastModifiedTime(builtSources).compareTo(built) >= 0) {
      return !Files.readString(builtSources).equals(sources.toString());
    }
    // The user ran Maven directly.
    return sources.values().stream().anyMatch(modified -> modified.compareTo(built) > 0);
  }

  /** Returns the timestamps of the sources. A directory's timestamp reveals a deleted file. */
  private Map<Path, FileTime> sources() throws IOException {
    List<Path> roots = new ArrayList<>(List.of(checkout.resolve("pom.xml")));
    for (String parent : MODULE_PARENTS) {
      try (Stream<Path> modules = Files.list(checkout.resolve(parent))) {
        modules.forEach(
            each -> roots.addAll(List.of(each.resolve("pom.xml"), each.resolve("src/main"))));
      }
    }
    Map<Path, FileTime> sources = new TreeMap<>();
    for (Path root : roots.stream().filter(Files::exists).toList()) {
      try (Stream<Path> files = Files.walk(root)) {
        for (Path file : files.toList()) {
          sources.put(checkout.relativize(file), Files.getLastModifiedTime(file));
        }
      }
    }
    return sources;
  }

  private void build(Path log) throws IOException, InterruptedException {
    System.err.printf("hearsay: building %s (log: %s)%n", artifact.getFileName(), log);
    // Listing the sources first makes a change during the build cause another build.
    String sources = sources().toString();
    if (maven().redirectErrorStream(true).redirectOutput(log.toFile()).start().waitFor() != 0) {
      // Maven may have replaced the artifact before it failed.
      if (Files.exists(artifact)) {
        Files.writeString(builtSources, "");
      }
      printErrors(log);
      fail("the build failed; the full log is in " + log);
    }
    Files.writeString(builtSources, sources);
  }

  private ProcessBuilder maven() {
    // CI=true would activate the full build, which also runs the linters.
    ProcessBuilder maven =
        new ProcessBuilder(
            "mvn", "-B", "-P-full", "-Dmaven.test.skip", "-pl", module, "-am", "package");
    if (File.separatorChar == '\\') {
      maven.command().addAll(0, List.of("cmd.exe", "/d", "/c"));
    }
    maven.environment().put("JAVA_HOME", System.getProperty("java.home"));
    return maven.directory(checkout.toFile());
  }

  /** Prints Maven's errors. If there are none, Maven did not start, and the log says why. */
  private static void printErrors(Path log) throws IOException {
    List<String> lines =
        new String(Files.readAllBytes(log), Charset.forName(System.getProperty("native.encoding")))
            .lines()
            .toList();
    if (lines.stream().anyMatch(line -> line.contains("requires Maven version"))) {
      fail("Maven is too old: install Maven 3.10 or newer, and put it on the PATH");
    }
    List<String> errors = lines.stream().filter(line -> line.contains("ERROR")).toList();
    (errors.isEmpty() ? lines : errors).stream().limit(20).forEach(System.err::println);
    System.err.println(
        errors.isEmpty()
            ? "hearsay: Maven did not start: install Maven 3.10 or newer, and put it on the PATH"
            : "hearsay: if a file is in use, stop the Hearsay processes that are running");
  }

  private static void fail(String message) {
    System.err.println("hearsay: " + message);
    System.exit(2);
  }
}
