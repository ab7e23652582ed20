// SPDX-License-Identifier: Apache-2.0

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.module.Configuration;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Lays out the files of the container image. The usage is {@code ImageFiles PROGRAM ROOT [ENV]},
 * where PROGRAM contains {@code hearsay.jar}, {@code lib}, {@code core.yaml} and optionally {@code
 * THIRD-PARTY.txt}, ROOT becomes the image's root directory, and ENV replaces {@code /usr/bin/env}.
 * The Dockerfile runs this class from source in a JDK image. Neither the JDK image nor the
 * resulting image needs a shell. The environment variable {@code JDK_MODULES} lists additional JDK
 * modules, separated by commas.
 *
 * <p>ROOT inherits the JDK, {@code env}, their shared libraries, and one locale from the system on
 * which this class runs. File modes are not inherited.
 */
public final class ImageFiles {
  /**
   * The JDK modules that Hearsay uses. The XML module supports Logback configuration files. Two
   * other modules support the agents and remote JMX access that some platforms add to every Java
   * process, and Flight Recorder lets operators profile a node.
   */
  private static final String MODULES =
      "java.base,java.instrument,java.logging,java.management,java.net.http,java.xml,"
          + "jdk.jfr,jdk.management,jdk.management.agent,jdk.httpserver,jdk.unsupported";

  /** The JDK modules that the user's plugins need. */
  private static final List<String> ADDED_MODULES =
      Stream.of(System.getenv().getOrDefault("JDK_MODULES", "").split(","))
          .map(String::strip)
          .filter(name -> !name.isEmpty())
          .toList();

  /**
   * Resources that Hearsay does not need: legacy East Asian character sets, translations, and
   * keytool.
   */
  private static final String UNUSED =
      "regex:/java.base/sun/nio/cs/(GB|EUC_|Johab|Big5|HKSCS|MS9|SJIS|JIS).*,"
          + "regex:.*_(de|ja|zh_CN)\\.(class|properties),"
          + "regex:/java.base/sun/security/tools/keytool/(Main|Resources).*";

  /**
   * Library classes that Hearsay does not need: the parts of Netty that gRPC does not use, Bouncy
   * Castle's classes for other protocols, protobuf's compiler plugin API, and Prometheus's optional
   * protobuf format. A scraper that prefers that format gets the text format instead.
   */
  private static final Pattern UNUSED_CLASSES =
      Pattern.compile(
          "io/grpc/netty/shaded/io/netty/handler/codec/(compression|rtsp|spdy|http/websocketx)/.+"
              + "|io/grpc/netty/shaded/io/netty/handler/codec/(socksx?|http/(cookie|cors|multipart))/.+"
              + "|io/grpc/netty/shaded/io/netty/handler/(codec/serialization|ipfilter|pcap|traffic)/.+"
              + "|io/grpc/netty/shaded/io/netty/channel/(oio|pool|socket/oio)/.+"
              + "|org/bouncycastle/(cades|cbor|cmc|cms/jcajce|dvcs|eac|est|its|mime|mozilla|oer|tsp)/.+"
              + "|org/bouncycastle/(asn1|cert)/(c509|cmc|cmp|crmf|dane|dvcs|esf|est|plants)/.+"
              + "|com/google/protobuf/compiler/.+"
              + "|io/prometheus/metrics/(shaded|expositionformats/(generated|internal))/.+");

  /**
   * The shared libraries that are included even if nothing in the image links against them. The C
   * library loads some of them on demand, and agents and PKCS #11 modules expect the others.
   */
  private static final List<String> STANDARD_LIBRARIES =
      List.of(
          "libm.so.6",
          "libdl.so.2",
          "libpthread.so.0",
          "librt.so.1",
          "libgcc_s.so.1",
          "libresolv.so.2",
          "libnss_dns.so.2",
          "libnss_files.so.2");

  /**
   * The health check and the {@code hearsay} command are started through this program, which unsets
   * the environment variables that hold JVM options. Those variables are meant for the node. The
   * options in them may load agents that listen on a port, and a second JVM would be unable to open
   * the same port.
   */
  private static final Path ENV = Path.of("/usr/bin/env");

  /**
   * GNU's {@code env} on Ubuntu releases whose default is the much larger multi-call binary of the
   * Rust coreutils.
   */
  private static final Path GNU_ENV = Path.of("/usr/bin/gnuenv");

