// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import dev.hearsay.application.base.SetupException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Parses a {@code core.yaml} as a node does, except for the steps that open other files. */
public final class InMemoryConfiguration {
  private static final Path FILE = Path.of("no-such-directory", "core.yaml");
  private static final List<Key<?>> KEYS = PeerKeys.all();

  private InMemoryConfiguration() {}

  /** Returns the error message, or empty if the configuration is valid. */
  public static Optional<String> problem(byte[] content) {
    try {
      read(new ConfigValues(FILE, YamlFile.read(FILE, content), Map.of()));
      return Optional.empty();
    } catch (SetupException | IllegalArgumentException rejected) {
      // PeerSettingsReader turns the latter into the former
      return Optional.of(String.valueOf(rejected.getMessage()));
    }
  }

  /** Passes {@code value} to one of the value parsers, which never throw. */
  public static void parseVariable(int key, String value) {
    var _ = KEYS.get(Math.floorMod(key, KEYS.size())).parser().parse(value);
  }

  /** The index of a key for {@link #parseVariable}. */
  public static int indexOf(String path) {
    return KEYS.stream().map(Key::path).toList().indexOf(path);
  }

  private static void read(ConfigValues values) {
    KEYS.forEach(values::get);
    AddressSection addresses = new AddressSection(values, () -> List.of("192.0.2.7"));
    addresses.internalEndpoints();
    new GossipSection(values).read();
    var transport = new TransportSection(values).read(addresses.listenAddress());
    new OperationsSection(values).read();
    new OperationsSection(values).admin();
    if (values.get(PeerKeys.ORDERER_ADDRESSES).isEmpty()) {
      new DeliverySection(values).read();
      new DeliverySection(values).transport(transport.security());
    }
  }
}
