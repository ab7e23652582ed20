// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.BuildImageCmd;
import dev.hearsay.domain.id.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.testcontainers.images.RemoteDockerImage;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.ImageNameSubstitutor;
import org.testcontainers.utility.PathUtils;

/**
 * Builds the node image from the copy of Hearsay that is bundled with the test kit. The image does
 * not depend on the library versions on the test's class path. On Linux with glibc, the image
 * contains the JDK that runs the test, and no registry is needed. On other platforms, Docker pulls
 * a JDK image.
 */
public final class HearsayImage {
  private static final Logger LOG = LoggerFactory.getLogger(HearsayImage.class);
  static final String REPOSITORY = "hearsay-local";
  private static final String FIRST_STAGE_LABEL = "dev.hearsay";
  private static final String RESOURCES = "image/";
  private static final String DOCKERFILE = "Dockerfile";
  private static final String ASSEMBLER = "ImageFiles.java";
  private static final String CONFIGURATION = "core.yaml";
  private static final String MODULES_ARGUMENT = "JDK_MODULES";
  private static final int TAG_BYTES = 6;

  /** The prefix of the lines in which a step of the Dockerfile reports a nonfatal problem. */
  private static final String WARNING = "warning: ";

  private final HearsayJars program;

  /** The additional JDK modules, separated by commas. */
  private final String modules;

  private HearsayImage(HearsayJars program, String... modules) {
    this.program = program;
    this.modules = String.join(",", new TreeSet<>(List.of(modules)));
  }

  /**
   * Returns the name of the image that a {@link HearsayNetwork} uses by default. If Docker has no
   * image for this Hearsay build and this JDK, this method builds one and then removes the outdated
   * image that the same project built earlier. If Testcontainers substitutes image names, for
   * example for a private registry, the image is also tagged with the substituted name.
   *
   * @throws IllegalStateException if no container runtime is available or the image cannot be
   *     built; the message gives the reason, including the build output
   */
  public static String local() {
    return withModules();
  }

  /**
   * Returns the name of an image like {@link #local()}, whose Java runtime has additional JDK
   * modules for a plugin or an {@link ApplicationContainer}. Pass the name to {@link
   * HearsayNetwork#HearsayNetwork(String)}.
   *
   * @param modules the names of the modules, such as {@code java.sql}
   * @throws IllegalStateException if no container runtime is available or the image cannot be
   *     built, for example because the JDK has no such module
   */
  public static synchronized String withModules(String... modules) {
    return provide(HearsayImage::canRunHostJdk, modules);
  }

  /**
   * Builds the image unless it exists, and returns its name.
   *
   * @param usesHostJdk whether to copy the test's JDK into the image, instead of using a JDK image
   */
  static String provide(BooleanSupplier usesHostJdk, String... modules) {
    DockerClient engine = ContainerEngine.client();
    try {
      HearsayImage image =
          new HearsayImage(HearsayJars.find(HearsayImage.class.getClassLoader()), modules);
      String name = REPOSITORY + ":" + image.tag();
      if (!ContainerEngine.hasImage(engine, name)) {
        LOG.info("building the image {}, which takes about a minute", name);
        image.build(name, usesHostJdk.getAsBoolean());
        new ImageCleanup(engine).removeOutdated(image.project(), name);
      }
      DockerImageName other = ImageNameSubstitutor.instance().apply(DockerImageName.parse(name));
      if (!ContainerEngine.hasImage(engine, other.asCanonicalNameString())) {
        engine.tagImageCmd(name, other.getUnversionedPart(), other.getVersionPart()).exec();
      }
      return name;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot build the node image", e);
    }
  }

  /**
   * Returns a string that identifies the project for which the image is built. Other projects may
   * need their own images, with a different Hearsay version or a different JDK. Each set of
   * additional modules counts as a project, so that one test does not remove another test's image.
   */
  private String project() {
    String build = program.main() + modules;
    return String.join(" ", System.getProperty("user.dir"), System.getProperty("java.home"), build);
  }

  /** Returns a tag that changes whenever Hearsay, the JDK or the set of modules changes. */
  private String tag() throws IOException {
    MessageDigest digest = Sha256.digest();
    add(digest, Runtime.version() + modules);
    for (String resource : List.of(DOCKERFILE, ASSEMBLER, CONFIGURATION)) {
      add(digest, resource(resource));
    }
    add(digest, program.checksums());
    return HexFormat.of().formatHex(digest.digest(), 0, TAG_BYTES);
  }

  private static void add(MessageDigest digest, String text) {
    digest.update(text.getBytes(StandardCharsets.UTF_8));
  }

