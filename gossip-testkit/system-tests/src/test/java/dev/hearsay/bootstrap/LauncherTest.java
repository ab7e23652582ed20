// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.fixtures.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The script that starts the program, with a Java that only prints its arguments. */
@EnabledOnOs(
    value = {OS.LINUX, OS.MAC},
    disabledReason = "needs sh")
@Tag("slow")
class LauncherTest {
  private static final Path LAUNCHER = Repository.file("dist/archive/src/hearsay");
  private static final String UNSAFE_MEMORY = "--sun-misc-unsafe-memory-access=allow";
  private static final String COMPACT_HEADERS = "CompactObjectHeaders";

  private static final String SHOW_OPTIONS = "-XX:+PrintCommandLineFlags";

  /** Prints its arguments. As a real one, it writes a cache if told so, and may refuse one. */
  private static final String FAKE_JAVA =
      """
      #!/bin/sh
      printf '%s\\n' "$@"
      for argument; do
        case $argument in
          -XX:AOTCacheOutput=*) printf '%s\\n' "$@" >"${argument#*=}" ;;
          -XX:AOTMode=on) ! grep -q refuses "$(dirname "$0")/../release" || exit 1 ;;
          -XX:+PrintFlagsFinal) echo "   size_t MaxHeapSize = $(cat "$(dirname "$0")/../heap") {product}" ;;
        esac
      done
      """;

  private static final long LARGEST_HEAP_IN_2_GB = 512L << 20;

  @TempDir private Path java;
  @TempDir private Path home;

  @BeforeEach
  void putAJarBesideTheScript() throws IOException {
    home = home.toRealPath();
    java = java.toRealPath();
    Files.copy(LAUNCHER, home.resolve("hearsay"));
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    new JarOutputStream(Files.newOutputStream(home.resolve("hearsay.jar")), manifest).close();
  }

