// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.licenses;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ThirdPartyListTest {

  private final ThirdPartyList list =
      new ThirdPartyList(
          List.of(
              Component.parse(
                  "wire-* | Wire | jar | BSD-3-Clause | Wire Authors | https://wire.example"),
              Component.parse(
                  "store | Pages | pages.properties#version | MIT | Pages Authors |"
                      + " https://pages.example"),
              Component.parse(
                  "odd | Odd | jar | No-Such-License | Odd Authors | https://odd.example")));

  @TempDir private Path directory;

  @Test
  void jarWithoutALicenseGetsTheStandardText() throws IOException {
    add("wire-core-1.2.jar", Map.of("Wire.class", ""));

    assertThat(list.problems()).isEmpty();
    assertThat(list.text())
        .containsSubsequence(
            "lib/wire-core-1.2.jar",
            "1.2",
            "BSD-3-Clause",
            "Wire Authors",
            "https://wire.example",
            "Redistributions in binary form");
  }

  @Test
  void ownTextsOfAJarReplaceTheStandardTextAndAppearOnce() throws IOException {
    Map<String, String> files =
        Map.of("META-INF/LICENSE", "own terms", "META-INF/NOTICE", "thanks");

    add("wire-core-1.2.jar", files);
    add("wire-util-1.2.jar", files);

    assertThat(list.text())
        .containsOnlyOnce("own terms")
        .containsOnlyOnce("thanks")
        .contains("lib/wire-util-1.2.jar: META-INF/NOTICE")
        .doesNotContain("Redistributions");
  }

  @Test
  void componentInsideAHearsayJarIsListedWithItsOwnVersion() throws IOException {
    add(
        "store.jar",
        Map.of(
            "META-INF/maven/dev.hearsay/store/pom.properties", "version=1.0",
            "META-INF/LICENSE", "our terms",
            "pages.properties", "version=7.7"));

    assertThat(list.problems()).isEmpty();
    assertThat(list.text()).containsSubsequence("Pages", "7.7", "Permission is hereby granted");
  }

  @Test
  void everyOmissionIsAProblem() throws IOException {
    add("new-3.0.jar", Map.of("New.class", ""));
    add("wire-native-1.2.jar", Map.of("META-INF/native/libwire.so", ""));
    add("store-1.0.jar", Map.of("META-INF/maven/dev.hearsay/store/pom.properties", "version=1.0"));
    add("odd-1.jar", Map.of("Odd.class", ""));

    assertThat(list.problems())
        .containsExactly(
            "lib/new-3.0.jar has no entry in components.txt",
            "the native code in lib/wire-native-1.2.jar has no entry in components.txt",
            "lib/store-1.0.jar lacks META-INF/LICENSE",
            "lib/store-1.0.jar does not record the version of Pages",
            "there is no text for the license No-Such-License");
  }

  @Test
  void everyLicenseInTheTableHasItsWholeText() throws IOException {
    for (Component component : Component.all()) {
      for (String id : component.licenseIds()) {
        assertThat(SpdxTexts.of(id).orElse("")).as(id).hasSizeGreaterThan(700);
      }
    }
    assertThat(SpdxTexts.isLicense("404: Not Found")).isFalse();
  }

  private void add(String name, Map<String, String> files) throws IOException {
    Path jar = directory.resolve(name);
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
      for (Map.Entry<String, String> file : files.entrySet()) {
        out.putNextEntry(new ZipEntry(file.getKey()));
        out.write(file.getValue().getBytes(StandardCharsets.UTF_8));
      }
    }
    list.add(BundledJar.read("lib/" + name, jar));
  }
}
