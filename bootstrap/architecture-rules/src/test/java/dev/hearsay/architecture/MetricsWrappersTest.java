// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import dev.hearsay.domain.port.ForwardingMetrics;
import dev.hearsay.domain.port.GossipMetrics;

/** A listener that wraps other listeners cannot drop a metric. */
@AnalyzeClasses(packages = "dev.hearsay", importOptions = ImportedClasses.Handwritten.class)
final class MetricsWrappersTest {

  @ArchTest
  void everyWrapperExtendsForwardingMetrics(JavaClasses classes) {
    assertThat(classes.stream().filter(MetricsWrappersTest::isWrapper))
        .isNotEmpty()
        .allMatch(
            type -> type.isAssignableTo(ForwardingMetrics.class), "extends ForwardingMetrics");
  }

  private static boolean isWrapper(JavaClass type) {
    return type.isAssignableTo(GossipMetrics.class)
        && type.getFields().stream()
            .flatMap(field -> field.getAllInvolvedRawTypes().stream())
            .anyMatch(held -> held.isAssignableTo(GossipMetrics.class));
  }
}
