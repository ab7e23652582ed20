// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser.compiler;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import org.teavm.backend.javascript.JSModuleType;
import org.teavm.tooling.TeaVMTargetType;
import org.teavm.tooling.TeaVMTool;
import org.teavm.tooling.TeaVMToolException;
import org.teavm.vm.TeaVMOptimizationLevel;

/**
 * Compiles a class on the class path, along with everything it uses, to {@code nodes.js}. Usage:
 * {@code NodeCompiler CLASS FOLDER}. The class's exported methods become methods of {@code
 * window.nodes}. {@code libraries.txt} lists the third-party JARs whose code the script contains.
 */
public final class NodeCompiler {

  private static final String SCRIPT = "nodes.js";
  private static final String LIBRARIES = "libraries.txt";
  private static final Pattern JAR = Pattern.compile("/([^/]+\\.jar)!/");

  private NodeCompiler() {}

  /** Runs the compiler. Fails if a required JDK API is missing. */
  public static void main(String[] args) throws IOException, TeaVMToolException {
    TeaVMTool tool = new TeaVMTool();
    tool.setMainClass(args[0]);
    tool.setClassPath(
        Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(File::new)
            .toList());
    tool.setTargetType(TeaVMTargetType.JAVASCRIPT);
    tool.setJsModuleType(JSModuleType.COMMON_JS);
    tool.setTargetDirectory(new File(args[1]));
    tool.setTargetFileName(SCRIPT);
    tool.setOptimizationLevel(TeaVMOptimizationLevel.ADVANCED);
    tool.setObfuscated(true);
    tool.setAssertionsRemoved(true);
    tool.generate();

    List<String> missing = MissingJdkApis.describe(tool.getProblemProvider().getSevereProblems());
    missing.forEach(System.err::println);
    if (!missing.isEmpty()) {
      System.exit(1);
    }
    Files.write(Path.of(args[1], LIBRARIES), librariesOf(tool.getClasses()));
    Path file = Path.of(args[1], SCRIPT);
    Files.writeString(
        file,
        "window.nodes = ((exports) => {%n%s%nreturn exports;%n})({});%n"
            .formatted(Files.readString(file)));
  }

  /** Returns the file names of the JARs that contain these classes, except for Hearsay's own. */
  private static List<String> librariesOf(Collection<String> classes) {
    return classes.stream()
        .filter(name -> !name.startsWith("dev.hearsay."))
        .map(name -> ClassLoader.getSystemResource(name.replace('.', '/') + ".class"))
        .flatMap(location -> JAR.matcher(String.valueOf(location)).results())
        .map(match -> match.group(1))
        .distinct()
        .sorted()
        .toList();
  }
}
