// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import dev.hearsay.application.base.SetupException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** A folder with a configuration and an MSP folder, read with a given environment. */
final class ConfigFolder {
  private static final Pattern SETS_TLS = Pattern.compile("(?is)peer.*tls.*enabled");

  private final Path folder;
  private final Map<String, String> environment = new LinkedHashMap<>();
  private List<String> machineAddresses = List.of("192.0.2.7");

  ConfigFolder(Path folder) {
    this.folder = folder;
    file("msp/config.yaml");
  }

  Path path() {
    return folder.resolve("core.yaml");
  }

  void variable(String name, String value) {
    environment.put(name, value);
  }

  void machineAddresses(String... addresses) {
    machineAddresses = List.of(addresses);
  }

  /** Creates a file; its content does not matter. */
  void file(String name) {
    write(folder.resolve(name), "x");
  }

  /** Reads a configuration, in which TLS is off unless the test sets the key. */
  PeerSettings read(String yaml) {
    write(path(), yaml);
    Map<String, String> variables = new LinkedHashMap<>(environment);
    if (!SETS_TLS.matcher(yaml).find()) {
      variables.putIfAbsent("CORE_PEER_TLS_ENABLED", "false");
    }
    return new PeerSettingsReader(variables, () -> machineAddresses).read(path());
  }

  PeerSettingsReader reader() {
    return new PeerSettingsReader(environment, () -> machineAddresses);
  }

  /** The message with which this configuration is rejected. */
  String errorOf(String yaml) {
    try {
      read(yaml);
    } catch (SetupException e) {
      return String.valueOf(e.getMessage());
    }
    throw new AssertionError("accepted: " + yaml);
  }

  private static void write(Path file, String text) {
    try {
      Files.createDirectories(file.getParent());
      Files.writeString(file, text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
