// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.licenses;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;

/** The standard texts of licenses, for the JARs that lack their own. */
final class SpdxTexts {

  private SpdxTexts() {}

  /** Returns a license's text from {@code cyclonedx-core-java}, or empty if it has none. */
  static Optional<String> of(String id) throws IOException {
    try (InputStream file = SpdxTexts.class.getResourceAsStream("/licenses/" + id + ".txt")) {
      return file == null
          ? Optional.empty()
          : Optional.of(new String(file.readAllBytes(), StandardCharsets.UTF_8))
              .filter(SpdxTexts::isLicense);
    }
  }

  /**
   * In some versions of that library, a file contains only the error message of a failed download.
   * Every license that Hearsay needs disclaims warranties.
   */
  static boolean isLicense(String text) {
    return text.toLowerCase(Locale.ROOT).contains("warrant");
  }
}
