// SPDX-License-Identifier: Apache-2.0
package detector;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.lang.ArchRule;
import org.junit.jupiter.api.Test;

/** Keeps technology out of the domain. */
public class ArchitectureTest {

  /** Returns the rule for all production classes. The check also applies it to broken designs. */
  public static ArchRule rule() {
    throw new UnsupportedOperationException("TODO exercise 10, part 5");
  }

  @Test
  void domainIsPure() {
    rule()
        .check(
            new ClassFileImporter()
                .withImportOption(new DoNotIncludeTests())
                .importPackages("detector"));
  }
}
