// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds synchronized blocks, which only the instructions of a method show.
 *
 * @param scanned how many classes were searched
 * @param findings the methods with synchronized blocks, as {@code class.method}
 */
record SynchronizedBlocks(int scanned, List<String> findings) {
  /** Searches the classes in packages that begin with {@code prefix}. */
  static SynchronizedBlocks in(JavaClasses classes, String prefix) {
    List<String> findings = new ArrayList<>();
    int scanned = 0;
    for (JavaClass candidate : classes) {
      if (candidate.getPackageName().startsWith(prefix)) {
        scanned++;
        scan(candidate, findings);
      }
    }
    return new SynchronizedBlocks(scanned, findings);
  }

  private static void scan(JavaClass candidate, List<String> findings) {
    for (MethodModel method : ImportedClasses.methodsOf(candidate)) {
      if (ImportedClasses.instructionsOf(method).stream()
          .anyMatch(instruction -> instruction.opcode() == Opcode.MONITORENTER)) {
        findings.add(candidate.getName() + "." + method.methodName().stringValue());
      }
    }
  }
}
