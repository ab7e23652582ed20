// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser.compiler;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.teavm.backend.javascript.JSModuleType;
import org.teavm.tooling.TeaVMTargetType;
import org.teavm.tooling.TeaVMTool;
import org.teavm.tooling.TeaVMToolException;
import org.teavm.vm.TeaVMOptimizationLevel;

/**
 * Compiles a class on the class path, along with everything it uses, to {@code nodes.js}. Usage:
 * {@code NodeCompiler CLASS FOLDER}. The class's exported methods become methods of {@code
 * window.nodes}.
 */
public final class NodeCompiler {

  private static final String SCRIPT = "nodes.js";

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
    Path file = Path.of(args[1], SCRIPT);
    Files.writeString(
        file,
        "window.nodes = ((exports) => {%n%s%nreturn exports;%n})({});%n"
            .formatted(Files.readString(file)));
  }
}
