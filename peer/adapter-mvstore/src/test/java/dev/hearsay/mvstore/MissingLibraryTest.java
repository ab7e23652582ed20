// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.mvstore;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The released JAR includes H2, but a class path that an IDE builds from sources may lack it. */
class MissingLibraryTest {

  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void openingNamesTheMissingLibraryInsteadOfHanging(@TempDir Path directory) throws Exception {
    List<URL> withoutH2 = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      if (!entry.contains("h2-mvstore")) {
        withoutH2.add(Path.of(entry).toUri().toURL());
      }
    }
    try (var loader =
        new URLClassLoader(withoutH2.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      Method open =
          loader
              .loadClass(MvTransientStore.class.getName())
              .getMethod("open", Path.class, long.class);

      assertThatThrownBy(() -> open.invoke(null, directory.resolve("store"), 1L << 20))
          .cause()
          .hasMessageContaining("add com.h2database:h2-mvstore");
    }
  }
}
