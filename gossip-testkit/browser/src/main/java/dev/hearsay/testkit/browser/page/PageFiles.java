// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser.page;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The files in several directories, by name. A file in an earlier directory overrides files in
 * later ones.
 */
record PageFiles(Map<String, Path> byName) {

  static PageFiles in(List<Path> folders) throws IOException {
    Map<String, Path> byName = new TreeMap<>();
    for (Path folder : folders) {
      try (Stream<Path> files = Files.list(folder)) {
        files.forEach(file -> byName.putIfAbsent(file.getFileName().toString(), file));
      }
    }
    return new PageFiles(byName);
  }

  String text(String name) throws IOException {
    Path file = byName.get(name);
    if (file == null) {
      throw new IOException("the page needs " + name + ", but there are only " + byName.keySet());
    }
    return Files.readString(file);
  }
}
