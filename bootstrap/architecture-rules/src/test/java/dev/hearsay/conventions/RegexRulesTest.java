// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import dev.hearsay.architecture.ImportedClasses;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Java matches a repeated group by recursion, so {@code (\.\w+)*} overflows the stack on a long
 * input. A possessive quantifier, as in {@code (?:\.\w++)*+}, loops instead and never backtracks.
 */
@Tag("slow")
@AnalyzeClasses(packages = "dev.hearsay", importOptions = ImportedClasses.Handwritten.class)
class RegexRulesTest {
  private static final SourceTree SOURCES = SourceTree.ofTheRepository();

  @ArchTest
  @ArchTag("slow")
  void everyExpressionRunsInLinearTimeAndConstantStack(JavaClasses classes) {
    RegexRules rules = new RegexRules(classes, SOURCES);

    assertThat(rules.violations()).isEmpty();
    assertThat(rules.probed()).isGreaterThan(50);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "(?:[^/%]|%[0-9a-f]{2})*@host; false; recurses",
        "[\\w#-]+(\\.[\\w#-]+)*\\.?; false; recurses",
        "key=((\\d+\\.?\\d*)(ms|s))+; false; ''",
        ".*:.*; false; backtracks",
        "\\d+\\d*x; false; backtracks",
        "\\s*\\R\\s*; true; backtracks",
        "alert.*error; true; backtracks",
        "0+$; true; backtracks"
      })
  void expensiveExpressionIsFound(String regex, boolean searches, String problem) {
    assertThat(new RegexProbe(Pattern.compile(regex), searches).problem())
        .get()
        .asString()
        .startsWith(problem);
  }

  @ParameterizedTest
  @ValueSource(strings = {"\\w++(?:\\.\\w++)*+", "(\\w{1,63}\\.){1,127}", "[^:]*:.*", "0+$"})
  void linearOrBoundedExpressionPasses(String regex) {
    assertThat(new RegexProbe(Pattern.compile(regex), false).problem()).isEmpty();
  }

  @Test
  void constantsLiteralsAndHiddenExpressionsAreReported() {
    RegexRules rules =
        new RegexRules(new ClassFileImporter().importClasses(Careless.class), SOURCES);

    assertThat(rules.violations())
        .satisfiesExactlyInAnyOrder(
            line -> assertThat(line).startsWith("Careless.SEARCHED backtracks"),
            line -> assertThat(line).startsWith("Careless:").contains(" recurses"),
            line -> assertThat(line).endsWith("needs a string literal or a static Pattern field"),
            line -> assertThat(line).endsWith("compiles a Pattern that is not in a static field"));
  }

  static final class Careless {
    static final Pattern SEARCHED = Pattern.compile("\\d+x");
    static final Pattern MATCHED = Pattern.compile("\\d+x");

    private Careless() {}

    static boolean matches(String text) {
      return MATCHED.matcher(text).matches();
    }

    static List<Object> others(String text, String regex) {
      return List.of(
          SEARCHED.matcher(text).find(),
          text.matches("(a|bc)*"),
          text.replaceAll(regex, ""),
          Pattern.compile(regex));
    }
  }
}
