// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;

/** Configuration files with placeholders, which are resources. */
final class ConfigurationTemplate {
  private ConfigurationTemplate() {}

  /** Writes the file {@code name} into a folder, with the values for its placeholders. */
  static Path write(String name, Path folder, Map<String, Object> values) {
    try {
      return Files.writeString(folder.resolve(name), fill(name, values));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The text of the file {@code name}, with the values for its placeholders. */
  static String fill(String name, Map<String, Object> values) {
    String text = read(name);
    for (Map.Entry<String, Object> value : values.entrySet()) {
      text = text.replace("${" + value.getKey() + "}", value.getValue().toString());
    }
    if (text.contains("${")) {
      throw new IllegalArgumentException(name + " needs more values than " + values.keySet());
    }
    return text;
  }

  /** The unmodified text of the file {@code name}. */
  static String read(String name) {
    try (InputStream file =
        Objects.requireNonNull(
            ConfigurationTemplate.class.getResourceAsStream("/fabric/" + name), name)) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