  /**
   * The shebang line of the {@code hearsay} command. Older kernels read only the first 127 bytes of
   * this line.
   */
  private static final String COMMAND =
      "#!/usr/bin/env -S -u JAVA_TOOL_OPTIONS -u _JAVA_OPTIONS -u JDK_JAVA_OPTIONS"
          + " java -XX:TieredStopAtLevel=1 -jar\n";

  /** The locale file that allows non-ASCII characters in file names, under both of its names. */
  private static final List<Path> LOCALES =
      List.of(
          Path.of("/usr/lib/locale/C.utf8/LC_CTYPE"), Path.of("/usr/lib/locale/C.UTF-8/LC_CTYPE"));

  /** A line in which the dynamic loader reports where it found a library. */
  private static final Pattern RESOLVED = Pattern.compile("(?m)^\\t([^\\s/]+) => (/.*) \\(0x");

  private static final List<String> PROVIDERS =
      List.of("SUN", "SunRsaSign", "SunEC", "SunJSSE", "SunJCE");

  private static final int VERSION = Runtime.version().feature();
  private static final boolean ARM = System.getProperty("os.arch").equals("aarch64");
  private static final Path LOADER =
      Path.of(ARM ? "/lib/ld-linux-aarch64.so.1" : "/lib64/ld-linux-x86-64.so.2");
  private static final Path JDK = Path.of(System.getProperty("java.home"));
  private static final String LIST = "THIRD-PARTY.txt";
  private static final int STICKY_AND_WRITABLE = 01777;

  private final Path program;
  private final Path root;
  private final Path home;

  /** The originals of the files that the image inherits from this system, except for the JDK. */
  private final Set<Path> inherited = new TreeSet<>();

  private ImageFiles(Path program, Path root) {
    this.program = program;
    this.root = root;
    this.home = root.resolve("opt/hearsay");
  }

  public static void main(String[] args) throws InterruptedException {
    ImageFiles image = new ImageFiles(Path.of(args[0]), Path.of(args[1]));
    Path systemEnv = Files.exists(GNU_ENV) ? GNU_ENV : ENV;
    try {
      image.runtime();
      image.program();
      image.libraries(executableOf(args.length > 2 ? Path.of(args[2]) : systemEnv));
      image.system();
      image.licenses();
      image.permissions();
    } catch (IOException | IllegalStateException e) {
      System.err.println("cannot create the image files: " + e);
      System.exit(1);
    }
  }

  private void runtime() throws IOException, InterruptedException {
    Files.createDirectories(home);
    Path runtime = home.resolve("runtime");
    List<String> modules = new ArrayList<>(List.of(MODULES.split(",")));
    modules.addAll(ADDED_MODULES);
    List<String> arguments = new ArrayList<>();
    arguments.add("--add-modules=" + String.join(",", modules));
    arguments.add("--add-options=" + options());
    arguments.add("--compress=zip-9");
    arguments.add("--exclude-resources=" + UNUSED);
    arguments.add("--strip-java-debug-attributes");
    arguments.add("--no-header-files");
    arguments.add("--no-man-pages");
    arguments.add("--output=" + runtime);
    // Otherwise, jlink refuses to link from a JDK whose security settings have been customized.
    arguments.add("--ignore-modified-runtime");
    int linked =
        ToolProvider.findFirst("jlink")
            .orElseThrow(() ->
                new IllegalStateException("this Java runtime is not a full JDK: jlink is missing"))
            .run(System.out, System.err, arguments.toArray(String[]::new));
    if (linked != 0) {
      throw new IllegalStateException("jlink exited with " + linked);
    }
    for (Path library : sharedLibraries(runtime)) {
      strip(library);
    }
    for (String unused :
        List.of(
            "bin/jfr", "bin/keytool", "bin/jwebserver", "lib/jrt-fs.jar", "lib/libsimdsort.so")) {
      Files.deleteIfExists(runtime.resolve(unused));
    }
    // An added module may need its security provider, as java.xml.crypto does.
    if (ADDED_MODULES.isEmpty()) {
      providers(runtime.resolve("conf/security/java.security"));
    }
    Files.write(runtime.resolve("conf/omitted-packages.properties"), omittedPackages(modules));
  }

  /**
   * Returns a {@code package=module} line for each JDK package that the runtime lacks. If a plugin
   * needs one of those packages, {@code OmittedModules} names its module in the error message.
   */
  private static List<String> omittedPackages(List<String> roots) {
    ModuleFinder jdk = ModuleFinder.ofSystem();
    Configuration included = Configuration.empty().resolve(jdk, ModuleFinder.of(), roots);
    return jdk.findAll().stream()
        .map(ModuleReference::descriptor)
        .filter(module -> included.findModule(module.name()).isEmpty())
        .flatMap(module -> module.packages().stream().map(name -> name + "=" + module.name()))
        .sorted()
        .toList();
  }

