// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The setup of tests that read configurations. */
abstract class ConfigFixture {
  @TempDir Path folder;
  ConfigFolder config;

  @BeforeEach
  void createFolder() {
    config = new ConfigFolder(folder);
  }
}
