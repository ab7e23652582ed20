// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JdkBugsTest {
  @ParameterizedTest
  @CsvSource({
    "25+36-LTS, 25.0.4",
    "25.0.2+10-LTS, 25.0.4",
    "25.0.3+9-LTS, 25.0.4",
    "26+35, 26.0.1"
  })
  void versionWithAFaultNeedsAnUpdate(String java, String update) {
    assertThat(JdkBugs.describe(Runtime.Version.parse(java), false))
        .hasValueSatisfying(text ->
            assertThat(text)
                .contains("Java " + java + " ", "fixed in " + update + ":", "JDK-8373120"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"25.0.4+7-LTS", "25.0.5.1+4", "26.0.1+8", "27"})
  void otherVersionsNeedNone(String java) {
    assertThat(JdkBugs.describe(Runtime.Version.parse(java), false)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"25.0.2, true", "25.0.3, false", "26, false"})
  void onlyFaultsOfThatVersionAreNamed(String java, boolean hasWrongEncryption) {
    assertThat(
            JdkBugs.describe(Runtime.Version.parse(java), false).orElseThrow().contains("AES-GCM"))
        .isEqualTo(hasWrongEncryption);
  }

  @ParameterizedTest
  @ValueSource(strings = {"25.0.3", "26"})
  void grpcNodeIsNotAffectedByTheBugInVirtualThreads(String java) {
    assertThat(JdkBugs.describe(Runtime.Version.parse(java), true)).isEmpty();
  }
}