  /**
   * Returns the JVM options to build into the runtime. Unlike command-line options, they can be
   * overridden by {@code JAVA_TOOL_OPTIONS}.
   *
   * <p>For fast startup, the heap starts small, class loading does not trigger a full collection,
   * and the optimizing compiler (C2) waits for three times as many invocations as usual and inlines
   * less. The young generation is small, which keeps collection pauses short. Warnings go to
   * standard error, because standard output is reserved for results. Corretto's native library is
   * loaded from the system library directory instead of from its JAR.
   */
  private static String options() {
    String options =
        "-XX:-UsePerfData -Xlog:disable -Xlog:all=warning:stderr"
            // Unlike -Xms, these options yield to a user's InitialRAMPercentage.
            + " -XX:InitialRAMPercentage=0 -XX:MinHeapSize=32m -XX:NewSize=8m"
            + " -XX:NewRatio=7 -XX:MetaspaceSize=64m -XX:CompileThresholdScaling=3"
            + " -XX:MaxInlineLevel=6 -XX:FreqInlineSize=150 -XX:InlineSmallCode=1000"
            + " -Dio.grpc.netty.shaded.io.netty.leakDetection.level=disabled"
            + " -Dio.grpc.netty.shaded.io.netty.jfr.enabled=false"
            + " -Dcom.amazon.corretto.crypto.provider.useExternalLib=true";
    if (VERSION <= 26) {
      // With compact object headers, these versions copy some arrays incorrectly.
      options += " -XX:-UseCompactObjectHeaders";
    }
    if (VERSION < 26) {
      // Make the serial collector the default without selecting it explicitly. If it were selected
      // explicitly, a user could not choose another collector, because Java refuses to start when
      // two are selected. The second option keeps the first from also changing which JIT compilers
      // run.
      options += " -XX:+NeverActAsServerClassMachine -XX:TieredStopAtLevel=4";
    }
    // Some collectors cannot use the ahead-of-time cache, but that is not worth a warning.
    return options + " -Xlog:aot*=off:stderr";
  }

  /**
   * Strips the symbols from a library. If {@code strip} is not installed or fails, the image is
   * simply larger.
   */
  private static void strip(Path library) throws InterruptedException {
    try {
      new ProcessBuilder("strip", "--strip-unneeded", library.toString())
          .inheritIO()
          .start()
          .waitFor();
    } catch (IOException missing) {
      System.err.println("the image will be larger: " + missing.getMessage());
    }
  }

  /**
   * Removes the security providers whose modules are not included. Otherwise, the JDK would search
   * all of Hearsay's JARs for those providers at every startup. The remaining providers are
   * renumbered, because the JDK starts at provider 1 and stops at the first missing number.
   */
  private static void providers(Path file) throws IOException {
    List<String> lines = new ArrayList<>(Files.readAllLines(file));
    lines.removeIf(line -> line.strip().startsWith("security.provider."));
    for (int i = 0; i < PROVIDERS.size(); i++) {
      lines.add("security.provider." + (i + 1) + "=" + PROVIDERS.get(i));
    }
    Files.write(file, lines);
  }

  /**
   * Copies {@code env}, the dynamic loader, and every shared library that a program in the image
   * needs. All libraries go into the directory of the C library, which the loader searches without
   * any configuration.
   */
  private void libraries(Path env) throws IOException, InterruptedException {
    inherit(env, inImage(ENV));
    inherit(LOADER, inImage(LOADER));

    // The originals are inspected, because they may locate libraries relative to their own path.
    Path runtime = home.resolve("runtime");
    List<Path> binaries = new ArrayList<>(List.of(env, JDK.resolve("bin/java")));
    for (Path file : sharedLibraries(root)) {
      binaries.add(file.startsWith(runtime) ? JDK.resolve(runtime.relativize(file)) : file);
    }
    Map<String, Path> libraries = new TreeMap<>();
    for (Path binary : binaries) {
      dependencies(binary).forEach(libraries::putIfAbsent);
    }
    if (!libraries.containsKey("libc.so.6")) {
      throw new IllegalStateException("the JDK in " + JDK + " does not use the GNU C library");
    }
    Path directory = libraries.get("libc.so.6").getParent();
    STANDARD_LIBRARIES.stream()
        .filter(name -> Files.exists(directory.resolve(name)))
        .forEach(name -> libraries.putIfAbsent(name, directory.resolve(name)));
    for (Map.Entry<String, Path> library : libraries.entrySet()) {
      if (!library.getValue().normalize().startsWith(JDK)) {
        inherit(library.getValue(), inImage(directory).resolve(library.getKey()));
      }
    }
  }