  private static String resource(String name) throws IOException {
    try (InputStream in = HearsayImage.class.getResourceAsStream(RESOURCES + name)) {
      if (in == null) {
        throw new IllegalStateException("this module was not packaged: it is missing " + name);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private void build(String name, boolean usesHostJdk) throws IOException {
    Path folder = Files.createTempDirectory("hearsay-image");
    try {
      Path context = Files.createDirectory(folder.resolve("context"));
      List<String> output =
          usesHostJdk ? buildWithHostJdk(name, context) : buildWithJdkImage(name, context);
      output.stream()
          .filter(line -> line.startsWith(WARNING))
          .forEach(line -> LOG.warn("{}: {}", name, line.substring(WARNING.length())));
    } finally {
      PathUtils.recursiveDeleteDir(folder);
    }
  }

  private List<String> buildWithHostJdk(String name, Path context) throws IOException {
    Path source = context.resolveSibling("program");
    copyProgram(source, source);
    List<String> output = new ArrayList<>(assemble(source, context.resolve("files")));
    Files.writeString(context.resolve(DOCKERFILE), lastStage());
    output.addAll(DockerBuild.run(context, command -> configure(command, name, Map.of())));
    return output;
  }

  private List<String> buildWithJdkImage(String name, Path context) throws IOException {
    copyProgram(context.resolve("bootstrap/target"), context.resolve("bootstrap/src/image"));
    // With a label of its own, the first stage can be removed without breaking a concurrent build.
    String stage = UUID.randomUUID().toString();
    Files.writeString(
        context.resolve(DOCKERFILE),
        resource(DOCKERFILE)
            .replace(FIRST_STAGE_LABEL + "=files", FIRST_STAGE_LABEL + "=" + stage));
    Map<String, String> arguments = Map.of("JDK", pullJdkImage(), MODULES_ARGUMENT, modules);
    try {
      return DockerBuild.run(context, command -> configure(command, name, arguments));
    } finally {
      new ImageCleanup(ContainerEngine.client()).removeLabeled(FIRST_STAGE_LABEL, stage);
    }
  }

  private BuildImageCmd configure(
      BuildImageCmd command, String name, Map<String, String> arguments) {
    arguments.forEach(command::withBuildArg);
    return command
        .withTags(Set.of(name))
        .withLabels(Map.of(ImageCleanup.PROJECT_LABEL, project(), ImageCleanup.NAME_LABEL, name));
  }

  /**
   * Pulls the JDK image that the Dockerfile specifies, and returns its name after Testcontainers'
   * name substitution.
   */
  private static String pullJdkImage() throws IOException {
    String argument = "ARG JDK=";
    String named =
        resource(DOCKERFILE)
            .lines()
            .filter(line -> line.startsWith(argument))
            .map(line -> line.substring(argument.length()).strip())
            .findFirst()
            .orElseThrow();
    return new RemoteDockerImage(DockerImageName.parse(named)).get();
  }

  /**
   * Returns whether the host's JDK can run in a container that also has the host's C library. That
   * requires glibc, and a container runtime with the same CPU architecture.
   */
  private static boolean canRunHostJdk() {
    boolean isArm = isArm(System.getProperty("os.arch"));
    return Files.exists(
            Path.of(isArm ? "/lib/ld-linux-aarch64.so.1" : "/lib64/ld-linux-x86-64.so.2"))
        && isArm == isArm(ContainerEngine.client().infoCmd().exec().getArchitecture());
  }

  private static boolean isArm(@Nullable String architecture) {
    return "aarch64".equals(architecture) || "arm64".equals(architecture);
  }

  private void copyProgram(Path jars, Path sources) throws IOException {
    program.copyTo(jars);
    Files.createDirectories(sources);
    program.copyListTo(sources);
    for (String resource : List.of(ASSEMBLER, CONFIGURATION)) {
      Files.writeString(sources.resolve(resource), resource(resource));
    }
  }

  /**
   * Lays out the files of the image, as the first stage of the Dockerfile does, and returns the
   * output.
   */
  private List<String> assemble(Path source, Path target) throws IOException {
    ProcessBuilder command =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-Dstderr.encoding=UTF-8",
            source.resolve(ASSEMBLER).toString(),
            source.toString(),
            target.toString());
    // These variables may load an agent or a debugger that is meant for the test.
    List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")
        .forEach(command.environment()::remove);
    command.environment().put(MODULES_ARGUMENT, modules);
    Path log = source.resolveSibling("output.txt");
    Process process = command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      int exitCode = process.waitFor();
      String output = new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
      if (exitCode != 0) {
        throw new IllegalStateException("cannot lay out the image files: " + output.strip());
      }
      return output.lines().toList();
    } catch (InterruptedException e) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
      throw Waiting.interrupted("building the image", e);
    }
  }

  /** Returns the last stage of the project's Dockerfile, which copies in the prepared files. */
  private static String lastStage() throws IOException {
    String dockerfile = resource(DOCKERFILE);
    return dockerfile
        .substring(dockerfile.indexOf("FROM scratch"))
        .replace("COPY --from=files /image/ ", "COPY files ");
  }
}