  /** Otherwise the folder would still change while it is deleted. */
  @AfterEach
  void waitUntilNoCacheIsMade() {
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> Files.notExists(home.resolve("hearsay.aot.new")));
  }

  @Test
  void secondStartOfANodeUsesTheCacheThatTheFirstHasMade() throws Exception {
    assertThat(launch("25", Map.of(), "node")).noneMatch(LauncherTest::namesACache);
    waitUntilNoCacheIsMade();

    assertThat(launch("25", Map.of(), "demo")).anyMatch(LauncherTest::namesACache);
  }

  @Test
  void cacheOfAnotherProgramIsReplaced() throws Exception {
    launch("25", Map.of(), "node");
    waitUntilNoCacheIsMade();
    List<Path> before = caches();
    Files.write(home.resolve("hearsay.jar"), new byte[1], StandardOpenOption.APPEND);

    assertThat(launch("25", Map.of(), "node")).noneMatch(LauncherTest::namesACache);
    waitUntilNoCacheIsMade();

    assertThat(caches()).hasSize(1).doesNotContainAnyElementsOf(before);
  }

  @Test
  void cacheThatJavaCannotUseIsNotKept() throws Exception {
    launch("25", Map.of(), "node");
    waitUntilNoCacheIsMade();
    Files.delete(caches().getFirst());

    launch("25 refuses caches", Map.of(), "node");
    waitUntilNoCacheIsMade();

    assertThat(caches()).isEmpty();
  }

  /** Node and training run together would exceed the limit of a small container. */
  @Test
  void noCacheIsMadeWithLittleMemory() throws Exception {
    fakeJava("25");
    Files.writeString(java.resolve("heap"), String.valueOf(LARGEST_HEAP_IN_2_GB / 2));

    run(home.resolve("hearsay"), java, Map.of(), "node");
    waitUntilNoCacheIsMade();

    assertThat(caches()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"25.0.3, true", "26, true", "27, false"})
  void cacheGetsNoMachineCodeThatJavaWouldRunOnEveryProcessor(String version, boolean omitted)
      throws Exception {
    launch(version, Map.of(), "node");
    waitUntilNoCacheIsMade();

    assertThat(Files.readAllLines(caches().getFirst()).contains("-XX:-AOTAdapterCaching"))
        .isEqualTo(omitted);
  }

  @Test
  void noCacheIsMadeIfItCouldNotBeUsed() throws Exception {
    launch("25", Map.of(), "members");
    launch("25", Map.of("HEARSAY_OPTS", "-Xshare:off"), "node");
    launch("25", Map.of("JAVA_TOOL_OPTIONS", "-XX:SharedArchiveFile=own.jsa"), "node");
    waitUntilNoCacheIsMade();

    assertThat(caches()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"HEARSAY_OPTS", "JAVA_TOOL_OPTIONS"})
  void additionalOptionKeepsTheCacheButIsNotUsedForTraining(String variable) throws Exception {
    launch("25", Map.of(variable, "-Xmx1g"), "node");
    waitUntilNoCacheIsMade();

    assertThat(Files.readAllLines(caches().getFirst()))
        .contains("-XX:+UseSerialGC", "-Xms24m")
        .doesNotContain("-Xmx1g");
    assertThat(launch("25", Map.of(variable, "-Xmx1g"), "node"))
        .anyMatch(LauncherTest::namesACache);
  }

  @Test
  void additionalOptionKeepsTheDefaults() throws Exception {
    assertThat(launch("25", Map.of("HEARSAY_OPTS", "-Xmx1g"), "node"))
        .containsSubsequence("-XX:+UseSerialGC", "-Xms24m", "-XX:MetaspaceSize=64m", "-Xmx1g");
  }

  @Test
  void otherCollectorSizesItsOwnHeap() throws Exception {
    assertThat(launch("25", Map.of("HEARSAY_OPTS", "-XX:+UseG1GC"), "node"))
        .contains("-XX:MetaspaceSize=64m")
        .doesNotContain("-XX:+UseSerialGC", "-Xms24m", "-XX:NewSize=8m");
  }

  @ParameterizedTest
  @CsvSource({"node, 16", "node, 64", "simulate, 64"})
  void smallMaximumHeapIsAcceptedWithoutAWarning(String command, int megabytes) throws Exception {
    Map<String, String> variables =
        Map.of("HEARSAY_OPTS", SHOW_OPTIONS + " -Xshare:auto -Xmx" + megabytes + "m -version");
    Path realJava = Path.of(System.getProperty("java.home"));

    assertThat(String.join("\n", run(home.resolve("hearsay"), realJava, variables, command)))
        .contains("-XX:MaxHeapSize=" + (megabytes << 20), "Runtime Environment")
        .doesNotContainIgnoringCase("warning");
  }

  @ParameterizedTest
  @CsvSource({
    "HEARSAY_OPTS, @%s/arguments",
    "HEARSAY_OPTS, -XX:VMOptionsFile=%s/options",
    "HEARSAY_OPTS, -XX:Flags=%s/flags",
    "JDK_JAVA_OPTIONS, @%s/arguments",
    "JAVA_TOOL_OPTIONS, -XX:Flags=%s/flags",
    "_JAVA_OPTIONS, -XX:VMOptionsFile=\"%s/more options\""
  })
  void optionsInAFileReplaceTheDefaults(String variable, String value) throws IOException {
    Files.writeString(
        home.resolve("arguments"),
        "# The node's options\r\n'-XX:VMOptionsFile=" + home + "/more options'\r\n");
    Files.writeString(home.resolve("more options"), "-XX:Flags=" + home + "/flags");
    Files.writeString(
        home.resolve("options"), SHOW_OPTIONS + " -XX:+UseG1GC\t-XX:MaxInlineLevel=9");
    Files.writeString(
        home.resolve("flags"), "+PrintCommandLineFlags\n+UseG1GC\nMaxInlineLevel=9\n");

    assertThat(started(Map.of(variable, value.formatted(home))))
        .contains(
            "-XX:+UseG1GC", "-XX:MaxInlineLevel=9", "-XX:FreqInlineSize=150", "no main manifest")
        .doesNotContain("-XX:+UseSerialGC");
  }

  @Test
  void commentsAndPropertyValuesAreNotOptions() throws IOException {
    Path file =
        Files.writeString(home.resolve("arguments"), "-Dchild='-Xms1g -XX:+UseZGC' # -XX:+UseG1GC");

    assertThat(launch("25", Map.of("HEARSAY_OPTS", "@" + file), "node"))
        .contains("-XX:+UseSerialGC", "-Xms24m");
  }

  @Test
  void missingAndCircularFilesAreLeftToJava() throws IOException {
    Path file = home.resolve("arguments");
    Files.writeString(file, "@" + file);

    assertThat(launch("25", Map.of("HEARSAY_OPTS", "@missing @" + file), "node"))
        .startsWith("--enable-native-access=ALL-UNNAMED")
        .contains("@missing", "@" + file);
  }

  @Test
  void optionInAFileCanRuleOutTheCache() throws IOException {
    launch("25", Map.of(), "node");
    waitUntilNoCacheIsMade();
    Path file = Files.writeString(home.resolve("arguments"), "-Xshare:off");

    assertThat(launch("25", Map.of("HEARSAY_OPTS", "@" + file), "node"))
        .noneMatch(LauncherTest::namesACache);
  }

  @ParameterizedTest
  @CsvSource({
    "HEARSAY_OPTS, -Xms1g -Xmx1g, NewSize, 128",
    "JDK_JAVA_OPTIONS, -Xms1g -Xmx1g, NewSize, 128",
    "_JAVA_OPTIONS, -Xms1g -Xmx1g -XX:NewRatio=1, NewSize, 512",
    "HEARSAY_OPTS, -XX:MaxRAM=1g -XX:InitialRAMPercentage=25, InitialHeapSize, 256",
    "JAVA_TOOL_OPTIONS, -XX:MaxRAM=1g -XX:InitialRAMPercentage=25, InitialHeapSize, 256",
    "HEARSAY_OPTS, -XX:MinHeapSize=64m, MinHeapSize, 64",
    "HEARSAY_OPTS, -XX:MaxNewSize=4m, MaxNewSize, 4",
    "HEARSAY_OPTS, -Da=it's -XX:+UseG1GC -Db=it's -Xmx64m, MaxHeapSize, 64",
    "HEARSAY_OPTS, -Xmn100m -Xmx256m, MaxNewSize, 100",
    "HEARSAY_OPTS, -XX:MaxHeapSize=16384k, MaxHeapSize, 16"
  })
  void heapFollowsTheUsersSizes(String variable, String options, String flag, int megabytes) {
    assertThat(started(Map.of(variable, options + " -XX:+PrintFlagsFinal")).replaceAll(" +", " "))
        .contains(" " + flag + " = " + (megabytes << 20) + " ");
  }

  private static boolean namesACache(String argument) {
    return argument.startsWith("-XX:AOTCache=");
  }

  private List<Path> caches() throws IOException {
    try (Stream<Path> files = Files.list(home)) {
      return files.filter(file -> file.toString().endsWith(".aot")).toList();
    }
  }

  @Test
  void librariesMayUseUnsafeWithoutAWarning() throws Exception {
    assertThat(launch("25", Map.of(), "simulate")).contains(UNSAFE_MEMORY);
  }

  /** Java 25 and 26 copy some arrays wrongly with them, and vendors may switch them on. */
  @ParameterizedTest
  @CsvSource({"25.0.3, node", "25.0.3, simulate", "25.0.3, status", "26, node"})
  void compactObjectHeadersAreOffWhereJavaComputesWronglyWithThem(String version, String command)
      throws Exception {
    assertThat(launch(version, Map.of("HEARSAY_OPTS", "-Xmx1g"), command))
        .filteredOn(argument -> argument.contains(COMPACT_HEADERS))
        .containsExactly("-XX:-UseCompactObjectHeaders");
  }

  @ParameterizedTest
  @ValueSource(strings = {"27", "28"})
  void otherJavaDecidesAboutCompactObjectHeadersItself(String version) throws Exception {
    assertThat(launch(version, Map.of(), "node"))
        .noneMatch(argument -> argument.contains(COMPACT_HEADERS));
  }

  @Test
  void platformCannotSwitchCompactObjectHeadersOn() throws Exception {
    String wanted = SHOW_OPTIONS + " -XX:+UseCompactObjectHeaders";

    assertThat(started(Map.of("JAVA_TOOL_OPTIONS", wanted)))
        .contains("-XX:-UseCompactObjectHeaders");
  }

  /** Java warns about the option on other systems, and the warning would stand in the results. */
  @Test
  void largePagesAreUsedWhereTheSystemHasThem() throws Exception {
    Path setting = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");
    boolean available =
        Files.isReadable(setting)
            && Stream.of("[always]", "[madvise]").anyMatch(Files.readString(setting)::contains);

    assertThat(launch("25", Map.of(), "simulate").contains("-XX:+UseTransparentHugePages"))
        .isEqualTo(available);
  }

  @Test
  void nodeBeginsWithASmallHeapAndReturnsWhatItDoesNotNeed() throws Exception {
    String trim = "-XX:TrimNativeHeapInterval=10000";

    assertThat(launch("25", Map.of(), "node"))
        .contains("-XX:+UseSerialGC", "-Xms24m", "-XX:NewSize=8m", trim);
  }

  @ParameterizedTest
  @ValueSource(strings = {"24.0.2", "21.0.4", "1.8.0_402"})
  void olderJavaIsRefusedInOneLine(String version) throws Exception {
    assertThat(launch(version, Map.of(), "demo"))
        .singleElement()
        .asString()
        .startsWith("hearsay: requires Java 25 or newer, but " + java.resolve("bin/java"));
  }

  @Test
  void ownOptionsReplaceTheCollector() throws Exception {
    assertThat(launch("25", Map.of("HEARSAY_OPTS", "-Xmx1g -XX:+UseZGC"), "simulate"))
        .contains("-Xmx1g", "-XX:+UseZGC")
        .doesNotContain("-XX:+UseParallelGC");
  }

  @Test
  void optionsOfThePlatformReplaceTheUsualOnes() throws Exception {
    assertThat(started(Map.of("JAVA_TOOL_OPTIONS", SHOW_OPTIONS)))
        .contains("-XX:+UseSerialGC", "-XX:InitialHeapSize=" + (24 << 20));
    assertThat(started(Map.of("JAVA_TOOL_OPTIONS", SHOW_OPTIONS + " -Xms32m -XX:+UseParallelGC")))
        .contains("-XX:+UseParallelGC", "-XX:InitialHeapSize=" + (32 << 20), "-XX:MetaspaceSize=")
        .doesNotContain("-XX:+UseSerialGC");
  }

  @ParameterizedTest
  @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
  void everyVariableOfThePlatformCanChooseTheCollector(String variable) throws Exception {
    assertThat(started(Map.of(variable, SHOW_OPTIONS + " -Xms32m -XX:+UseG1GC")))
        .contains("-XX:+UseG1GC", "-XX:InitialHeapSize=" + (32 << 20));
  }

  @Test
  void ownOptionsReplaceThoseOfThePlatform() throws Exception {
    assertThat(
            started(
                Map.of(
                    "JAVA_TOOL_OPTIONS",
                    SHOW_OPTIONS + " -Xmx64m -XX:+UseG1GC",
                    "HEARSAY_OPTS",
                    "-Xmx32m -XX:+UseParallelGC")))
        .contains("-XX:+UseParallelGC", "-XX:MaxHeapSize=" + (32 << 20));
  }

  @Test
  void logOfTheJvmThatThePlatformAsksForIsWritten() throws Exception {
    assertThat(started(Map.of("JAVA_TOOL_OPTIONS", "-Xlog:gc"))).contains("[gc] Using Serial");
  }

  @Test
  void jarOfTheProgramIsBesideTheScriptOrInItsHome(@TempDir Path other) throws Exception {
    Path named = Files.createDirectory(other.resolve("a b"));
    Files.copy(home.resolve("hearsay.jar"), named.resolve("hearsay.jar"));

    assertThat(launch("25", Map.of(), "demo")).contains(home.resolve("hearsay.jar").toString());
    assertThat(launch("25", Map.of("HEARSAY_HOME", named.toString()), "demo"))
        .contains(named.resolve("hearsay.jar").toString());
  }

  @Test
  void linksToTheScriptFindTheProgram() throws Exception {
    Path folder = Files.createDirectory(home.resolve("my programs"));
    Files.createSymbolicLink(folder.resolve("first"), folder.relativize(home.resolve("hearsay")));
    Path second = Files.createSymbolicLink(home.resolve("second"), Path.of("my programs/first"));

    assertThat(run(second, fakeJava("25"), Map.of(), "demo"))
        .contains(home.resolve("hearsay.jar").toString());
  }

  @Test
  void copyOfTheScriptAloneSaysWhatIsMissing() throws Exception {
    Files.delete(home.resolve("hearsay.jar"));

    assertThat(launch("25", Map.of(), "demo"))
        .singleElement()
        .asString()
        .startsWith("hearsay: there is no hearsay.jar in " + home + ": link to the script");
  }

  /** Java would look for classes in two folders, since the colon separates them. */
  @Test
  void folderWithAColonIsRefusedInOneLine() throws Exception {
    assertThat(launch("25", Map.of("HEARSAY_HOME", "/opt/12:30"), "demo"))
        .singleElement()
        .asString()
        .endsWith("colon in its name: rename /opt/12:30");
  }

  @ParameterizedTest
  @ValueSource(strings = {"C", "", "xx_XX.UTF-8"})
  void javaCanNameAllFilesWithoutALocale(String locale) throws Exception {
    Map<String, String> variables =
        Map.of(
            "LC_ALL",
            locale,
            "LC_CTYPE",
            "",
            "LANG",
            "",
            "HEARSAY_OPTS",
            "-XshowSettings:properties");

    assertThat(started(variables)).contains("sun.jnu.encoding = UTF-8");
  }

  @Test
  @Tag("smoke")
  void argumentsArePassedAsTheyAre() throws Exception {
    assertThat(launch("25", Map.of(), "crypto", "two words", "*"))
        .endsWith("crypto", "two words", "*");
  }

  /** What the launcher prints, by lines: the arguments for Java, or an error. */
  private List<String> launch(String version, Map<String, String> variables, String... arguments)
      throws IOException {
    return run(home.resolve("hearsay"), fakeJava(version), variables, arguments);
  }

  private Path fakeJava(String version) throws IOException {
    Files.writeString(java.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
    Files.writeString(java.resolve("heap"), String.valueOf(LARGEST_HEAP_IN_2_GB));
    Path program = Files.createDirectories(java.resolve("bin")).resolve("java");
    // an earlier launch may still run it in the background, and a running file cannot be written
    if (Files.notExists(program)) {
      Files.writeString(program, FAKE_JAVA);
      assertThat(program.toFile().setExecutable(true)).isTrue();
    }
    return java;
  }

  /** What this JVM's Java prints when the launcher starts it. */
  private String started(Map<String, String> variables) {
    Path java = Path.of(System.getProperty("java.home"));
    return String.join("\n", run(home.resolve("hearsay"), java, variables));
  }

  private static List<String> run(
      Path script, Path java, Map<String, String> variables, String... arguments) {
    return ChildProcess.of("sh", script.toString())
        .arguments(arguments)
        .withoutVariables(name -> name.matches("HEARSAY_.*|.*JAVA_(TOOL_)?OPTIONS"))
        .environment(Map.of("JAVA_HOME", java.toString()))
        .environment(variables)
        .run()
        .text()
        .lines()
        .toList();
  }

  @Test
  void limitOnTheYoungGenerationKeepsTheSmallInitialHeap() throws IOException {
    assertThat(launch("25", Map.of("HEARSAY_OPTS", "-XX:MaxNewSize=16m"), "node"))
        .contains("-Xms24m");
  }
}
