// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The classes that tests check. ArchUnit imports the production classes only once, as long as all
 * tests have the same {@code @AnalyzeClasses} annotation.
 */
public final class ImportedClasses {
  /** The subpackages of {@code wire} that protoc generates, as a regular expression. */
  static final String GENERATED_PACKAGES = "(common|gossip|msp|orderer|peer)";

  /** The classes that break the rules. */
  static final JavaClasses FIXTURES = new ClassFileImporter().importPackages("fixture.hearsay");

  private ImportedClasses() {}

  /** Returns the methods of a class with their instructions, which ArchUnit does not import. */
  static List<MethodModel> methodsOf(JavaClass type) {
    try (InputStream in = type.getSource().orElseThrow().getUri().toURL().openStream()) {
      return ClassFile.of().parse(in.readAllBytes()).methods();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static List<Instruction> instructionsOf(MethodModel method) {
    return method.code().stream()
        .flatMap(CodeModel::elementStream)
        .filter(Instruction.class::isInstance)
        .map(Instruction.class::cast)
        .toList();
  }

  /**
   * Leaves out the classes that protoc generates, and test classes, including those in the test
   * JARs of other modules.
   */
  public static final class Handwritten implements ImportOption {
    private static final Pattern GENERATED =
        Pattern.compile(".*/dev/hearsay/wire/" + GENERATED_PACKAGES + "/.*");

    @Override
    public boolean includes(Location location) {
      return Predefined.DO_NOT_INCLUDE_TESTS.includes(location)
          && !location.contains("-tests.jar")
          && !location.matches(GENERATED);
    }
  }
}