  /**
   * Returns the executable that implements {@code env}. On some systems, {@code env} is a script
   * whose interpreter is a multi-call binary. That binary acts as {@code env} if it has that name.
   */
  private static Path executableOf(Path env) throws IOException {
    try (InputStream file = Files.newInputStream(env)) {
      String start = new String(file.readNBytes(128), StandardCharsets.ISO_8859_1);
      if (!start.startsWith("#!")) {
        return env;
      }
      Path interpreter = Path.of(start.substring(2).strip().split("\\s", 2)[0]);
      if (!interpreter.endsWith("coreutils")) {
        throw new IllegalStateException(
            env + " is a script here; choose a base such as eclipse-temurin:25-jdk");
      }
      return interpreter;
    }
  }

  private static List<Path> sharedLibraries(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(file -> file.toString().endsWith(".so")).sorted().toList();
    }
  }

  /**
   * Asks the dynamic loader which libraries a binary needs, directly or indirectly, as {@code ldd}
   * does. A library that is optimized for this machine's CPU is replaced with its baseline version.
   */
  private static Map<String, Path> dependencies(Path binary)
      throws IOException, InterruptedException {
    ProcessBuilder trace =
        new ProcessBuilder(LOADER.toString(), binary.toRealPath().toString())
            .redirectErrorStream(true);
    trace.environment().clear();
    trace.environment().put("LD_TRACE_LOADED_OBJECTS", "1");
    Process process = trace.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    process.waitFor();
    Map<String, Path> libraries = new TreeMap<>();
    RESOLVED
        .matcher(output.replaceAll("/glibc-hwcaps/[^/]+/", "/"))
        .results()
        .forEach(line -> libraries.put(line.group(1), Path.of(line.group(2))));
    return libraries;
  }

  private void program() throws IOException, InterruptedException {
    Files.createDirectories(home.resolve("lib"));
    copyJar(program.resolve("hearsay.jar"), home.resolve("hearsay.jar"));
    for (String library : classPath()) {
      copyJar(program.resolve(library), home.resolve(library));
    }
    command();
  }

  /** Returns the libraries in the manifest. {@code lib} may also have those of earlier builds. */
  private List<String> classPath() throws IOException {
    try (JarFile jar = new JarFile(program.resolve("hearsay.jar").toFile(), false)) {
      return List.of(
          jar.getManifest().getMainAttributes().getValue(Attributes.Name.CLASS_PATH).split(" "));
    }
  }

  /**
   * Creates the {@code hearsay} executable, which queries a node from inside its container, as in
   * {@code hearsay members}. The image has no shell to run a script, so the file is a JAR that is
   * preceded by a shebang line. Java ignores that line.
   */
  private void command() throws IOException {
    Manifest manifest = new Manifest();
    try (JarFile jar = new JarFile(program.resolve("hearsay.jar").toFile(), false)) {
      manifest.getMainAttributes().putAll(jar.getManifest().getMainAttributes());
    }
    manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, "file:/opt/hearsay/hearsay.jar");
    Path file = Files.createDirectories(root.resolve("usr/bin")).resolve("hearsay");
    try (OutputStream out = Files.newOutputStream(file)) {
      out.write(COMMAND.getBytes(StandardCharsets.US_ASCII));
      new JarOutputStream(out, manifest).close();
    }
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  /**
   * Copies the parts of a JAR that this platform can use, and omits the JAR's signatures. If they
   * were kept, the JDK would verify them at every startup and would exclude the signed classes from
   * its ahead-of-time cache.
   */
  private void copyJar(Path jar, Path target) throws IOException, InterruptedException {
    try (JarFile from = new JarFile(jar.toFile(), false);
        ZipOutputStream to = new ZipOutputStream(Files.newOutputStream(target))) {
      to.setLevel(Deflater.BEST_COMPRESSION);
      Manifest manifest = from.getManifest();
      if (manifest != null) {
        manifest.getEntries().clear();
        to.putNextEntry(entry(JarFile.MANIFEST_NAME, from.getEntry(JarFile.MANIFEST_NAME)));
        manifest.write(to);
      }
      for (JarEntry each : from.stream().filter(ImageFiles::wanted).toList()) {
        try (InputStream content = from.getInputStream(each)) {
          if (each.getName().endsWith(".so")) {
            nativeLibrary(Path.of(each.getName()).getFileName(), content);
          } else {
            to.putNextEntry(entry(each.getName(), each));
            content.transferTo(to);
          }
        }
      }
    }
  }

  /**
   * Installs a native library in the directory that Java searches first. Otherwise, the library
   * would be extracted to {@code /tmp} at every startup, and if {@code /tmp} were read-only, slower
   * Java code would be used instead.
   */
  private void nativeLibrary(Path name, InputStream content)
      throws IOException, InterruptedException {
    Path library = Files.createDirectories(root.resolve("usr/lib")).resolve(name);
    Files.copy(content, library);
    strip(library);
  }

  private static boolean wanted(JarEntry entry) {
    String name = entry.getName();
    boolean signature = name.matches("META-INF/[^/]+\\.(SF|RSA|DSA|EC)");
    boolean elsewhere =
        (name.matches("META-INF/native/.+") && !name.endsWith(ARM ? "aarch_64.so" : "x86_64.so"))
            // Hearsay ships only the x86-64 build of Corretto.
            || (ARM && name.endsWith("/libamazonCorrettoCryptoProvider.so"));
    boolean unused = signature || elsewhere || UNUSED_CLASSES.matcher(name).matches();
    return !entry.isDirectory() && !unused && !name.equals(JarFile.MANIFEST_NAME);
  }

  private static ZipEntry entry(String name, ZipEntry original) {
    ZipEntry entry = new ZipEntry(name);
    entry.setTime(original.getTime());
    return entry;
  }

  /** Creates an unprivileged user, and the settings for name resolution and the locale. */
  private void system() throws IOException {
    write("etc/passwd", "root:x:0:0::/:/none\nhearsay:x:10001:10001::/var/hearsay:/none\n");
    write("etc/group", "root:x:0:\nhearsay:x:10001:\n");
    write("etc/nsswitch.conf", "hosts: files dns\n");
    copy(program.resolve("core.yaml"), root.resolve("etc/hearsay/core.yaml"));
    for (Path locale : LOCALES) {
      if (Files.exists(locale)) {
        inherit(locale, inImage(locale));
        break;
      }
    }
  }

  /** Adds Hearsay's license, and the list of everything else that the image contains. */
  private void licenses() throws IOException {
    try (JarFile jar = new JarFile(program.resolve("hearsay.jar").toFile(), false)) {
      ZipEntry license = jar.getEntry("META-INF/LICENSE");
      if (license == null) {
        warn("the image lacks Hearsay's LICENSE, because hearsay.jar does not contain it");
      } else {
        Files.copy(jar.getInputStream(license), home.resolve("LICENSE"));
      }
    }
    Files.writeString(home.resolve(LIST), listOfLibraries() + new SystemLicenses().copyAndList());
  }

  private String listOfLibraries() throws IOException {
    Path file = program.resolve(LIST);
    String list = Files.exists(file) ? Files.readString(file) : "";
    for (String library : classPath()) {
      if (!list.contains(library) && !isHearsay(program.resolve(library))) {
        warn(
            "the image's "
                + LIST
                + " lacks "
                + library
                + "; run mvn package to list all libraries");
        break;
      }
    }
    return list;
  }

  private static boolean isHearsay(Path library) throws IOException {
    try (JarFile jar = new JarFile(library.toFile(), false)) {
      return jar.getEntry("META-INF/maven/dev.hearsay/") != null;
    }
  }

  private static void warn(String problem) {
    System.err.println("warning: " + problem);
  }

  /**
   * Makes every file readable by all users, regardless of the umask and of the original file's
   * mode. Only the data directories and {@code /tmp} are writable.
   */
  private void permissions() throws IOException {
    List<Path> writable =
        Stream.of("tmp", "var/hearsay", "var/hyperledger/production").map(root::resolve).toList();
    for (Path directory : writable) {
      Files.createDirectories(directory);
    }
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.filter(each -> !Files.isSymbolicLink(each)).toList()) {
        boolean executable =
            Files.getPosixFilePermissions(file).contains(PosixFilePermission.OWNER_EXECUTE);
        int mode = writable.contains(file) ? STICKY_AND_WRITABLE : executable ? 0755 : 0644;
        Files.setAttribute(file, "unix:mode", mode);
      }
    }
  }

  private Path inImage(Path absolute) {
    return root.resolve(absolute.getRoot().relativize(absolute));
  }

  private void write(String file, String text) throws IOException {
    Path target = root.resolve(file);
    Files.createDirectories(target.getParent());
    Files.writeString(target, text);
  }

  private void inherit(Path from, Path to) throws IOException {
    copy(from, to);
    inherited.add(from);
  }

  private static void copy(Path from, Path to) throws IOException {
    Files.createDirectories(to.getParent());
    Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING);
  }

  /**
   * Finds the packages to which the inherited files belong, in the package database of Debian or
   * Ubuntu, and copies their copyright files.
   */
  private final class SystemLicenses {
    private static final Path DATABASE = Path.of("/var/lib/dpkg");
    private static final Pattern CITED = Pattern.compile("/usr/share/common-licenses/[\\w.+-]*\\w");
    private static final String HEADER =
        """

        %s
        Java runtime and system files
        %1$s

        The JARs in this image omit unused classes and signatures.

        /opt/hearsay/runtime
          %s %s
            License:   see /opt/hearsay/runtime/legal
        """;

    /** Returns the part of the list that describes the Java runtime and the inherited files. */
    String copyAndList() throws IOException {
      StringBuilder list =
          new StringBuilder(
              HEADER.formatted(
                  "=".repeat(100), System.getProperty("java.vendor") + " JDK", Runtime.version()));
      Set<Path> unlicensed = new TreeSet<>(inherited);
      for (Map.Entry<String, List<Path>> owner : byPackage().entrySet()) {
        Path copyright = Path.of("/usr/share/doc", owner.getKey(), "copyright");
        if (Files.exists(copyright)) {
          copyWithCitedTexts(copyright);
          owner.getValue().forEach(unlicensed::remove);
          list.append(lines(owner.getValue())).append(describe(owner.getKey(), copyright));
        }
      }
      if (!unlicensed.isEmpty()) {
        warn(
            "the image lacks the licenses of "
                + unlicensed
                + ", because the base has no copyright files for them");
        list.append(lines(unlicensed))
            .append("  The base image has no copyright files for these.\n");
      }
      return list.toString();
    }

    private Map<String, List<Path>> byPackage() throws IOException {
      Map<String, Path> originals = new TreeMap<>();
      for (Path file : inherited) {
        originals.put(withoutUsr(file.toRealPath().toString()), file);
      }
      Map<String, List<Path>> owners = new TreeMap<>();
      if (Files.isDirectory(DATABASE.resolve("info"))) {
        try (DirectoryStream<Path> lists =
            Files.newDirectoryStream(DATABASE.resolve("info"), "*.list")) {
          for (Path list : lists) {
            String name = list.getFileName().toString().replaceFirst("(:.*)?\\.list$", "");
            text(list)
                .lines()
                .map(line -> originals.get(withoutUsr(line)))
                .filter(Objects::nonNull)
                .forEach(
                    file -> owners.computeIfAbsent(name, first -> new ArrayList<>()).add(file));
          }
        }
      }
      return owners;
    }

    /** The database may name a file in {@code /usr/lib} by its older path in {@code /lib}. */
    private static String withoutUsr(String path) {
      return path.startsWith("/usr/") ? path.substring("/usr".length()) : path;
    }

    private void copyWithCitedTexts(Path copyright) throws IOException {
      copy(copyright, inImage(copyright));
      for (MatchResult cited : CITED.matcher(text(copyright)).results().toList()) {
        Path license = Path.of(cited.group());
        if (Files.exists(license)) {
          copy(license, inImage(license));
        }
      }
    }

    private static String describe(String name, Path copyright) throws IOException {
      String status = text(DATABASE.resolve("status"));
      String version =
          valueOf(
              "Version: ",
              status.substring(Math.max(0, status.indexOf("Package: " + name + "\n"))));
      return """
        %s
          Version:   %s
          License:   see %s
          Source:    the source package in %s
      """
          .formatted(
              name, version, copyright, valueOf("PRETTY_NAME=", text(Path.of("/etc/os-release"))));
    }

    /** Returns the rest of the first line that has the prefix. */
    private static String valueOf(String prefix, String text) {
      return text.lines()
          .filter(line -> line.startsWith(prefix))
          .map(line -> line.substring(prefix.length()))
          .findFirst()
          .orElse("unknown");
    }

    private static String lines(Collection<Path> files) {
      return files.stream()
          .map(Path::toString)
          .sorted()
          .collect(Collectors.joining("\n", "\n", "\n"));
    }

    private static String text(Path file) throws IOException {
      return Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
    }
  }
}
